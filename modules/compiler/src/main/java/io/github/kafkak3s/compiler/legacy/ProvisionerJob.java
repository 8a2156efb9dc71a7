package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.render.Containers;
import io.github.kafkak3s.compiler.render.GenericObject;
import io.github.kafkak3s.compiler.render.JarConfigMapRenderer;
import io.github.kafkak3s.compiler.render.Labels;
import io.github.kafkak3s.compiler.render.MountPaths;
import io.github.kafkak3s.compiler.render.PodFailurePolicy;
import io.github.kafkak3s.compiler.render.PodTemplateRenderer;
import io.github.kafkak3s.compiler.render.ProvisionRenderer;
import io.github.kafkak3s.compiler.render.ProvisionState;
import io.github.kafkak3s.compiler.version.BundledProgram;
import io.github.kafkak3s.core.yaml.Json;
import java.util.List;
import java.util.Map;

/**
 * Renders the provisioning Job of defaults versions 1 to 3. Object names end in a content hash, so
 * a change creates new objects and the GitOps sync prunes the old objects.
 */
final class ProvisionerJob {
  /** The provisioner's exit code for errors that a retry cannot fix. */
  private static final int PERMANENT_FAILURE_EXIT_CODE = 2;

  private ProvisionerJob() {}

  static ConfigMap renderProgramConfigMap(Cluster cluster) {
    ConfigMap map = JarConfigMapRenderer.render(cluster, BundledProgram.PROVISION);
    map.setImmutable(true);
    return map;
  }

  static ConfigMap renderStateConfigMap(Cluster cluster, String state) {
    ConfigMap map = ProvisionRenderer.renderStateConfigMap(cluster, 0, state);
    map.setImmutable(true);
    return map;
  }

  /**
   * Renders the Job.
   *
   * @param state the name of the ConfigMap with the desired state
   * @param program the name of the ConfigMap with the provisioner jar
   */
  static GenericObject renderJob(Cluster cluster, String state, String program) {
    Map<String, Object> spec = Json.object("backoffLimit", 10);
    spec.put(
        "podFailurePolicy",
        PodFailurePolicy.failOnExitCode(
            ProvisionRenderer.PROVISION_CONTAINER_NAME, PERMANENT_FAILURE_EXIT_CODE));
    Container container = ProvisionRenderer.renderContainer(
        cluster, MountPaths.configFilePath(ProvisionState.STATE_KEY));
    container.setResources(Containers.createResourceRequirements(
        Map.of("cpu", "100m", "memory", "256Mi"), Map.of("memory", "256Mi")));
    PodSpec pod = ProvisionRenderer.renderPodSpec(cluster, List.of(state), program);
    OnePassProvisioner.requirePasswordSecrets(pod);
    pod.setRestartPolicy("Never");
    pod.setContainers(List.of(container));
    spec.put(
        "template",
        PodTemplateRenderer.createPodTemplate(
            cluster, Labels.helperPodLabels(cluster, Labels.PROVISIONER_LABEL), Map.of(), pod));
    return new GenericObject(
        "batch/v1",
        "Job",
        Labels.createMetadata(cluster, ProvisionRenderer.deploymentName(cluster)),
        spec);
  }
}
