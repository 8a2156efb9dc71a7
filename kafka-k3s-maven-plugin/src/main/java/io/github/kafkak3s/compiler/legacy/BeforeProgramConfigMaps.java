package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.cluster.Program;
import io.github.kafkak3s.compiler.render.AdmissionPolicyRenderer;
import io.github.kafkak3s.compiler.render.ExporterRenderer;
import io.github.kafkak3s.compiler.render.ProgramRenderer;
import io.github.kafkak3s.compiler.render.Volumes;
import java.util.List;

/**
 * Undoes defaults version 8. In earlier versions, {@code node.jar} is stored in the ConfigMap of
 * each pool that runs it, and the {@code format} init container and the metrics exporter have no
 * CPU limit.
 */
record BeforeProgramConfigMaps(Cluster cluster) implements Downgrade {
  static boolean isNodeProgram(Cluster cluster, HasMetadata object) {
    return object instanceof ConfigMap
        && object
            .getMetadata()
            .getName()
            .equals(ProgramRenderer.configMapName(cluster, Program.NODE));
  }

  /**
   * Removes the ConfigMap of {@code node.jar} from the objects that an admission policy protects.
   */
  static String withoutNodeProgram(String policy, Cluster cluster) {
    return policy.replace(
        ", 'configmaps/" + ProgramRenderer.configMapName(cluster, Program.NODE) + "'", "");
  }

  @Override
  public void downgradeStatefulSet(StatefulSet set, Pool pool) {
    List<Volume> volumes = Downgrade.podSpecOf(set).getVolumes();
    volumes.set(0, Volumes.configMapVolume(volumes.get(0).getName(), pool.configMapName()));
    Downgrade.removeCpuLimit(Downgrade.formatContainer(set));
  }

  @Override
  public void downgradeConfigMap(ConfigMap map, Pool pool) {
    if (ProgramRenderer.needsNodeJar(cluster, pool)) {
      map.setBinaryData(ProgramRenderer.render(cluster, Program.NODE).getBinaryData());
    }
  }

  @Override
  public void downgradeOtherObject(HasMetadata object) {
    if (object instanceof Deployment exporter
        && exporter.getMetadata().getName().equals(ExporterRenderer.name(cluster))) {
      exporter.getSpec().getTemplate().getSpec().getContainers().forEach(Downgrade::removeCpuLimit);
    }
    if (object.getKind().equals(AdmissionPolicyRenderer.POLICY)) {
      Downgrade.setSpec(
          object, withoutNodeProgram(AdmissionPolicyRenderer.renderSpecYaml(cluster), cluster));
    }
  }
}
