package io.github.kafkak3s.node.common;

import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;

/** The controller's view of a partition: its leader, and the replicas that it would elect. */
public final class Leadership {
  private final TopicIdPartition id;
  private final List<Integer> replicas;
  private final int leader;
  private final List<Integer> inSync;
  private final List<Integer> eligible;
  private final List<Integer> lastKnown;

  /**
   * Describes a partition.
   *
   * @param leader negative if the partition is offline
   * @param eligible the eligible leader replicas
   * @param lastKnown the last known leader, which Kafka elects if both other lists are empty
   */
  public Leadership(
      TopicIdPartition id,
      List<Integer> replicas,
      int leader,
      List<Integer> inSync,
      List<Integer> eligible,
      List<Integer> lastKnown) {
    this.id = id;
    this.replicas = List.copyOf(replicas);
    this.leader = leader;
    this.inSync = List.copyOf(inSync);
    this.eligible = List.copyOf(eligible);
    this.lastKnown = List.copyOf(lastKnown);
  }

  public TopicIdPartition id() {
    return id;
  }

  public List<Integer> replicas() {
    return replicas;
  }

  public Optional<Integer> leader() {
    return Optional.of(leader).filter(broker -> broker >= 0);
  }

  /**
   * Returns whether Kafka can elect a replica before it has caught up with a leader. While its
   * broker is fenced, a replica can lose that status but cannot gain it.
   */
  public boolean trusts(int broker) {
    return inSync.contains(broker) || eligible.contains(broker) || lastKnown.contains(broker);
  }

  /** Returns whether Kafka would elect a replica without waiting for another broker. */
  public boolean electsOnStart(int broker) {
    return inSync.contains(broker)
        || eligible.contains(broker)
        || (lastKnown.contains(broker) && inSync.isEmpty() && eligible.isEmpty());
  }
}
