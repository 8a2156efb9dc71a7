package io.github.kafkak3s.operations.status;

import java.util.List;
import java.util.regex.Pattern;

/**
 * A broker that is registered with the controller.
 *
 * @param rack the value of {@code broker.rack}; empty if the broker has none
 * @param isFenced whether the broker has stopped sending heartbeats
 */
record BrokerRegistration(int id, String rack, boolean isFenced) {
  private static final Pattern ENDPOINT_ROW = Pattern.compile(
      "(?m)^([0-9]{1,9}) +\\S+ +[0-9]+ +(?:(\\S.*?) +)?(fenced|unfenced) +broker *$");

  private static final Pattern CURRENT_OBSERVERS_LINE =
      Pattern.compile("(?m)^CurrentObservers:\\s+(.*)$");
  private static final Pattern OBSERVER = Pattern.compile("(?:\"id\": *|[\\[,] *)([0-9]{1,9})\\b");

  /** Parses the output of {@code kafka-cluster list-endpoints --include-fenced-brokers}. */
  static List<BrokerRegistration> parseAll(String text) {
    return ENDPOINT_ROW
        .matcher(text)
        .results()
        .map(row -> new BrokerRegistration(
            Integer.parseInt(row.group(1)),
            row.group(2) == null || row.group(2).equals("null") ? "" : row.group(2),
            row.group(3).equals("fenced")))
        .toList();
  }

  /**
   * Returns the ids of the quorum's observers. If saved output has no broker list, these ids are
   * used to infer which brokers are registered. A broker remains an observer for five minutes after
   * it has stopped.
   */
  static List<Integer> parseObserverIds(String text) {
    return CURRENT_OBSERVERS_LINE
        .matcher(text)
        .results()
        .flatMap(line -> OBSERVER.matcher(line.group(1)).results())
        .map(id -> Integer.valueOf(id.group(1)))
        .toList();
  }
}
