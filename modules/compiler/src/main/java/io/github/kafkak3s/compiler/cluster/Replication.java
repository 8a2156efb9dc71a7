package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.core.kafka.KafkaRelease;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.core.kafka.ReplicaSettings;
import io.github.kafkak3s.core.kafka.ReplicationProperties;
import io.github.kafkak3s.core.kafka.ReplicationRemedy;
import io.github.kafkak3s.core.kafka.ReplicationSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The effective replication settings of a pool. Unless they are set under {@code config:},
 * replication factors default to the broker count, capped at three. The min ISR defaults to one
 * less than the replication factor.
 *
 * @param settings the settings for ordinary topics and for each internal topic
 */
public record Replication(List<Setting> settings) {
  public static final String DEFAULT_FACTOR = "default.replication.factor";
  private static final String PARTITIONS = "num.partitions";
  static final String MIN_ISR = "min.insync.replicas";
  static final String OFFSETS_FACTOR = "offsets.topic.replication.factor";
  static final String TRANSACTION_FACTOR = "transaction.state.log.replication.factor";
  static final String TRANSACTION_MIN_ISR = "transaction.state.log.min.isr";
  static final String SHARE_FACTOR = "share.coordinator.state.topic.replication.factor";
  static final String SHARE_MIN_ISR = "share.coordinator.state.topic.min.isr";
  private static final int DEFAULT_REPLICATION_FACTOR = 3;

  /**
   * The replication settings for one category of topics.
   *
   * @param topics a description of the topics, for messages
   * @param internal whether these are Kafka's internal topics
   * @param factorOption the name of the replication factor property
   * @param factor the replication factor
   * @param minIsrOption the name of the min in-sync replicas property
   * @param minIsr the min in-sync replicas as declared
   */
  public record Setting(
      String topics,
      boolean internal,
      String factorOption,
      int factor,
      String minIsrOption,
      int minIsr) {
    ReplicaSettings replicas() {
      return new ReplicaSettings(factor, minIsr);
    }
  }

  /** Returns the settings of a pool with the given {@code config}. */
  public static Replication of(KafkaRelease release, int brokers, Map<String, String> config) {
    int derivedFactor = Math.min(DEFAULT_REPLICATION_FACTOR, Math.max(1, brokers));
    int defaultFactor = parseIntProperty(config, DEFAULT_FACTOR, derivedFactor);
    int minIsr = parseIntProperty(config, MIN_ISR, defaultMinIsrFor(defaultFactor));
    int transactionFactor = parseIntProperty(config, TRANSACTION_FACTOR, derivedFactor);
    // __consumer_offsets uses the cluster's min ISR, so its replication factor must be higher than
    // the min ISR for the topic to stay writable during a restart.
    int offsetsFactor =
        minIsr < derivedFactor ? derivedFactor : Math.max(derivedFactor, defaultFactor);
    List<Setting> settings = new ArrayList<>();
    settings.add(new Setting(
        "topics with default settings", false, DEFAULT_FACTOR, defaultFactor, MIN_ISR, minIsr));
    settings.add(new Setting(
        "__consumer_offsets",
        true,
        OFFSETS_FACTOR,
        parseIntProperty(config, OFFSETS_FACTOR, offsetsFactor),
        MIN_ISR,
        minIsr));
    settings.add(new Setting(
        "__transaction_state",
        true,
        TRANSACTION_FACTOR,
        transactionFactor,
        TRANSACTION_MIN_ISR,
        parseIntProperty(
            config, TRANSACTION_MIN_ISR, internalTopicMinIsr(transactionFactor, minIsr))));
    if (release.isAtLeast(Threshold.SHARE_GROUPS)) {
      int shareFactor = parseIntProperty(config, SHARE_FACTOR, derivedFactor);
      settings.add(new Setting(
          "__share_group_state",
          true,
          SHARE_FACTOR,
          shareFactor,
          SHARE_MIN_ISR,
          parseIntProperty(config, SHARE_MIN_ISR, internalTopicMinIsr(shareFactor, minIsr))));
    }
    return new Replication(List.copyOf(settings));
  }

  ReplicationRemedy remedy(int brokers) {
    List<ReplicationProperties> topics = settings.stream()
        .map(each ->
            new ReplicationProperties(each.factorOption(), each.minIsrOption(), each.replicas()))
        .toList();
    return ReplicationRemedy.of(ReplicationSource.DECLARED_CONFIG, topics, brokers, true);
  }

  /** Returns how many replicas each broker holds of a topic with default settings, rounded up. */
  int defaultTopicReplicasPerBroker(Map<String, String> config, int brokers) {
    long replicas =
        (long) parseIntProperty(config, PARTITIONS, 1) * settings.get(0).factor();
    return (int) ((replicas + brokers - 1) / brokers);
  }

  /** Returns the replication properties in output order. */
  Map<String, String> options() {
    Map<String, String> options = new LinkedHashMap<>();
    Setting defaults = settings.get(0);
    options.put(DEFAULT_FACTOR, Integer.toString(defaults.factor()));
    options.put(MIN_ISR, Integer.toString(defaults.minIsr()));
    options.put(PARTITIONS, "1");
    for (Setting setting : settings.subList(1, settings.size())) {
      options.put(setting.factorOption(), Integer.toString(setting.factor()));
      options.putIfAbsent(setting.minIsrOption(), Integer.toString(setting.minIsr()));
    }
    return options;
  }

  /**
   * Returns the min ISR of an internal topic: one less than its replication factor, at least 1, and
   * at most the larger of 2 and the cluster's min ISR.
   */
  private static int internalTopicMinIsr(int factor, int minIsr) {
    return Math.min(defaultMinIsrFor(factor), Math.max(DEFAULT_REPLICATION_FACTOR - 1, minIsr));
  }

  private static int defaultMinIsrFor(int factor) {
    return factor >= 2 ? factor - 1 : 1;
  }

  /**
   * Parses an integer property. Invalid values are reported elsewhere and treated as unset here.
   */
  private static int parseIntProperty(Map<String, String> config, String name, int fallback) {
    try {
      return config.containsKey(name) ? Integer.parseInt(config.get(name).strip()) : fallback;
    } catch (NumberFormatException e) {
      return fallback;
    }
  }
}
