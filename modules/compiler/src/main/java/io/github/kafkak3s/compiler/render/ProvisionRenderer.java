package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodDNSConfig;
import io.fabric8.kubernetes.api.model.PodDNSConfigOption;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.spec.PodSpecFields;
import io.github.kafkak3s.compiler.version.BundledProgram;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Renders the provisioner, which applies topics and users to the running cluster. It consists of
 * the desired state, the jar, and a Deployment that runs the jar in the Kafka image.
 *
 * <p>The pod keeps running, and is ready while topics and users match the desired state. Each
 * change of that state replaces the pod, so a finished rollout means that the commit is applied.
 */
public final class ProvisionRenderer {
  public static final String PROVISION_CONTAINER_NAME = "provision";

  static final String MAIN_CLASS = "io.github.kafkak3s.provision.Provision";

  private static final String JVM_OPTIONS =
      "KAFKA_JVM_PERFORMANCE_OPTS=-XX:+UseSerialGC -XX:TieredStopAtLevel=1";

  /**
   * Saves memory: the heap starts small, and Log4j's core, whose output is discarded, is not
   * loaded.
   */
  private static final String SMALL_FOOTPRINT_OPTIONS = " -Xms16m -Xmn8m"
      + " -Dlog4j2.loggerContextFactory=org.apache.logging.log4j.simple.SimpleLoggerContextFactory";

  private static final Pattern PASSWORD_SOURCES =
      Pattern.compile("- name: passwords\n +projected:\n +sources:\n((?: {14}.*\n)++)");
  private static final Pattern PASSWORD_SOURCE = Pattern.compile(
      "(?m)^ {14}- secret:\n(?: {15}.*\n)*? +path: \"?([^\"\n]+).*\n(?: {15}.*\n)*+");

  private ProvisionRenderer() {}

  /** Groups the users' Secrets in the Deployment's YAML into {@link NameSections}. */
  public static String withPasswordSections(Cluster cluster, String yaml) {
    Matcher sources = PASSWORD_SOURCES.matcher(yaml);
    if (!sources.find()) {
      return yaml;
    }
    return yaml.substring(0, sources.start(1))
        + new NameSections(cluster).arrange(sources.group(1), PASSWORD_SOURCE, " ".repeat(14))
        + yaml.substring(sources.end(1));
  }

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
  static List<ConfigMap> renderConfigMaps(Cluster cluster, List<String> stateParts) {
    List<ConfigMap> maps = new ArrayList<>();
    maps.add(JarConfigMapRenderer.render(cluster, BundledProgram.PROVISION));
    for (String part : stateParts) {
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
    PodSpec pod = renderPodSpec(cluster, states, jarConfigMapName(cluster));
    pod.setContainers(List.of(renderWatchingContainer(cluster)));
    // Lower ndots, because the bootstrap host name has only four dots. With the default of 5, the
    // musl resolver tries the Kubernetes node's search domains first, and gives up if one of them
    // answers without a record.
    PodDNSConfig dns = new PodDNSConfig();
    dns.setOptions(List.of(new PodDNSConfigOption("ndots", "2")));
    pod.setDnsConfig(dns);
    return PodTemplateRenderer.renderPerCommitDeployment(
        cluster, deploymentName(cluster), Labels.PROVISIONER_LABEL, checksum, pod);
  }

  private static Container renderWatchingContainer(Cluster cluster) {
    Container container = renderContainer(cluster, MountPaths.CONFIG);
    container.setCommand(buildCommand(cluster, JVM_OPTIONS + SMALL_FOOTPRINT_OPTIONS));
    container.getCommand().add("--watch=" + ProvisionerHealth.REPORT_DIRECTORY);
    container.setResources(Containers.createResourceRequirements(
        Map.of("cpu", "20m", "memory", "128Mi"),
        Pool.helperLimits(cluster.pools(), "500m", "256Mi")));
    // Any value keeps kafka-run-class.sh from starting the JMX agent.
    container.setEnv(List.of(new EnvVar("KAFKA_JMX_OPTS", "-XX:-UsePerfData", null)));
    ProvisionerHealth.addProbes(container);
    return container;
  }

  private static List<String> buildCommand(Cluster cluster, String jvmOptions) {
    return new ArrayList<>(List.of(
        Containers.ENV_BINARY,
        "LOG_DIR=" + MountPaths.TMP,
        "KAFKA_HEAP_OPTS=-Xmx64m",
        jvmOptions,
        "CLASSPATH=" + MountPaths.PROVISIONER_JAR_DIRECTORY + "/"
            + BundledProgram.PROVISION.fileName(),
        cluster.image().kind().toolPath("kafka-run-class"),
        MAIN_CLASS));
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
   * Returns a container that runs the provisioner once.
   *
   * @param state the path of the desired state
   */
  public static Container renderContainer(Cluster cluster, String state) {
    Container container = Containers.createWithKafkaImage(PROVISION_CONTAINER_NAME, cluster);
    container.setTerminationMessagePolicy("FallbackToLogsOnError");
    container.setCommand(buildCommand(cluster, JVM_OPTIONS));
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
