package io.github.kafkak3s.compiler.cluster;

import java.util.Map;
import java.util.Set;

/**
 * The brokers and replication factors in a committed bundle. {@link ReplicaMoves} compares them
 * with kafka.yaml to determine what has changed.
 *
 * @param brokers the node id of each broker pod, including pods of pools that were removed from
 *     kafka.yaml
 * @param addedOrDrainingNodeIds the node ids in the {@code added} and {@code drain} lines of the
 *     provisioner's state file
 * @param removedNodeIds the node ids in the {@code removedNodeIds} lines of the provisioner's state
 *     file
 * @param racks the rack of each broker that has one and is not draining, by node id
 * @param spreadsOverRacks whether the provisioner already spreads replicas over the racks
 * @param internalReplicationFactors the replication factors and minimum ISRs of Kafka's internal
 *     topics, by config property
 * @param raisesInternalTopicReplication whether the provisioner already adds replicas to the
 *     internal topics
 */
public record CommittedPlacement(
    Map<String, Integer> brokers,
    Set<Integer> addedOrDrainingNodeIds,
    Set<Integer> removedNodeIds,
    Map<Integer, String> racks,
    boolean spreadsOverRacks,
    Map<String, Integer> internalReplicationFactors,
    boolean raisesInternalTopicReplication) {
  /** The empty placement, for a cluster that has no committed bundle. */
  public static final CommittedPlacement NONE =
      new CommittedPlacement(Map.of(), Set.of(), Set.of(), Map.of(), false, Map.of(), false);
}
