package io.github.kafkak3s.compiler.cluster;

import java.util.Map;
import java.util.Set;

/**
 * The brokers and replication factors of a committed bundle, from which {@link ReplicaMoves}
 * derives what has changed.
 *
 * @param brokers the node id of each broker pod, including those of pools that kafka.yaml has
 *     dropped
 * @param addedOrDraining the node ids of the {@code added} and {@code drain} lines of the desired
 *     state
 * @param removed the node ids of its {@code removed} lines
 * @param factors for each declared topic, the highest replication factor that it may still have
 * @param internalFactors the replication factors of Kafka's internal topics, by config property
 * @param raisesInternalTopics whether the provisioner already adds replicas to those topics
 */
public record CommittedPlacement(
    Map<String, Integer> brokers,
    Set<Integer> addedOrDraining,
    Set<Integer> removed,
    Map<String, Integer> factors,
    Map<String, Integer> internalFactors,
    boolean raisesInternalTopics) {
  /** The placement of a cluster without a committed bundle. */
  public static final CommittedPlacement NONE =
      new CommittedPlacement(Map.of(), Set.of(), Set.of(), Map.of(), Map.of(), false);
}
