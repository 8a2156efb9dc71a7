package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.render.AdmissionPolicyRenderer;
import io.github.kafkak3s.compiler.render.ExporterRenderer;
import io.github.kafkak3s.compiler.render.JarConfigMapRenderer;
import io.github.kafkak3s.compiler.render.Volumes;
import io.github.kafkak3s.compiler.version.BundledProgram;
import java.util.List;

/**
 * Undoes defaults version 8. In earlier versions, {@code node.jar} is stored in the ConfigMap of
 * each pool that runs it, and the {@code format} init container and the metrics exporter have no
 * CPU limit.
 */
record BeforeProgramConfigMaps(Cluster cluster) implements Downgrade {
  @Override
  public boolean includes(HasMetadata object) {
    String name = JarConfigMapRenderer.configMapName(cluster, BundledProgram.NODE);
    return !(object instanceof ConfigMap
        && object.getMetadata().getName().matches(name + "(\\.[0-9]+)?"));
  }

  /**
   * Removes the ConfigMap of {@code node.jar} from the objects that an admission policy protects.
   */
  static String withoutNodeJarConfigMap(String policy, Cluster cluster) {
    return policy.replace(
        ", 'configmaps/" + JarConfigMapRenderer.configMapName(cluster, BundledProgram.NODE) + "'",
        "");
  }

  @Override
  public void downgradeStatefulSet(StatefulSet set, Pool pool) {
    List<Volume> volumes = Downgrade.podSpecOf(set).getVolumes();
    volumes.set(0, Volumes.configMapVolume(volumes.get(0).getName(), pool.configMapName()));
    Downgrade.removeCpuLimit(Downgrade.formatContainer(set));
  }

  @Override
  public void downgradeConfigMap(ConfigMap map, Pool pool) {
    if (JarConfigMapRenderer.needsNodeJar(cluster, pool)) {
      map.setBinaryData(
          JarConfigMapRenderer.render(cluster, BundledProgram.NODE).getBinaryData());
    }
  }

  @Override
  public void downgradeNonPoolObject(HasMetadata object) {
    if (object instanceof Deployment exporter
        && exporter.getMetadata().getName().equals(ExporterRenderer.deploymentName(cluster))) {
      exporter.getSpec().getTemplate().getSpec().getContainers().forEach(Downgrade::removeCpuLimit);
    }
    if (object.getKind().equals(AdmissionPolicyRenderer.POLICY_KIND)) {
      Downgrade.editSpec(object, json -> withoutNodeJarConfigMap(json, cluster));
    }
  }
}
