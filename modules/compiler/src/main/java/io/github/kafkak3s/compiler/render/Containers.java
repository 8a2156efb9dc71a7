package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.Capabilities;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarSource;
import io.fabric8.kubernetes.api.model.ObjectFieldSelector;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Listener;
import io.github.kafkak3s.compiler.cluster.Metrics;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.cluster.Storage;
import io.github.kafkak3s.manifests.start.FreeSpaceCheck;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Renders the two containers of a Kafka pod: {@code format} prepares the disks and {@code kafka}
 * runs the server. Both call Kafka's scripts directly, because the image's entrypoint turns
 * environment variables into config and fails if the config is read-only.
 *
 * <p>JVM settings are in the command instead of the container's environment. Otherwise tools run
 * with {@code kubectl exec} would inherit the broker's heap size within the same memory limit.
 */
public final class Containers {
  /** The {@code env} binary, which sets variables for the Kafka server process only. */
  static final String ENV_BINARY = "/usr/bin/env";

  private static final Pattern NON_G1_COLLECTOR =
      Pattern.compile("-XX:\\+Use(Serial|Parallel|Z|Shenandoah|Epsilon)GC");
  private static final String LOG_DIR_ASSIGNMENT = "LOG_DIR=" + MountPaths.LOGS;

  /**
   * Limits the GC logs to 4 files of 16 MB, because the pod is evicted if they exceed the size
   * limit of their emptyDir volume. Kafka's default is 10 files of 100 MB.
   */
  private static final String GC_LOG_ASSIGNMENT = "KAFKA_GC_LOG_OPTS=-Xlog:gc*:file="
      + MountPaths.LOGS
      + "/gc.log:time,tags:filecount=4,filesize=16M";

  private Containers() {}

  static Container renderFormatContainer(Cluster cluster, Pool pool) {
    Container container = createKafkaPodContainer("format", cluster);
    container.setCommand(new ArrayList<>(List.of(
        ENV_BINARY,
        LOG_DIR_ASSIGNMENT,
        "KAFKA_HEAP_OPTS=-Xmx128m",
        "/bin/sh",
        MountPaths.configFilePath(FormatScript.SCRIPT_KEY))));
    container.setArgs(List.of(MountPaths.CONFIG_COPY));
    container.setVolumeMounts(Volumes.formatContainerMounts(cluster, pool));
    // The limits of the init container depend only on its own pool, so that setting a CPU limit in
    // one pool does not restart other pools.
    Map<String, String> limits = Pool.helperLimits(List.of(pool), "500m", "256Mi");
    container.setResources(
        createResourceRequirements(Map.of("cpu", "100m", "memory", "256Mi"), limits));
    return container;
  }

  static Container renderKafkaContainer(Cluster cluster, Pool pool) {
    Container container = createKafkaPodContainer("kafka", cluster);
    container.setCommand(kafkaCommand(cluster, pool));
    container
        .getArgs()
        .add(MountPaths.configFilePath(ConfigMapRenderer.propertiesKey("$(POD_NAME)")));
    container.setVolumeMounts(Volumes.kafkaContainerMounts(cluster, pool));
    container.setPorts(renderPorts(cluster, pool));
    container.setResources(
        createResourceRequirements(pool.resources().requests(), pool.resources().limits()));
    container.setStartupProbe(Probes.portStartupProbe(cluster, pool));
    container.setReadinessProbe(Probes.portReadinessProbe(cluster, pool));
    container.setLivenessProbe(Probes.portLivenessProbe(cluster, pool));
    return container;
  }

  private static List<String> kafkaCommand(Cluster cluster, Pool pool) {
    int heap = pool.resources().heapMebibytes();
    List<String> command = new ArrayList<>();
    command.add(ENV_BINARY);
    command.add(LOG_DIR_ASSIGNMENT);
    command.add("KAFKA_HEAP_OPTS=-Xms" + heap + "m -Xmx" + heap + "m");
    command.add(GC_LOG_ASSIGNMENT);
    command.add("KAFKA_LOG4J_OPTS=" + LoggingFile.of(cluster, pool).jvmOption());
    Mode mode = Mode.of(cluster);
    List<String> options = new ArrayList<>(mode.jvmOptions(pool));
    options.addAll(pool.jvmOptions());
    if (!options.isEmpty()) {
      command.add("KAFKA_OPTS=" + joinJvmOptions(options));
    }
    command.addAll(mode.variables());
    command.addAll(FreeSpaceCheck.command(
        cluster.defaults().template(FreeSpaceCheck.class, FreeSpaceCheck.TEMPLATE),
        pool.storage().pvcTemplateNames().stream().map(Storage::mountPath).toList()));
    command.add(cluster.image().kind().toolPath("kafka-server-start"));
    return command;
  }

  /**
   * Joins the JVM options. If the options select another garbage collector, this method also
   * disables G1, which Kafka's start script enables, because the JVM does not start with two
   * collectors.
   */
  private static String joinJvmOptions(List<String> options) {
    boolean isOther =
        options.stream().anyMatch(option -> NON_G1_COLLECTOR.matcher(option).matches());
    return (isOther ? "-XX:-UseG1GC " : "") + String.join(" ", options);
  }

  /**
   * Returns a container with the Kafka image that meets the {@code restricted} Pod Security
   * Standard.
   */
  public static Container createWithKafkaImage(String name, Cluster cluster) {
    return createRestrictedContainer(name, cluster.image().reference(), cluster);
  }

  /**
   * Returns a container that meets the {@code restricted} Pod Security Standard and uses the Kafka
   * image's pull policy.
   */
  static Container createRestrictedContainer(String name, String image, Cluster cluster) {
    Container container = new Container();
    container.setName(name);
    container.setImage(image);
    container.setImagePullPolicy(cluster.image().pullPolicy());
    container.setSecurityContext(restrictedSecurityContext());
    return container;
  }

  private static Container createKafkaPodContainer(String name, Cluster cluster) {
    Container container = createWithKafkaImage(name, cluster);
    container.setEnv(List.of(podNameEnvVar()));
    container.setTerminationMessagePolicy("FallbackToLogsOnError");
    return container;
  }

  private static EnvVar podNameEnvVar() {
    ObjectFieldSelector field = new ObjectFieldSelector();
    field.setFieldPath("metadata.name");
    EnvVarSource source = new EnvVarSource();
    source.setFieldRef(field);
    return new EnvVar("POD_NAME", null, source);
  }

  private static SecurityContext restrictedSecurityContext() {
    Capabilities capabilities = new Capabilities();
    capabilities.setDrop(List.of("ALL"));
    SecurityContext context = new SecurityContext();
    context.setAllowPrivilegeEscalation(false);
    context.setReadOnlyRootFilesystem(true);
    context.setCapabilities(capabilities);
    return context;
  }

  private static List<ContainerPort> renderPorts(Cluster cluster, Pool pool) {
    List<ContainerPort> ports = new ArrayList<>();
    for (Listener listener : cluster.listenersOf(pool.roles())) {
      ports.add(createPort(listener.portName(), listener.port()));
    }
    cluster
        .metrics()
        .flatMap(Metrics::jmxPort)
        .ifPresent(port -> ports.add(createPort(Metrics.PORT_NAME, port)));

    return ports;
  }

  static ContainerPort createPort(String name, int number) {
    ContainerPort port = new ContainerPort();
    port.setName(name);
    port.setContainerPort(number);
    port.setProtocol("TCP");
    return port;
  }

  public static ResourceRequirements createResourceRequirements(
      Map<String, String> requests, Map<String, String> limits) {
    ResourceRequirements resources = new ResourceRequirements();
    resources.setRequests(parseQuantities(requests));
    resources.setLimits(parseQuantities(limits));
    return resources;
  }

  private static Map<String, Quantity> parseQuantities(Map<String, String> texts) {
    Map<String, Quantity> quantities = new LinkedHashMap<>();
    for (String name : new TreeSet<>(texts.keySet())) {
      quantities.put(name, new Quantity(texts.get(name)));
    }
    return quantities;
  }
}
