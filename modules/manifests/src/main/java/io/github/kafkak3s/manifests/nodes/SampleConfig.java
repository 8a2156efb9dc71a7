package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.KafkaImage;
import io.github.kafkak3s.core.kafka.OptionCatalogue;
import io.github.kafkak3s.core.kafka.PropertiesText;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.shell.Command;
import io.github.kafkak3s.manifests.shell.LocatedText;
import io.github.kafkak3s.manifests.shell.ScriptRun;
import io.github.kafkak3s.manifests.shell.ShellText;
import io.github.kafkak3s.manifests.start.ConfigFile;
import io.github.kafkak3s.manifests.start.ContainerRun;
import io.github.kafkak3s.manifests.start.PodStartupTracer;
import io.github.kafkak3s.manifests.start.ProcessLaunch;
import io.github.kafkak3s.manifests.start.ResolvedPod;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A sample properties file of the Kafka distribution, such as
 * {@code /opt/kafka/config/kraft/server.properties}. Only the properties that are the same in all
 * releases are known.
 */
final class SampleConfig {
  private static final String KAFKA_HOME_DIRECTORY = "/opt/kafka/";

  /**
   * Matches the path of a sample properties file, either absolute or relative to Kafka's home
   * directory.
   */
  private static final Pattern SAMPLE_FILE_PATH = Pattern.compile(
      "(?:/opt/kafka/|\\./)?(config/(kraft/)?(?:reconfig-)?(server|broker|controller)\\.properties)");

  /** Matches the samples of Confluent's images, whose properties are unknown. */
  private static final Pattern CONFLUENT_SAMPLE_PATH =
      Pattern.compile("/etc/kafka/(?:kraft/)?(?:server|broker|controller)\\.properties");

  /** Programs that may be given a properties file, and whose effect on it is known. */
  private static final Pattern SIMULATED_PROGRAM =
      Pattern.compile("ch(?:grp|mod|own)|cp|ls|mkdir|mv");

  private static final Pattern CONFIG_PATH =
      Pattern.compile("config|^/etc/kafka(?!/docker|/secrets)");

  private SampleConfig() {}

  /**
   * Returns the known properties of the sample file at a path. Returns an empty map if the path is
   * not a sample file in a public image, or if a mount or script may have changed the file.
   */
  static Map<String, String> propertiesAt(
      String path, Container container, ProcessLaunch launch, OptionCatalogue catalogue) {
    return mayModifySampleFile(launch, path.substring(path.lastIndexOf('/') + 1))
        ? Map.of()
        : originalPropertiesAt(path, container, catalogue);
  }

  /** Returns whether a path is a sample of a public image that no mount or script has changed. */
  static boolean isUnchanged(String path, ResolvedPod pod, OptionCatalogue catalogue) {
    if (pod.container().image().kafkaImageFamily() != KafkaImage.CONFLUENT) {
      return !propertiesAt(path, pod.container(), pod.mainLaunch(), catalogue).isEmpty();
    }
    return CONFLUENT_SAMPLE_PATH.matcher(path).matches()
        && pod.container().mountOf(path).isEmpty()
        && !mayModifySampleFile(pod.mainLaunch(), path.substring(path.lastIndexOf('/') + 1));
  }

  /**
   * Returns the known properties of a sample file after the pod's scripts have edited or copied it.
   * To find them, the startup is traced again with the known lines of the samples in place. A
   * property that no script changes is returned as an image default.
   */
  static List<NodeProperty> propertiesAfterEdits(
      ResolvedPod pod, PodStartupTracer tracer, OptionCatalogue catalogue) {
    if (filesOf(pod.container(), catalogue).isEmpty()) {
      return List.of();
    }
    Set<SourceLocation> images = new HashSet<>();
    pod.pod().workload().allContainers().forEach(each -> images.add(locationOfSamples(each)));
    return tracer
        .withImageFiles(container -> filesOf(container, catalogue))
        .traceKafkaContainers(pod.pod())
        .stream()
        .filter(traced -> traced.container().equals(pod.container()))
        .filter(traced -> traced.launches().stream().allMatch(SampleConfig::areAllEditsKnown))
        .flatMap(traced -> traced.propertiesFileText().stream())
        .flatMap(text -> ConfigFile.Properties.of(text).certainEntries().stream())
        .map(entry -> {
          boolean isUnchanged = images.contains(entry.location());
          ShellText value = ShellText.ofRaw(entry.value());
          SourceLocation location = isUnchanged ? pod.startMethod().location() : entry.location();
          PropertyOrigin origin = isUnchanged ? PropertyOrigin.IMAGE : PropertyOrigin.SCRIPT;
          return new NodeProperty(
              entry.name(), value, value, location, location, origin, Optional.empty());
        })
        .toList();
  }

  private static boolean areAllEditsKnown(ProcessLaunch launch) {
    return !launch.mayChangeUnknownFiles()
        && launch.runs().stream()
            .flatMap(run -> run.commands().stream())
            .filter(command -> !SIMULATED_PROGRAM.matcher(command.name()).matches())
            .noneMatch(SampleConfig::mayEditConfig);
  }

  /** Returns the sample files of a container's image by path, with their other lines unknown. */
  private static Map<String, LocatedText> filesOf(Container container, OptionCatalogue catalogue) {
    Map<String, LocatedText> files = new HashMap<>();
    for (String directory : List.of("config/", "config/kraft/")) {
      for (String name : List.of("server", "reconfig-server", "broker", "controller")) {
        String path = KAFKA_HOME_DIRECTORY + directory + name + ".properties";
        Map<String, String> known = originalPropertiesAt(path, container, catalogue);
        if (!known.isEmpty()) {
          ShellText text =
              ShellText.unknown().plus(ShellText.of("\n" + PropertiesText.serialize(known)));
          files.put(path, LocatedText.of(text, line -> locationOfSamples(container)));
        }
      }
    }
    return files;
  }

  private static SourceLocation locationOfSamples(Container container) {
    return container.node().locationOf("image");
  }

  private static Map<String, String> originalPropertiesAt(
      String path, Container container, OptionCatalogue catalogue) {
    Matcher sample = SAMPLE_FILE_PATH.matcher(path);
    if (!isSampleInImage(sample, container) || isInRemovedDirectory(sample, catalogue)) {
      return Map.of();
    }
    // Up to Kafka 3.9, the samples outside config/kraft are for ZooKeeper mode.
    if (sample.group(2) == null && hasZooKeeperMode(catalogue)) {
      return withSingleReplicas(Map.of("log.dirs", "/tmp/kafka-logs"));
    }
    return switch (sample.group(3)) {
      case "broker" -> withSingleReplicas(properties("broker", "2", "/tmp/kraft-broker-logs"));
      case "controller" -> properties("controller", "1", "/tmp/kraft-controller-logs");
      default ->
        withSingleReplicas(properties("broker,controller", "1", "/tmp/kraft-combined-logs"));
    };
  }

  /**
   * Returns whether a pod starts Kafka with a sample that neither its image nor a script provides.
   */
  static boolean isRemoved(ResolvedPod pod, OptionCatalogue catalogue) {
    String path = pod.startMethod().configPath().orElse("");
    Matcher sample = SAMPLE_FILE_PATH.matcher(path);
    return isSampleInImage(sample, pod.container())
        && isInRemovedDirectory(sample, catalogue)
        && !mayModifySampleFile(pod.mainLaunch(), path.substring(path.lastIndexOf('/') + 1));
  }

  /** Returns the first read of a removed sample in a container's scripts. */
  static Optional<ScriptRun.FileRead> findReadOfRemoved(
      ContainerRun run, OptionCatalogue catalogue) {
    if (run.commands().stream().anyMatch(SampleConfig::mayRestoreRemovedDirectory)) {
      return Optional.empty();
    }
    return run.runs().stream()
        .flatMap(script -> script.requiredFiles().stream())
        .filter(read -> {
          Matcher sample = SAMPLE_FILE_PATH.matcher(read.path());
          return isSampleInImage(sample, run.container())
              && isInRemovedDirectory(sample, catalogue);
        })
        .findFirst();
  }

  private static boolean mayRestoreRemovedDirectory(Command command) {
    return command.name().matches("(?!kafka-).*\\.sh|tar|unzip")
        || command.words().stream()
            .anyMatch(word -> word.text().raw().matches("(.*config/)?kraft/?"));
  }

  /** Returns whether a path names a sample of a public image, and no mount hides that sample. */
  private static boolean isSampleInImage(Matcher sample, Container container) {
    boolean isPublic = container.image().kafkaImageFamily().isApache()
        || container.image().shortRepository().equals("strimzi/kafka");
    return isPublic
        && sample.matches()
        && container.mountOf(KAFKA_HOME_DIRECTORY + sample.group(1)).isEmpty();
  }

  /** Kafka 4.0 removed {@code config/kraft}, together with ZooKeeper mode (KAFKA-18229). */
  private static boolean isInRemovedDirectory(Matcher sample, OptionCatalogue catalogue) {
    return sample.group(2) != null && !hasZooKeeperMode(catalogue);
  }

  private static boolean hasZooKeeperMode(OptionCatalogue catalogue) {
    return catalogue.findBrokerProperty("zookeeper.connect").isPresent();
  }

  private static Map<String, String> properties(String roles, String id, String directory) {
    return new TreeMap<>(Map.of("process.roles", roles, "node.id", id, "log.dirs", directory));
  }

  /**
   * Adds the settings with which every sample for a broker gives the internal topics one replica.
   */
  private static Map<String, String> withSingleReplicas(Map<String, String> properties) {
    Map<String, String> all = new TreeMap<>(properties);
    all.put("offsets.topic.replication.factor", "1");
    all.put("transaction.state.log.replication.factor", "1");
    all.put("transaction.state.log.min.isr", "1");
    return all;
  }

  private static boolean mayModifySampleFile(ProcessLaunch launch, String fileName) {
    return launch.mayChangeUnknownFiles()
        || launch.writtenFiles().keySet().stream().anyMatch(path -> path.endsWith("/" + fileName))
        || launch.runs().stream()
            .flatMap(run -> run.commands().stream())
            .anyMatch(SampleConfig::mayEditConfig);
  }

  /**
   * Returns whether a command may edit a config file: it runs a shell script other than Kafka's
   * storage and start scripts, or it has an argument that looks like the path of a config file.
   */
  private static boolean mayEditConfig(Command command) {
    return !command.name().matches("kafka-(storage|server-start)(\\.sh)?")
        && (command.name().endsWith(".sh")
            || command.words().stream()
                .anyMatch(word -> CONFIG_PATH.matcher(word.text().raw()).find()));
  }
}
