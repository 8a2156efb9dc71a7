package io.github.kafkak3s.core.kafka;

import java.util.Optional;

/** Where replication settings are written, which determines how a user changes them. */
public enum ReplicationSource {
  /** A topic of kafka.yaml or a team file. */
  DECLARED_TOPIC,
  /** A {@code kafka-topics --create} command. */
  SCRIPT,
  /** A {@code KafkaTopic} resource. */
  STRIMZI_TOPIC,
  /** The {@code config} of kafka.yaml, in which unset values are derived from the others. */
  DECLARED_CONFIG,
  /** The broker config of hand-written manifests or of a Strimzi cluster. */
  BROKER_CONFIG;

  String formatFactor(String property, long factor) {
    return switch (this) {
      case DECLARED_TOPIC -> "replicationFactor to " + factor;
      case SCRIPT -> "--replication-factor to " + factor;
      case STRIMZI_TOPIC -> "spec.replicas to " + factor;
      case DECLARED_CONFIG -> property + " to " + factor;
      case BROKER_CONFIG -> property + "=" + factor;
    };
  }

  String formatMinIsr(String property, long minIsr) {
    return switch (this) {
      case DECLARED_TOPIC, STRIMZI_TOPIC -> "the topic's " + property + " to " + minIsr;
      case SCRIPT -> "--config " + property + "=" + minIsr;
      case DECLARED_CONFIG -> property + " to " + minIsr;
      case BROKER_CONFIG -> property + "=" + minIsr;
    };
  }

  /** Returns how an existing topic gets more replicas, or empty if the edit itself adds them. */
  Optional<String> reassignmentMethod() {
    return switch (this) {
      case DECLARED_TOPIC, DECLARED_CONFIG -> Optional.empty();
      case STRIMZI_TOPIC -> Optional.of("with Cruise Control or kafka-reassign-partitions.sh");
      case SCRIPT, BROKER_CONFIG -> Optional.of("with kafka-reassign-partitions.sh");
    };
  }

  /** Returns how an existing topic gets a config value, or empty if the edit itself sets it. */
  public Optional<String> stepForExistingTopic(String property, String value) {
    return this == SCRIPT
        ? Optional.of(
            "The command affects only new topics, so also run kafka-configs.sh --alter --topic <name> --add-config %s=%s for an existing topic"
                .formatted(property, value))
        : Optional.empty();
  }

  /** Returns whether the provisioner adds the replicas, which keeps a topic writable meanwhile. */
  boolean hasProvisioner() {
    return this == DECLARED_TOPIC || this == DECLARED_CONFIG;
  }

  /**
   * Returns whether the settings are defaults, which also apply to topics that are not declared.
   */
  boolean isClusterWide() {
    return this == DECLARED_CONFIG || this == BROKER_CONFIG;
  }
}
