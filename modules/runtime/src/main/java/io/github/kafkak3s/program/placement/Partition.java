package io.github.kafkak3s.program.placement;

import java.util.List;
import org.apache.kafka.common.TopicPartition;

/** The replicas of one partition, as reported by a broker. Instances are immutable. */
public final class Partition {
  private final TopicPartition id;
  private final List<Integer> replicas;
  private final List<Integer> inSync;
  private final boolean hasLeader;

  Partition(TopicPartition id, List<Integer> replicas, List<Integer> inSync, boolean hasLeader) {
    this.id = id;
    this.replicas = List.copyOf(replicas);
    this.inSync = List.copyOf(inSync);
    this.hasLeader = hasLeader;
  }

  public TopicPartition id() {
    return id;
  }

  /**
   * Returns the broker ids, the preferred leader first. Replicas that a running reassignment is
   * still adding are not included.
   */
  public List<Integer> replicas() {
    return replicas;
  }

  List<Integer> inSyncReplicas() {
    return inSync;
  }

  boolean isInSync(int broker) {
    return inSync.contains(broker);
  }

  public boolean hasLeader() {
    return hasLeader;
  }
}
