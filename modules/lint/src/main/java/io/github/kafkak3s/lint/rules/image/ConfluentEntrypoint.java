package io.github.kafkak3s.lint.rules.image;

import io.github.kafkak3s.core.kafka.KafkaImage;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.manifests.nodes.KafkaNode;

/**
 * Determines whether the entrypoint of {@code confluentinc/cp-kafka} starts a Kafka node, and in
 * which mode.
 */
final class ConfluentEntrypoint {
  /**
   * The property that indicates a ZooKeeper-mode configuration. If it is set on a KRaft-only
   * release, the missing KRaft settings are reported as a consequence of that property.
   */
  static final String ZOOKEEPER_CONNECT_PROPERTY = "zookeeper.connect";

  private ConfluentEntrypoint() {}

  /**
   * Returns whether the Confluent entrypoint starts the node, in either KRaft or ZooKeeper mode.
   */
  static boolean startsNode(KafkaNode node) {
    return node.image() == KafkaImage.CONFLUENT && node.isStartedByImageEntrypoint();
  }

  static boolean startsNodeInKraftMode(KafkaNode node) {
    boolean isZooKeeper = !node.release().isAtLeast(Threshold.KRAFT_ONLY)
        && !node.environment().isDefinitelyUnset("KAFKA_ZOOKEEPER_CONNECT");
    return startsNode(node)
        && !isZooKeeper
        && !node.runsReleaseBefore(Threshold.KRAFT_IN_CONFLUENT);
  }
}
