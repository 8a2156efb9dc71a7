package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.render.Containers;
import io.github.kafkak3s.compiler.render.MountPaths;
import io.github.kafkak3s.compiler.render.ProvisionRenderer;
import io.github.kafkak3s.core.yaml.YamlTrees;
import java.util.List;
import java.util.Map;

/**
 * Restores the pod of the provisioner that ran once per commit. An init container applies topics
 * and users, the container {@code mover} moves replicas, and the container {@code idle} does
 * nothing.
 */
record OnePassProvisioner(Cluster cluster) implements Downgrade {
  @Override
  public void downgradeNonPoolObject(HasMetadata object) {
    if (object instanceof Deployment deployment
        && object.getMetadata().getName().equals(ProvisionRenderer.deploymentName(cluster))) {
      PodSpec pod = deployment.getSpec().getTemplate().getSpec();
      pod.setInitContainers(List.of(provisionerContainer("--apply")));
      pod.setContainers(List.of(idleContainer(), moverContainer()));
      requirePasswordSecrets(pod);
    }
  }

  /** Makes the pod wait for the Secrets of all users. */
  static void requirePasswordSecrets(PodSpec pod) {
    for (Volume volume : pod.getVolumes()) {
      if (volume.getName().equals("passwords")) {
        List<?> sources =
            (List<?>) YamlTrees.valueAt(volume.getAdditionalProperties(), "projected", "sources");
        sources.forEach(
            source -> ((Map<?, ?>) YamlTrees.valueAt(source, "secret")).remove("optional"));
      }
    }
  }

  private Container provisionerContainer(String option) {
    Container container = ProvisionRenderer.renderContainer(cluster, MountPaths.CONFIG);
    container.getCommand().add(option);
    container.setResources(Containers.createResourceRequirements(
        Map.of("cpu", "20m", "memory", "64Mi"),
        Pool.helperLimits(cluster.pools(), "500m", "256Mi")));
    return container;
  }

  private Container idleContainer() {
    Container idle = Containers.createWithKafkaImage("idle", cluster);
    idle.setCommand(List.of("tail", "-f", "/dev/null"));
    idle.setResources(Containers.createResourceRequirements(
        Map.of("cpu", "1m", "memory", "16Mi"), Pool.helperLimits(cluster.pools(), "100m", "32Mi")));
    return idle;
  }

  private Container moverContainer() {
    Container mover = provisionerContainer("--move");
    mover.setName("mover");
    mover
        .getCommand()
        .addAll(0, List.of("/bin/sh", "-c", "\"$@\" && exec tail -f /dev/null", "mover"));
    mover.setArgs(mover.getArgs().subList(0, 2));
    mover.getVolumeMounts().removeIf(mount -> mount.getMountPath().equals(MountPaths.PASSWORDS));
    return mover;
  }
}
