package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.core.kafka.OptionCatalogue;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.shell.Command;
import io.github.kafkak3s.manifests.start.ProcessLaunch;
import java.util.Map;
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

  private SampleConfig() {}

  /**
   * Returns the known properties of the sample file at a path. Returns an empty map if the path is
   * not a sample file in a public image, or if a mount or script may have changed the file.
   */
  static Map<String, String> propertiesAt(
      String path, Container container, ProcessLaunch launch, OptionCatalogue catalogue) {
    Matcher sample = SAMPLE_FILE_PATH.matcher(path);
    boolean isPublic = container.image().kafkaImageFamily().isApache()
        || container.image().shortRepository().equals("strimzi/kafka");
    if (!isPublic
        || !sample.matches()
        || container.mountOf(KAFKA_HOME_DIRECTORY + sample.group(1)).isPresent()
        || mayModifySampleFile(launch, path.substring(path.lastIndexOf('/') + 1))) {
      return Map.of();
    }
    // Up to Kafka 3.9, the samples outside config/kraft are for ZooKeeper mode.
    if (sample.group(2) == null
        && catalogue.findBrokerProperty("zookeeper.connect").isPresent()) {
      return Map.of("log.dirs", "/tmp/kafka-logs");
    }
    return switch (sample.group(3)) {
      case "broker" -> properties("broker", "2", "/tmp/kraft-broker-logs");
      case "controller" -> properties("controller", "1", "/tmp/kraft-controller-logs");
      default -> properties("broker,controller", "1", "/tmp/kraft-combined-logs");
    };
  }

  private static Map<String, String> properties(String roles, String id, String directory) {
    return new TreeMap<>(Map.of("process.roles", roles, "node.id", id, "log.dirs", directory));
  }

  private static boolean mayModifySampleFile(ProcessLaunch launch, String fileName) {
    return !launch.isFullyAnalyzed()
        || launch.writtenFiles().keySet().stream().anyMatch(path -> path.endsWith("/" + fileName))
        || launch.runs().stream()
            .flatMap(run -> run.commands().stream())
            .anyMatch(SampleConfig::mayEditConfig);
  }

  /**
   * Returns whether a command may edit a config file: it runs a shell script other than Kafka's
   * storage and start scripts, or it has an argument that contains "config".
   */
  private static boolean mayEditConfig(Command command) {
    return !command.name().matches("kafka-(storage|server-start)(\\.sh)?")
        && (command.name().endsWith(".sh")
            || command.words().stream().anyMatch(word -> word.text().raw().contains("config")));
  }
}
