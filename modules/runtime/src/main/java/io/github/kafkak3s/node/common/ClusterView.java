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
  private volatile boolean hasOfflinePartitions;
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

  /** Returns whether a partition of this broker has no leader. */
  public boolean hasOfflinePartitions() {
    return hasOfflinePartitions;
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

  public void setBrokers(Map<Integer, String> addresses, boolean hasOfflinePartitions) {
    this.brokers = Map.copyOf(addresses);
    this.hasOfflinePartitions = hasOfflinePartitions;
  }

  /** Returns whether this Kafka node had caught up with the metadata log at its last check. */
  public boolean isCaughtUp() {
    return isCaughtUp;
  }

  public void setControllers(List<String> addresses, boolean isCaughtUp) {
    this.isCaughtUp = isCaughtUp;
    this.controllers = List.copyOf(addresses);
  }
}
