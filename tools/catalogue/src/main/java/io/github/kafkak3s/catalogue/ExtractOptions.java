package io.github.kafkak3s.catalogue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;

/**
 * Adds the config properties of the Kafka release on the class path to the table of all releases.
 *
 * <p>Each line defines one property with these tab-separated fields: kind ({@code b} for broker,
 * {@code t} for topic, {@code g} for group), name, type, default ({@code =text}, or {@code -} for
 * none), constraint, and for topic properties the broker property that supplies the default. {@link
 * OptionTable} appends the releases.
 */
public final class ExtractOptions {
  private ExtractOptions() {}

  /**
   * Updates {@code options.tsv} and {@code client-options.tsv}.
   *
   * @param arguments the Kafka release and the directory of the data files
   */
  public static void main(String[] arguments) throws IOException {
    Path directory = Path.of(arguments[1]);
    OptionTable table = readAndUpdateTable(directory, arguments[0]);
    Path clients = directory.resolve("client-options.tsv");
    Files.writeString(directory.resolve("options.tsv"), table.text());
    Files.writeString(clients, ClientOptions.mergeIntoTable(Files.readAllLines(clients), table.propertyNames()));
  }

  /** Reads the table from a directory and updates it with the release on the class path. */
  static OptionTable readAndUpdateTable(Path directory, String release) throws IOException {
    OptionTable table = new OptionTable(Files.readAllLines(directory.resolve("options.tsv")));
    table.replaceDefinitions(release, definitionLines());
    return table;
  }

  private static List<String> definitionLines() {
    List<String> lines = new ArrayList<>();
    appendDefinitionLines(lines, 'b', KafkaDefinitions.brokerConfigDef(), Map.of());
    KafkaDefinitions.groupConfigDef().ifPresent(group -> appendDefinitionLines(lines, 'g', group, Map.of()));
    appendDefinitionLines(lines, 't', KafkaDefinitions.topicConfigDef(), KafkaDefinitions.brokerSynonymsByTopicProperty());
    return lines;
  }

  private static void appendDefinitionLines(
      List<String> lines, char kind, ConfigDef definition, Map<String, String> brokerNames) {
    for (ConfigKey key : new TreeMap<>(definition.configKeys()).values()) {
      String line = String.join(
          "\t",
          String.valueOf(kind),
          key.name,
          key.type.name(),
          defaultOf(key),
          Constraint.of(key),
          brokerNames.getOrDefault(key.name, ""));
      if (line.chars().anyMatch(c -> c != '\t' && (c < ' ' || c > '~'))
          || line.chars().filter(c -> c == '\t').count() != 5) {
        throw new IllegalStateException("does not fit in a line: " + line);
      }
      lines.add(line);
    }
  }

  private static String defaultOf(ConfigKey key) {
    String text =
        key.hasDefault() ? ConfigDef.convertToString(key.defaultValue, key.type) : null;
    return text == null ? "-" : "=" + text;
  }
}
