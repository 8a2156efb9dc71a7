package io.github.kafkak3s.manifests.start;

import io.github.kafkak3s.core.kafka.KafkaImage;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.ImageRef;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.shell.Command;
import io.github.kafkak3s.manifests.shell.ScriptRun;
import io.github.kafkak3s.manifests.start.EnvVariable.Source;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Guesses whether a container with an unknown image runs a Kafka node. A container qualifies if it
 * has broker-specific variables and files, or a Kafka-like name together with a broker port or data
 * volume. The name alone is not enough, because exporters, consoles, Kafka Connect, schema
 * registries, ZooKeeper and clients have similar names.
 */
public record BrokerDetector(
    Workload workload, Container container, Environment environment, ContainerFiles files) {
  /**
   * Variable names, after {@code KAFKA_} or {@code KAFKA_CFG_}, that only brokers and controllers
   * use.
   */
  private static final Set<String> NODE_VARIABLES = Set.of("""
      ADVERTISED_LISTENERS BROKER_ID CONTROLLER_LISTENER_NAMES CONTROLLER_QUORUM_BOOTSTRAP_SERVERS \
      CONTROLLER_QUORUM_VOTERS INTER_BROKER_LISTENER_NAME LISTENER_SECURITY_PROTOCOL_MAP LOG_DIRS \
      NODE_ID OFFSETS_TOPIC_REPLICATION_FACTOR PROCESS_ROLES \
      """.split(" "));

  private static final Set<String> BROKER_NAME_KEYWORDS =
      Set.of("kafka", "kraft", "broker", "brokers");

  /** Words in the names of ecosystem tools, proxies and other messaging systems. */
  private static final Set<String> NON_BROKER_NAME_KEYWORDS = Set.of("""
      admin akhq bridge cli client cmak connect connector console consumer cruise debezium exporter \
      gateway jmx kafdrop kminion ksql ksqldb lag manager metrics mirror mirrormaker monitor mqtt \
      operator producer proxy pulsar rabbitmq redpanda registry rest schema sink streams tools topic \
      topics ui web zk zookeeper envoy haproxy kroxylicious nginx toxiproxy traefik zilla \
      """.split(" "));

  private static final Set<String> COMMON_BROKER_PORTS =
      Set.of("9091", "9092", "9093", "9094", "9095", "19092", "29092", "29093");

  private static final Pattern NOT_LETTERS = Pattern.compile("[^a-z]+");

  private static final String BITNAMI_PREFIX = "KAFKA_CFG_";

  private static final Pattern BITNAMI_MOUNT_PATH =
      Pattern.compile("/bitnami|(/opt)?/bitnami/kafka(/.*)?");

  /** The volume types that are deleted with the pod or do not hold data. */
  private static final Set<String> NON_PERSISTENT_VOLUME_TYPES =
      Set.of("", "emptyDir", "configMap", "secret", "projected", "downwardAPI");

  /**
   * If a container runs one of these programs, it is not treated as a Kafka node, regardless of
   * other evidence.
   */
  private static final Set<String> NON_KAFKA_PROGRAMS =
      Set.of("java", "nc", "nginx", "node", "sleep", "socat", "tail");

  /** Returns whether a container may run a broker, judging only by its names and image. */
  static boolean isBrokerCandidate(Workload workload, Container container) {
    return !container.image().kafkaImageFamily().hasKnownEntrypoint()
        && !container.image().text().isEmpty()
        && !isNonBrokerName(container.name())
        && !isNonBrokerImage(container.image())
        && !isNonBrokerName(workload.object().name());
  }

  /**
   * Returns the image family whose entrypoint a container uses. Bitnami's image is republished
   * under many names, so it is also recognized by its environment variables, combined with its
   * mount paths or an explicit log directory. That fallback applies only if the container sets no
   * variables that belong to other images.
   */
  static KafkaImage imageFamily(Container container, Environment environment) {
    KafkaImage named = container.image().kafkaImageFamily();
    if (named.hasKnownEntrypoint()) {
      return named;
    }
    List<String> names = environment.all().stream().map(EnvVariable::name).toList();
    List<String> own =
        names.stream().filter(KafkaImage.BITNAMI::isImageSpecificVariable).toList();
    boolean hasMount = container.mounts().stream()
        .anyMatch(mount -> BITNAMI_MOUNT_PATH.matcher(mount.path()).matches());
    // The KAFKA_CFG_ prefix is not enough, because custom images use it too. Require at least one
    // other variable that is specific to Bitnami's scripts.
    boolean hasOwnLogDirs = own.contains(BITNAMI_PREFIX + "LOG_DIRS")
        && own.stream().anyMatch(name -> !name.startsWith(BITNAMI_PREFIX));
    boolean hasOthers = names.stream()
        .filter(name -> name.startsWith("KAFKA_")
            && KafkaImage.BITNAMI.propertyForVariable(name).isEmpty())
        .anyMatch(name -> NODE_VARIABLES.contains(name.substring("KAFKA_".length())));
    return (hasMount || hasOwnLogDirs) && !own.isEmpty() && !hasOthers ? KafkaImage.BITNAMI : named;
  }

  /**
   * Returns whether a container's startup needs analysis: it has a command, a Kafka-like name, a
   * broker port or a persistent volume.
   */
  static boolean needsStartupAnalysis(Workload workload, Container container) {
    return !container.commandLine().isEmpty()
        || hasKafkaLikeName(workload, container)
        || hasCommonBrokerPort(container)
        || !persistentMounts(workload, container).isEmpty();
  }

  private static boolean hasKafkaLikeName(Workload workload, Container container) {
    return hasKafkaLikeName(lastSegment(container.image()))
        || hasKafkaLikeName(container.name())
        || hasKafkaLikeName(workload.object().name());
  }

  /** Returns whether the container appears to run a Kafka node, based on all available evidence. */
  boolean isBroker(ProcessLaunch launch) {
    if (runsNonKafkaProgram(launch)) {
      return false;
    }
    boolean isImageNamed = hasKafkaLikeName(lastSegment(container.image()));
    boolean isNamed = hasKafkaLikeName(workload, container);
    boolean hasPort = hasCommonBrokerPort(container);
    boolean hasVolume = !persistentMounts(workload, container).isEmpty();
    if (hasNodeConfig()) {
      return isNamed || hasPort || hasVolume;
    }
    boolean isStateful = workload.object().hasKind("StatefulSet");
    boolean isOnlyKafka = isImageNamed || BROKER_NAME_KEYWORDS.contains(container.name());
    return isNamed
        && !hasClientVariables()
        && (hasPort ? isStateful || hasVolume || isOnlyKafka : isImageNamed && hasVolume);
  }

  /** Returns the mounts of volumes that outlive the pod. */
  public static List<Container.Mount> persistentMounts(Workload workload, Container container) {
    List<Container.Mount> lasting = new ArrayList<>();
    for (Container.Mount mount : container.mounts()) {
      // Treat the mount as persistent if it refers to a volume claim template, or to an undefined
      // volume. The latter is probably a misspelt name, which the API server will reject.
      boolean isClaim = workload.findClaimTemplate(mount.volume()).isPresent()
          || workload.volume(mount.volume()).isEmpty();
      if (!mount.readOnly()
          && (isClaim
              || !NON_PERSISTENT_VOLUME_TYPES.contains(
                  workload.volumeSourceType(mount.volume())))) {
        lasting.add(mount);
      }
    }
    return List.copyOf(lasting);
  }

  /** Returns whether the container has variables or files that only Kafka nodes use. */
  boolean hasNodeConfig() {
    return hasNodeVariables() || !files.kafkaPropertiesFiles().isEmpty();
  }

  private boolean hasNodeVariables() {
    return environment.all().stream()
        .filter(variable -> variable.source() != Source.POD)
        .map(EnvVariable::name)
        .filter(name -> name.startsWith("KAFKA_"))
        .anyMatch(name -> NODE_VARIABLES.contains(name.replaceFirst("KAFKA_(CFG_)?", "")));
  }

  private boolean hasClientVariables() {
    return environment.all().stream()
        .map(EnvVariable::name)
        .anyMatch(name -> name.endsWith("BOOTSTRAP_SERVERS") || name.endsWith("BROKERS"));
  }

  static boolean hasCommonBrokerPort(Container container) {
    return container.node().itemsAt("ports").stream()
        .anyMatch(port -> COMMON_BROKER_PORTS.contains(port.textAt("containerPort")));
  }

  private static boolean runsNonKafkaProgram(ProcessLaunch launch) {
    return invokedProgramNames(launch).stream().anyMatch(NON_KAFKA_PROGRAMS::contains)
        || runsCliToolOrOtherServer(launch);
  }

  /**
   * Returns whether the container runs a Kafka CLI tool, or another server such as Connect or
   * ZooKeeper.
   */
  static boolean runsCliToolOrOtherServer(ProcessLaunch launch) {
    for (String program : invokedProgramNames(launch)) {
      boolean isTool = program.startsWith("kafka-")
          && !program.startsWith("kafka-storage")
          && !program.startsWith("kafka-server-start")
          && !program.startsWith("kafka-run");
      if (isTool
          || program.startsWith("connect-")
          || program.startsWith("schema-registry")
          || program.startsWith("zookeeper")) {
        return true;
      }
    }
    return false;
  }

  private static List<String> invokedProgramNames(ProcessLaunch launch) {
    List<String> programs = new ArrayList<>(List.of(launch.program().program()));
    for (ScriptRun run : launch.runs()) {
      for (Command command : run.commands()) {
        programs.add(command.name());
      }
    }
    return programs;
  }

  private static boolean hasKafkaLikeName(String name) {
    return containsKeyword(name, BROKER_NAME_KEYWORDS);
  }

  /** Returns whether an image name indicates another program, such as ZooKeeper or Connect. */
  static boolean isNonBrokerImage(ImageRef image) {
    return isNonBrokerName(lastSegment(image));
  }

  private static boolean isNonBrokerName(String name) {
    return containsKeyword(name, NON_BROKER_NAME_KEYWORDS);
  }

  private static boolean containsKeyword(String name, Set<String> words) {
    return NOT_LETTERS.splitAsStream(name.toLowerCase(Locale.ROOT)).anyMatch(words::contains);
  }

  private static String lastSegment(ImageRef image) {
    return image.repository().substring(image.repository().lastIndexOf('/') + 1);
  }
}
