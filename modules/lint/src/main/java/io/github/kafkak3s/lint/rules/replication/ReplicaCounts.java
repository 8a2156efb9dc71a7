package io.github.kafkak3s.lint.rules.replication;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.ReplicaSettings;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The replication factor and minimum ISR of one kind of topic, as configured on one broker.
 *
 * @param topics a description of the topics, for use in messages
 * @param factor the replication factor
 * @param minIsr the minimum number of in-sync replicas for {@code acks=all}
 */
public record ReplicaCounts(String topics, NodeProperty factor, NodeProperty minIsr) {
  public static final String STRIMZI_REJECTION =
      "Strimzi rejects the whole Kafka resource, so it neither creates nor updates the cluster";

  static final String DEFAULT_REPLICATION_FACTOR = "default.replication.factor";

  static final String MIN_ISR = "min.insync.replicas";

  /** Returns the defaults for new topics, or empty if either value is unknown. */
  public static Optional<ReplicaCounts> ofTopicDefaults(KafkaNodeConfig options) {
    return of("topics", options, DEFAULT_REPLICATION_FACTOR, MIN_ISR);
  }

  /** Returns the settings of each internal Kafka topic whose values are known. */
  public static List<ReplicaCounts> ofInternalTopics(KafkaNodeConfig options) {
    return Stream.of(
            of("the offsets topic", options, "offsets.topic.replication.factor", MIN_ISR),
            of(
                "the transactions topic",
                options,
                "transaction.state.log.replication.factor",
                "transaction.state.log.min.isr"),
            of(
                "the share groups topic",
                options,
                "share.coordinator.state.topic.replication.factor",
                "share.coordinator.state.topic.min.isr"))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Returns the known defaults for new topics, followed by the settings of the internal topics. */
  public static List<ReplicaCounts> ofAllTopics(KafkaNodeConfig options) {
    return Stream.concat(ofTopicDefaults(options).stream(), ofInternalTopics(options).stream())
        .toList();
  }

  private static Optional<ReplicaCounts> of(
      String topics, KafkaNodeConfig options, String factor, String minIsr) {
    return options.longValue(factor).isPresent() && options.longValue(minIsr).isPresent()
        ? Optional.of(new ReplicaCounts(
            topics,
            options.findOrDefault(factor).orElseThrow(),
            options.findOrDefault(minIsr).orElseThrow()))
        : Optional.empty();
  }

  public long replicas() {
    return Long.parseLong(factor.value().orElseThrow().trim());
  }

  public long minInSync() {
    return Long.parseLong(minIsr.value().orElseThrow().trim());
  }

  public ReplicaSettings settings() {
    return new ReplicaSettings(replicas(), minInSync());
  }

  /** Returns whether the replication factor or the minimum ISR is set explicitly. */
  boolean isSetExplicitly() {
    return factor.isExplicit() || minIsr.isExplicit();
  }

  /**
   * Returns the source location of the minimum ISR, or of the replication factor if only the factor
   * is set.
   */
  SourceLocation location() {
    return minIsr.isExplicit() || !factor.isExplicit()
        ? minIsr.keyLocation()
        : factor.keyLocation();
  }

  /** Formats a property and its value for a message, such as {@code min.insync.replicas is 2}. */
  public static String describeSetting(NodeProperty setting) {
    return setting.name()
        + (setting.isExplicit() ? " is " : " defaults to ")
        + setting.value().orElse("?").trim();
  }
}
