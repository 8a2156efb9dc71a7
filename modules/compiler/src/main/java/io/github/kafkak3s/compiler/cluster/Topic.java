package io.github.kafkak3s.compiler.cluster;

import java.util.Map;
import java.util.Optional;

/**
 * A declared topic.
 *
 * @param name the topic name
 * @param isAbsent whether the topic is to be deleted; the remaining components are then empty
 * @param partitions the partition count; empty for the cluster's default
 * @param replicationFactor the replication factor; empty for the cluster's default
 * @param config the topic config, sorted by name, with values in Kafka's canonical form
 */
public record Topic(
    String name,
    boolean isAbsent,
    Optional<Integer> partitions,
    Optional<Integer> replicationFactor,
    Map<String, String> config) {
  /** Returns a topic's name in metrics. Kafka rejects a second topic with the same metric name. */
  public static String metricNameOf(String topic) {
    return topic.replace('.', '_');
  }
}
