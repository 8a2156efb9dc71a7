package io.github.kafkak3s.compiler.cluster;

import java.util.Map;
import java.util.Set;

/**
 * The brokers and replication factors in a committed bundle. {@link ReplicaMoves} compares them
 * with kafka.yaml to determine what has changed.
 *
 * @param brokers the node id of each broker pod, including pods of pools that were removed from
 *     kafka.yaml
 * @param addedOrDraining the node ids in the {@code added} and {@code drain} lines of the
 *     provisioner's state file
 * @param removed the node ids in the {@code removed} lines of the provisioner's state file
 * @param factors for each declared topic, the highest replication factor that the topic may still
 *     have
 * @param internalFactors the replication factors of Kafka's internal topics, by config property
 * @param raisesInternalTopics whether the provisioner already adds replicas to the internal topics
 */
public record CommittedPlacement(
    Map<String, Integer> brokers,
    Set<Integer> addedOrDraining,
    Set<Integer> removed,
    Map<String, Integer> factors,
    Map<String, Integer> internalFactors,
    boolean raisesInternalTopics) {
  /** The empty placement, for a cluster that has no committed bundle. */
  public static final CommittedPlacement NONE =
      new CommittedPlacement(Map.of(), Set.of(), Set.of(), Map.of(), Map.of(), false);
}
