package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.core.diagnostics.Digits;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The changes to brokers and replication factors that require the provisioner to move replicas. A
 * move may still be running several commits later, so each change is carried over into later
 * bundles until another change reverses it.
 *
 * @param addedNodeIds the node ids of brokers that joined the running cluster or are no longer
 *     drained
 * @param drainingNodeIds the node ids of the pods listed under {@code drain}
 * @param removedNodeIds the node ids of brokers that were removed from the cluster
 * @param formerReplicationFactors the topics whose replication factor was lowered, each with its
 *     former factor
 * @param raisesInternalTopicReplication whether the replication factor or the minimum ISR of an
 *     internal topic was raised
 * @param racks the rack of each broker by node id, if existing replicas must be spread over the
 *     racks
 */
public record ReplicaMoves(
    SortedSet<Integer> addedNodeIds,
    SortedSet<Integer> drainingNodeIds,
    SortedSet<Integer> removedNodeIds,
    SortedMap<String, Integer> formerReplicationFactors,
    boolean raisesInternalTopicReplication,
    SortedMap<Integer, String> racks) {
  /**
   * Determines the replica moves by comparing a cluster with its previously committed manifests.
   */
  public static ReplicaMoves of(Cluster cluster) {
    // If a pool name collides with the provisioner's object names, no provisioner can be generated,
    // so the committed broker placement is ignored.
    CommittedPlacement committed =
        cluster.pools().stream().anyMatch(pool -> NameChecks.collidesWithProvisioner(pool.name()))
            ? CommittedPlacement.NONE
            : cluster.previous().placement();
    List<String> drain = Located.withoutLocations(cluster.spec().value(KafkaSpec.DRAIN));
    SortedSet<Integer> added = new TreeSet<>();
    SortedSet<Integer> draining = new TreeSet<>();
    SortedSet<Integer> removed = new TreeSet<>(committed.removedNodeIds());
    removed.addAll(committed.brokers().values());
    for (ClusterNode broker : cluster.brokers()) {
      boolean isNew =
          !committed.brokers().isEmpty() && !committed.brokers().containsKey(broker.podName());
      if (drain.contains(broker.podName())) {
        draining.add(broker.id());
      } else if (isNew || committed.addedOrDrainingNodeIds().contains(broker.id())) {
        added.add(broker.id());
      }
      removed.remove(broker.id());
    }
    SortedMap<String, Integer> shrinking = new TreeMap<>();
    for (Topic topic : cluster.topics()) {
      int former = cluster.previous().topics().highestReplicationFactorOf(topic);
      if (topic.replicationFactor().orElse(former) < former) {
        shrinking.put(topic.name(), former);
      }
    }
    Map<String, String> options = cluster.brokers().get(0).options();
    boolean raisesInternalTopics = committed.raisesInternalTopicReplication()
        || committed.internalReplicationFactors().entrySet().stream()
            .anyMatch(was ->
                Digits.parseOrMinusOne(options.getOrDefault(was.getKey(), "").strip(), 9)
                    > was.getValue());
    return new ReplicaMoves(
        added,
        draining,
        removed,
        shrinking,
        raisesInternalTopics,
        new ZoneChange(cluster, committed, draining).racksToSpreadOver());
  }

  /**
   * Returns whether replica moves require a provisioner, even if the cluster declares no topics.
   */
  boolean needProvisioner() {
    return !addedNodeIds.isEmpty()
        || !drainingNodeIds.isEmpty()
        || !removedNodeIds.isEmpty()
        || raisesInternalTopicReplication
        || !racks.isEmpty();
  }
}
