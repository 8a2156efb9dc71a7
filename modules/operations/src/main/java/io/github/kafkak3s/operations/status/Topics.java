package io.github.kafkak3s.operations.status;

import io.github.kafkak3s.core.diagnostics.Digits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The topics of the running cluster.
 *
 * @param isKnown whether Kafka listed its topics; if true, a topic that is not listed does not
 *     exist
 * @param configs the config overrides, keyed by topic; has no entry for a topic whose summary line
 *     is missing from the output
 */
record Topics(
    boolean isKnown, List<Partition> partitions, Map<String, Map<String, String>> configs) {
  static final Topics UNKNOWN = new Topics(false, List.of(), Map.of());

  /**
   * The line that the inspect program prints if there are no topics, because empty output would
   * look like a failed query.
   */
  private static final String NO_TOPICS_MESSAGE = "The cluster has no topics.";

  private static final Pattern TOPIC_HEADER_LINE =
      Pattern.compile("Topic: (\\S+)\\s.*?Configs: ?(.*)");

  private static final Pattern PARTITION_LINE = Pattern.compile(
      "\\s*Topic: (\\S+)\\s+Partition: ([0-9]+)\\s+Leader: (\\S+)(\\s+Replicas: .*)");

  private static final Pattern BROKER_LIST_FIELD =
      Pattern.compile("\\s((?:Adding |Removing )?Replicas|Isr|Elr): ?([0-9,]*)");

  /**
   * Matches a comma that separates two config properties, but not a comma within a value such as
   * {@code compact,delete}.
   */
  private static final Pattern CONFIG_SEPARATOR = Pattern.compile(",(?=[a-z][\\w.]*=)");

  /** Parses the output of {@code kafka-topics --describe}, ignoring all other lines. */
  static Topics parse(String text) {
    List<Partition> partitions = new ArrayList<>();
    Map<String, Map<String, String>> configs = new HashMap<>();
    for (String line : text.lines().toList()) {
      Matcher partition = PARTITION_LINE.matcher(line);
      Matcher header = TOPIC_HEADER_LINE.matcher(line);
      if (partition.matches()) {
        partitions.add(
            parsePartition(partition, configs.getOrDefault(partition.group(1), Map.of())));
      } else if (header.matches()) {
        configs.put(header.group(1), parseConfig(header.group(2).strip()));
      }
    }
    return new Topics(
        !partitions.isEmpty() || text.contains(NO_TOPICS_MESSAGE),
        List.copyOf(partitions),
        configs);
  }

  private static Map<String, String> parseConfig(String text) {
    return CONFIG_SEPARATOR
        .splitAsStream(text)
        .map(setting -> setting.split("=", 2))
        .filter(parts -> parts.length == 2)
        .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1], (first, last) -> last));
  }

  private static Partition parsePartition(Matcher line, Map<String, String> config) {
    Map<String, List<Integer>> brokers = new HashMap<>();
    BROKER_LIST_FIELD
        .matcher(line.group(4))
        .results()
        .forEach(field -> brokers.put(field.group(1), parseBrokerIds(field.group(2))));
    return new Partition(
        line.group(1),
        line.group(1) + "-" + line.group(2),
        Digits.parseOrMinusOne(line.group(3), 9) >= 0,
        brokers.getOrDefault("Replicas", List.of()),
        brokers.getOrDefault("Isr", List.of()),
        brokers.getOrDefault("Elr", List.of()),
        brokers.getOrDefault("Adding Replicas", List.of()),
        brokers.getOrDefault("Removing Replicas", List.of()),
        Math.max(1, Digits.parseOrMinusOne(config.getOrDefault("min.insync.replicas", ""), 4)));
  }

  private static List<Integer> parseBrokerIds(String text) {
    return Stream.of(text.split(","))
        .map(id -> Digits.parseOrMinusOne(id, 9))
        .filter(id -> id >= 0)
        .toList();
  }

  /**
   * Returns whether the parsed output describes all partitions, as opposed to a filtered subset.
   */
  boolean isComplete() {
    return isKnown && partitions.stream().map(Partition::topic).allMatch(configs::containsKey);
  }

  /** Returns the number of replicas on a broker, including those that it is still copying. */
  long replicasOn(int broker) {
    return partitions.stream().filter(each -> each.replicas().contains(broker)).count();
  }
}
