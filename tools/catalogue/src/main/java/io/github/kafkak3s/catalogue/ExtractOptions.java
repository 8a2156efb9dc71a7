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
    OptionTable table = options(directory, arguments[0]);
    Path clients = directory.resolve("client-options.tsv");
    Files.writeString(directory.resolve("options.tsv"), table.text());
    Files.writeString(clients, ClientOptions.text(Files.readAllLines(clients), table.names()));
  }

  /** Reads the table from a directory and updates it with the release on the class path. */
  static OptionTable options(Path directory, String release) throws IOException {
    OptionTable table = new OptionTable(Files.readAllLines(directory.resolve("options.tsv")));
    table.put(release, definitions());
    return table;
  }

  private static List<String> definitions() {
    List<String> lines = new ArrayList<>();
    append(lines, 'b', KafkaDefinitions.broker(), Map.of());
    KafkaDefinitions.group().ifPresent(group -> append(lines, 'g', group, Map.of()));
    append(lines, 't', KafkaDefinitions.topic(), KafkaDefinitions.brokerNames());
    return lines;
  }

  private static void append(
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
