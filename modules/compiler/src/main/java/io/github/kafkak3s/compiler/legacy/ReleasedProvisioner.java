package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.render.JarConfigMapRenderer;
import io.github.kafkak3s.compiler.render.ProvisionRenderer;
import io.github.kafkak3s.compiler.version.BundledProgram;
import io.github.kafkak3s.compiler.version.Feature;
import io.github.kafkak3s.compiler.version.OutputVersions;
import java.util.List;

/**
 * Restores the provisioner of defaults versions 4 to 7. A bundle keeps the older provisioner and
 * its committed jar until another change modifies the provisioner's Deployment.
 */
record ReleasedProvisioner(Cluster cluster, OutputVersions versions) implements Downgrade {
  @Override
  public void downgradeNonPoolObject(HasMetadata object) {
    String name = object.getMetadata().getName();
    if (name.equals(JarConfigMapRenderer.configMapName(cluster, BundledProgram.PROVISION))) {
      object.getMetadata().getAnnotations().remove(JarConfigMapRenderer.JAR_SHA256_ANNOTATION);
    } else if (object instanceof Deployment deployment
        && name.equals(ProvisionRenderer.deploymentName(cluster))) {
      restoreInitContainerPod(deployment.getSpec().getTemplate().getSpec());
      if (!cluster.isScaledUp() && !versions.has(Feature.IN_SYNC_READINESS)) {
        deployment.getSpec().setProgressDeadlineSeconds(null);
      }
    }
  }

  /**
   * Restores the older provisioner pod, in which the init container does all the work. That pod has
   * no {@code mover} container, DNS config or CPU limit.
   */
  private static void restoreInitContainerPod(PodSpec pod) {
    Container provision = pod.getInitContainers().get(0);
    Container idle = pod.getContainers().get(0);
    provision.getCommand().remove("--apply");
    Downgrade.removeCpuLimit(provision);
    Downgrade.removeCpuLimit(idle);
    pod.setContainers(List.of(idle));
    pod.setDnsConfig(null);
  }
}
