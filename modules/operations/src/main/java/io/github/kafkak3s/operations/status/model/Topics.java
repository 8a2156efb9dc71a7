package io.github.kafkak3s.operations.status.model;

import java.util.List;
import java.util.Map;

/**
 * The topics of the running cluster.
 *
 * @param isKnown whether Kafka listed its topics; if true, a topic that is not listed does not
 *     exist
 * @param configs the config overrides, keyed by topic; has no entry for a topic whose summary line
 *     is missing from the output
 */
public record Topics(
    boolean isKnown,
    List<Partition> partitions,
    Map<String, Map<String, String>> configs,
    ConfigScope scope) {
  public static final Topics UNKNOWN =
      new Topics(false, List.of(), Map.of(), ConfigScope.OVERRIDES);

  /** The settings that are listed for a topic. */
  public enum ConfigScope {
    /** Only the topic's own settings. */
    OVERRIDES,
    /** Also the settings that it inherits from the brokers, as {@code kafka-topics} prints them. */
    NON_DEFAULT
  }

  /**
   * Returns whether the parsed output describes all partitions, as opposed to a filtered subset.
   */
  public boolean isComplete() {
    return isKnown && partitions.stream().map(Partition::topic).allMatch(configs::containsKey);
  }

  /** Returns the number of replicas on a broker, including those that it is still copying. */
  public long replicasOn(int broker) {
    return partitions.stream().filter(each -> each.replicas().contains(broker)).count();
  }
}
