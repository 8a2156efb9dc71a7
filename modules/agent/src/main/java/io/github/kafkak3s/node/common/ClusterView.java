package io.github.kafkak3s.node.common;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The facts about the cluster that the readiness checks have last read from Kafka. The other tasks
 * of the agent use them instead of sending their own requests. Thread-safe.
 */
public final class ClusterView {
  private volatile boolean isCaughtUp;
  private volatile List<PartitionState> partitions = List.of();
  private volatile Map<Integer, Boolean> isCaughtUpByVoter = Map.of();
  private volatile Map<Integer, String> brokers = Map.of();
  private volatile List<String> controllers = List.of();
  private volatile Optional<String> partitionUnderRepair = Optional.empty();

  /** Returns whether the broker in this JVM has started. */
  public boolean isBrokerRunning() {
    return !brokers.isEmpty();
  }

  /** Returns the partition whose replica this broker is replacing, which makes it unready. */
  public Optional<String> partitionUnderRepair() {
    return partitionUnderRepair;
  }

  public void setPartitionUnderRepair(Optional<String> partition) {
    this.partitionUnderRepair = partition;
  }

  /** Returns all partitions of the cluster, or none until this broker has started. */
  public List<PartitionState> partitions() {
    return partitions;
  }

  /** Returns whether a partition of a broker has no leader. */
  public boolean hasOfflinePartitions(int broker) {
    return partitions.stream()
        .anyMatch(each -> each.isOffline() && each.replicas().contains(broker));
  }

  /** Returns the state of each voter, by node id, as the active controller has last reported it. */
  public Map<Integer, Boolean> isCaughtUpByVoter() {
    return isCaughtUpByVoter;
  }

  /**
   * Returns the inter-broker addresses of the unfenced brokers, by node id. The map is empty on a
   * dedicated controller, and until this broker has started.
   */
  public Map<Integer, String> brokers() {
    return brokers;
  }

  /**
   * Returns the addresses of the controllers, including those that have joined the quorum later.
   */
  public List<String> controllers() {
    return controllers;
  }

  public void setBrokers(Map<Integer, String> addresses, List<PartitionState> partitions) {
    this.partitions = partitions;
    this.brokers = Map.copyOf(addresses);
  }

  /** Returns whether this Kafka node had caught up with the metadata log at its last check. */
  public boolean isCaughtUp() {
    return isCaughtUp;
  }

  public void setControllers(
      List<String> addresses, Map<Integer, Boolean> isCaughtUpByVoter, boolean isCaughtUp) {
    this.isCaughtUpByVoter = isCaughtUpByVoter;
    this.isCaughtUp = isCaughtUp;
    this.controllers = List.copyOf(addresses);
  }
}
