package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.SeccompProfile;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentSpec;
import io.fabric8.kubernetes.api.model.apps.DeploymentStrategy;
import io.fabric8.kubernetes.api.model.apps.RollingUpdateDeployment;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Metrics;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.PoolSpec;
import io.github.kafkak3s.compiler.spec.ServiceMesh;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Renders pod templates that meet the {@code restricted} Pod Security Standard. */
public final class PodTemplateRenderer {
  static final String CHECKSUM_ANNOTATION = "kafka-k3s/config-sha256";
  public static final String RESTART_ANNOTATION = "kafka-k3s/restart";
  public static final String AGENT_DIGEST_ANNOTATION = "kafka-k3s/agent-jar";

  private static final int PROGRESS_DEADLINE_SECONDS = 7 * 24 * 60 * 60;

  private PodTemplateRenderer() {}

  static PodTemplateSpec render(Cluster cluster, Pool pool, String configChecksum) {
    Map<String, String> annotations = new LinkedHashMap<>();
    annotations.put(CHECKSUM_ANNOTATION, configChecksum);
    Mode mode = Mode.of(cluster);
    annotations.putAll(mode.podAnnotations());

    pool.spec()
        .optionalValue(PoolSpec.RESTART)
        .or(() -> cluster.spec().optionalValue(KafkaSpec.RESTART))
        .ifPresent(text -> annotations.put(RESTART_ANNOTATION, text));
    Optional<Integer> jmxPort = cluster.metrics().flatMap(Metrics::jmxPort);
    if (jmxPort.isPresent()) {
      annotations.putAll(
          Annotations.prometheusScrapeAnnotations(cluster.metrics().get(), jmxPort.get()));
    }
    Labels.withUserEntries(
        annotations, Located.withoutLocations(pool.spec().value(PoolSpec.POD_ANNOTATIONS)));
    PodTemplateSpec template = createPodTemplate(
        cluster,
        Labels.poolPodLabels(cluster, pool),
        annotations,
        renderKafkaPodSpec(cluster, pool));
    mode.addTo(template, pool);
    return template;
  }

  /**
   * Returns the base pod spec for all pods of the cluster, which meets the {@code restricted} Pod
   * Security Standard.
   */
  static PodSpec createRestrictedPodSpec(Cluster cluster) {
    PodSpec spec = new PodSpec();
    spec.setServiceAccountName(ServiceAccountRenderer.name(cluster));
    spec.setAutomountServiceAccountToken(false);
    // Otherwise a Service named kafka would set KAFKA_PORT and similar variables, which the images
    // treat as Kafka config.
    spec.setEnableServiceLinks(false);
    spec.setImagePullSecrets(
        cluster.image().pullSecrets().stream().map(LocalObjectReference::new).toList());
    spec.setSecurityContext(podSecurityContext(cluster.image().kind().userId()));
    return spec;
  }

  public static PodTemplateSpec createPodTemplate(
      Cluster cluster, Map<String, String> labels, Map<String, String> annotations, PodSpec pod) {
    ObjectMeta metadata = new ObjectMeta();
    metadata.setLabels(new LinkedHashMap<>(labels));
    metadata.setAnnotations(new LinkedHashMap<>(annotations));
    if (cluster.spec().value(KafkaSpec.SERVICE_MESH) == ServiceMesh.EXCLUDE) {
      metadata.getLabels().put("sidecar.istio.io/inject", "false");
      metadata.getLabels().put("istio.io/dataplane-mode", "none");
      metadata.getAnnotations().put("linkerd.io/inject", "disabled");
    }
    return new PodTemplateSpec(metadata, pod);
  }

  /**
   * Returns a single-replica Deployment for a helper, such as the exporter.
   *
   * @param helper the label that selects its pod
   */
  static Deployment renderHelperDeployment(
      Cluster cluster, String name, String helper, Map<String, String> annotations, PodSpec pod) {
    DeploymentSpec spec = new DeploymentSpec();
    spec.setReplicas(1);
    spec.setSelector(Labels.helperSelector(cluster, helper));
    spec.setTemplate(
        createPodTemplate(cluster, Labels.helperPodLabels(cluster, helper), annotations, pod));
    Deployment deployment = new Deployment();
    deployment.setMetadata(Labels.createMetadata(cluster, name));
    deployment.setSpec(spec);
    return deployment;
  }

  /**
   * Returns the Deployment of a helper that acts on one commit, and that may wait for days before
   * it becomes ready.
   *
   * @param helper the label that selects its pod
   * @param checksum the checksum of the mounted ConfigMaps
   */
  static Deployment renderPerCommitDeployment(
      Cluster cluster, String name, String helper, String checksum, PodSpec pod) {
    pod.setTerminationGracePeriodSeconds(1L);
    Deployment deployment =
        renderHelperDeployment(cluster, name, helper, Map.of(CHECKSUM_ANNOTATION, checksum), pod);
    // maxSurge is 0, so that an old pod never acts after a new pod. Unlike with the Recreate
    // strategy, a pod on a dead Kubernetes node does not block the rollout.
    RollingUpdateDeployment update = new RollingUpdateDeployment();
    update.setMaxSurge(new IntOrString(0));
    update.setMaxUnavailable(new IntOrString(1));
    DeploymentSpec spec = deployment.getSpec();
    spec.setStrategy(new DeploymentStrategy(update, "RollingUpdate"));
    spec.setRevisionHistoryLimit(1);
    // Brokers and Secrets can become available late, and that should not fail the rollout.
    spec.setProgressDeadlineSeconds(PROGRESS_DEADLINE_SECONDS);
    return deployment;
  }

  private static PodSpec renderKafkaPodSpec(Cluster cluster, Pool pool) {
    PodSpec spec = createRestrictedPodSpec(cluster);
    pool.spec()
        .optionalValue(PoolSpec.RUN_AS_USER)
        .ifPresent(user -> spec.setSecurityContext(podSecurityContext(user)));
    spec.setTerminationGracePeriodSeconds(
        (long) pool.spec().value(PoolSpec.TERMINATION_GRACE_PERIOD));
    spec.setAffinity(SchedulingRenderer.renderAffinity(cluster, pool));
    SchedulingRenderer.applyPodFields(pool.spec().podFields(), spec);
    spec.setAdditionalProperty(
        SchedulingRenderer.TOLERATIONS, SchedulingRenderer.tolerationsOf(pool));

    spec.setInitContainers(List.of(Containers.renderFormatContainer(cluster, pool)));
    spec.setContainers(List.of(Containers.renderKafkaContainer(cluster, pool)));
    spec.setVolumes(Volumes.kafkaPodVolumes(cluster, pool));
    return spec;
  }

  static PodSecurityContext podSecurityContext(long user) {
    SeccompProfile seccomp = new SeccompProfile();
    seccomp.setType("RuntimeDefault");
    PodSecurityContext context = new PodSecurityContext();
    context.setRunAsNonRoot(true);
    context.setRunAsUser(user);
    context.setRunAsGroup(user);
    context.setFsGroup(user);
    context.setFsGroupChangePolicy("OnRootMismatch");
    context.setSeccompProfile(seccomp);
    return context;
  }
}
