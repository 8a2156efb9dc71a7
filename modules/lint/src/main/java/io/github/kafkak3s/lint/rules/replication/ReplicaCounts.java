package io.github.kafkak3s.lint.rules.replication;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.core.kafka.ReplicaSettings;
import io.github.kafkak3s.core.kafka.ReplicationProperties;
import io.github.kafkak3s.core.kafka.ReplicationSource;
import io.github.kafkak3s.manifests.ManifestModel;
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

  private static final String SHARE_FACTOR = "share.coordinator.state.topic.replication.factor";
  private static final String SHARE_MIN_ISR = "share.coordinator.state.topic.min.isr";
  private static final TopicKind DEFAULT_TOPICS =
      new TopicKind("topics", DEFAULT_REPLICATION_FACTOR, MIN_ISR);
  private static final List<TopicKind> INTERNAL_TOPICS = List.of(
      new TopicKind("the offsets topic", "offsets.topic.replication.factor", MIN_ISR),
      new TopicKind(
          "the transactions topic",
          "transaction.state.log.replication.factor",
          "transaction.state.log.min.isr"),
      new TopicKind("the share groups topic", SHARE_FACTOR, SHARE_MIN_ISR));

  private record TopicKind(String description, String factor, String minIsr) {}

  /** Returns the defaults for new topics, or empty if either value is unknown. */
  public static Optional<ReplicaCounts> ofTopicDefaults(KafkaNodeConfig options) {
    return of(DEFAULT_TOPICS, options);
  }

  /** Returns the settings of each internal Kafka topic whose values are known. */
  public static List<ReplicaCounts> ofInternalTopics(KafkaNodeConfig options) {
    return INTERNAL_TOPICS.stream().flatMap(kind -> of(kind, options).stream()).toList();
  }

  /** Returns the properties of each kind of topic whose replication factor is known. */
  public static List<ReplicationProperties> propertiesOf(KafkaNodeConfig options) {
    return Stream.concat(Stream.of(DEFAULT_TOPICS), INTERNAL_TOPICS.stream())
        .filter(kind -> options.longValue(kind.factor()).isPresent())
        .filter(kind -> !kind.factor().equals(SHARE_FACTOR) || mayUseShareGroups(options))
        .map(kind -> new ReplicationProperties(
            kind.factor(),
            kind.minIsr(),
            new ReplicaSettings(
                options.longValue(kind.factor()).orElseThrow(),
                options.longValue(kind.minIsr()).orElse(0L))))
        .toList();
  }

  private static boolean mayUseShareGroups(KafkaNodeConfig options) {
    return options.catalogue().release().isAtLeast(Threshold.SHARE_GROUPS_BY_DEFAULT)
        || options.findFirstExplicit(List.of(SHARE_FACTOR, SHARE_MIN_ISR)).isPresent();
  }

  /** Returns where the user edits the broker settings of a bundle. */
  public static ReplicationSource sourceOf(ManifestModel bundle) {
    return bundle.context().isGenerated()
        ? ReplicationSource.DECLARED_CONFIG
        : ReplicationSource.BROKER_CONFIG;
  }

  private static Optional<ReplicaCounts> of(TopicKind kind, KafkaNodeConfig options) {
    return options.longValue(kind.factor()).isPresent()
            && options.longValue(kind.minIsr()).isPresent()
        ? Optional.of(new ReplicaCounts(
            kind.description(),
            options.findOrDefault(kind.factor()).orElseThrow(),
            options.findOrDefault(kind.minIsr()).orElseThrow()))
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
