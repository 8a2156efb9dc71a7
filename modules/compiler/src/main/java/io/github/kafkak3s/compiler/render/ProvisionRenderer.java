package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodDNSConfig;
import io.fabric8.kubernetes.api.model.PodDNSConfigOption;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.github.kafkak3s.compiler.cluster.BundledProgram;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.spec.PodSpecFields;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Renders the provisioner, which applies topics and users to the running cluster. It consists of
 * the desired state, the jar, and a Deployment that runs the jar in the Kafka image.
 *
 * <p>An init container applies the topics and users, so the pod is ready once they exist. It runs
 * whenever the desired state changes, even on a rollback, when a completed Job would not run again.
 * The {@code mover} container then moves replicas, for hours if necessary, without affecting
 * readiness.
 */
public final class ProvisionRenderer {
  public static final String PROVISION_CONTAINER_NAME = "provision";

  private static final String MOVER_CONTAINER_NAME = "mover";
  private static final String MAIN_CLASS = "io.github.kafkak3s.provision.Provision";

  /**
   * The shell command that runs the replica mover and then idles, which frees the JVM's memory. If
   * the mover fails, the container restarts.
   */
  private static final String RUN_THEN_IDLE = "\"$@\" && exec tail -f /dev/null";

  private ProvisionRenderer() {}

  /** Returns the name of the Deployment and of the ConfigMap with the desired state. */
  public static String deploymentName(Cluster cluster) {
    return cluster.name() + "-provision";
  }

  /**
   * Returns the name of the ConfigMap that holds one part of the desired state. Parts are numbered
   * from 0.
   */
  static String stateConfigMapName(Cluster cluster, int part) {
    return deploymentName(cluster) + (part == 0 ? "" : "-" + (part + 1));
  }

  static String jarConfigMapName(Cluster cluster) {
    return JarConfigMapRenderer.configMapName(cluster, BundledProgram.PROVISION);
  }

  /** Returns the ConfigMaps that the Deployment mounts. */
  static List<ConfigMap> renderConfigMaps(Cluster cluster) {
    List<ConfigMap> maps = new ArrayList<>();
    maps.add(JarConfigMapRenderer.render(cluster, BundledProgram.PROVISION));
    for (String part : ProvisionState.renderDesiredStateParts(cluster)) {
      maps.add(renderStateConfigMap(cluster, maps.size() - 1, part));
    }
    return maps;
  }

  public static ConfigMap renderStateConfigMap(Cluster cluster, int part, String text) {
    Map<String, String> data = new LinkedHashMap<>();
    data.put(ProvisionState.STATE_KEY, text);
    if (part == 0) {
      data.put(
          ProvisionState.CLIENT_PROPERTIES_KEY, ProvisionState.renderClientProperties(cluster));
    }
    return ConfigMapRenderer.createConfigMap(cluster, stateConfigMapName(cluster, part), data);
  }

  /**
   * Renders the Deployment.
   *
   * @param states the names of the ConfigMaps with the desired state
   * @param checksum the checksum of all mounted ConfigMaps
   */
  static Deployment renderDeployment(Cluster cluster, List<String> states, String checksum) {
    Container provision = renderContainer(cluster, MountPaths.CONFIG);
    provision.setCommand(buildCommand(cluster, "--apply"));
    provision.setResources(containerResources(cluster));
    // The idle container exists only so that patches that refer to it, by name or as the first
    // container, remain valid.
    Container idle = Containers.createWithKafkaImage("idle", cluster);
    idle.setCommand(List.of("tail", "-f", "/dev/null"));
    idle.setResources(Containers.createResourceRequirements(
        Map.of("cpu", "1m", "memory", "16Mi"), Pool.helperLimits(cluster.pools(), "100m", "32Mi")));
    PodSpec pod = renderPodSpec(cluster, states, jarConfigMapName(cluster));
    pod.setInitContainers(List.of(provision));
    pod.setContainers(List.of(idle, renderMoverContainer(cluster)));
    // Lower ndots, because the bootstrap host name has only four dots. With the default of 5, the
    // musl resolver tries the Kubernetes node's search domains first, and gives up if one of them
    // answers without a record.
    PodDNSConfig dns = new PodDNSConfig();
    dns.setOptions(List.of(new PodDNSConfigOption("ndots", "2")));
    pod.setDnsConfig(dns);
    return PodTemplateRenderer.renderPerCommitDeployment(
        cluster, deploymentName(cluster), Labels.PROVISIONER_LABEL, checksum, pod);
  }

  private static Container renderMoverContainer(Cluster cluster) {
    Container mover = renderContainer(cluster, MountPaths.CONFIG);
    mover.setName(MOVER_CONTAINER_NAME);
    List<String> command =
        new ArrayList<>(List.of("/bin/sh", "-c", RUN_THEN_IDLE, MOVER_CONTAINER_NAME));
    command.addAll(buildCommand(cluster, "--move"));
    mover.setCommand(command);
    // The mover container does not manage users, so it gets no passwords.
    mover.setArgs(List.of(
        MountPaths.CONFIG, MountPaths.configFilePath(ProvisionState.CLIENT_PROPERTIES_KEY)));
    mover.getVolumeMounts().removeIf(mount -> mount.getMountPath().equals(MountPaths.PASSWORDS));
    mover.setResources(containerResources(cluster));
    return mover;
  }

  /**
   * Returns the resources of a provisioner container. The requests are low, because the pod
   * reserves them for its whole lifetime and is mostly idle.
   */
  private static ResourceRequirements containerResources(Cluster cluster) {
    return Containers.createResourceRequirements(
        Map.of("cpu", "20m", "memory", "64Mi"),
        Pool.helperLimits(cluster.pools(), "500m", "256Mi"));
  }

  private static List<String> buildCommand(Cluster cluster, String... options) {
    List<String> command = new ArrayList<>(List.of(
        Containers.ENV_BINARY,
        "LOG_DIR=" + MountPaths.TMP,
        "KAFKA_HEAP_OPTS=-Xmx64m",
        "KAFKA_JVM_PERFORMANCE_OPTS=-XX:+UseSerialGC -XX:TieredStopAtLevel=1",
        "CLASSPATH=" + MountPaths.PROVISIONER_JAR_DIRECTORY + "/"
            + BundledProgram.PROVISION.fileName(),
        cluster.image().kind().toolPath("kafka-run-class"),
        MAIN_CLASS));
    command.addAll(List.of(options));
    return command;
  }

  /** Returns the provisioner's pod spec, without containers. */
  public static PodSpec renderPodSpec(Cluster cluster, List<String> states, String program) {
    PodSpec spec = PodTemplateRenderer.createRestrictedPodSpec(cluster);
    SchedulingRenderer.applyPodFields(
        PodSpecFields.provisionerSchedulingFields(cluster.spec()), spec);
    spec.setVolumes(Volumes.provisionerVolumes(cluster, states, program));
    return spec;
  }

  /**
   * Returns the provisioner container.
   *
   * @param state the path of the desired state
   */
  public static Container renderContainer(Cluster cluster, String state) {
    Container container = Containers.createWithKafkaImage(PROVISION_CONTAINER_NAME, cluster);
    container.setTerminationMessagePolicy("FallbackToLogsOnError");
    container.setCommand(buildCommand(cluster));
    List<String> arguments = new ArrayList<>();
    arguments.add(state);
    arguments.add(MountPaths.configFilePath(ProvisionState.CLIENT_PROPERTIES_KEY));
    if (cluster.hasPasswordUsers()) {
      arguments.add(MountPaths.PASSWORDS);
      arguments.add(ProvisionState.clientBootstrapServers(cluster));
    }
    container.setArgs(arguments);
    container.setVolumeMounts(Volumes.provisionerMounts(cluster));
    return container;
  }
}
