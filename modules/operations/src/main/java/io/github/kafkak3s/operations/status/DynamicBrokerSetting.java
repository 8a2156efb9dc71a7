package io.github.kafkak3s.operations.status;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A dynamic broker setting. Kafka stores it in the cluster metadata, and it overrides the
 * properties file.
 *
 * @param broker the broker id; empty for a cluster-wide default
 */
record DynamicBrokerSetting(String broker, String name, String value) {
  private static final Pattern DESCRIBE_OUTPUT_LINE =
      Pattern.compile("Dynamic configs for broker (\\d+) are:"
          + "|Default configs for brokers in the cluster are:"
          + "|\\s+([a-z][\\w.-]*)=(.*) sensitive=false synonyms=\\{.*");

  /** Parses the output of {@code kafka-configs --describe --entity-type brokers}. */
  static List<DynamicBrokerSetting> parseAll(String text) {
    List<DynamicBrokerSetting> all = new ArrayList<>();
    String broker = "";
    for (String line : text.lines().toList()) {
      Matcher matcher = DESCRIBE_OUTPUT_LINE.matcher(line);
      if (matcher.matches() && matcher.group(2) != null) {
        all.add(new DynamicBrokerSetting(broker, matcher.group(2), matcher.group(3)));
      } else if (matcher.matches()) {
        broker = matcher.group(1) == null ? "" : matcher.group(1);
      }
    }
    return List.copyOf(all);
  }
}
