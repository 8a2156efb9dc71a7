package io.github.kafkak3s.operations.status.model;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The state of a partition. All lists hold broker ids.
 *
 * @param leader the leader, or -1
 * @param replicas the brokers with a replica; during a reassignment, both the old and the new ones
 * @param eligible the eligible leader replicas (ELR), which may become leader although they left
 *     the ISR
 * @param adding the replicas that a running reassignment adds
 * @param removing the replicas that a running reassignment removes
 * @param minIsr {@code min.insync.replicas}, which Kafka caps at the number of replicas
 */
public record Partition(
    String topic,
    String name,
    int leader,
    List<Integer> replicas,
    List<Integer> inSync,
    List<Integer> eligible,
    List<Integer> adding,
    List<Integer> removing,
    int minIsr) {

  /**
   * Returns the replicas that have fallen behind, excluding new replicas that a running
   * reassignment is adding.
   */
  public List<Integer> outOfSyncReplicas() {
    return replicas.stream()
        .filter(id -> !inSync.contains(id) && !adding.contains(id))
        .toList();
  }

  /**
   * Returns the brokers that can become leader. At least one must come back if the partition is
   * offline.
   */
  public List<Integer> leaderCandidates() {
    return !inSync.isEmpty() ? inSync : !eligible.isEmpty() ? eligible : outOfSyncReplicas();
  }

  public boolean hasLeader() {
    return leader >= 0;
  }

  public boolean isReadOnly() {
    return hasLeader() && inSync.size() < Math.min(minIsr, replicas.size());
  }

  public boolean isMoving() {
    return !adding.isEmpty() || !removing.isEmpty();
  }

  /** Returns the replication factor before any running reassignment. */
  public int replicationFactor() {
    return replicas.size() - adding.size();
  }

  /**
   * Returns whether a rack has two replicas more than another rack that has a free broker.
   *
   * @param racks the rack of each broker that may hold replicas
   */
  public boolean isSpreadUnevenly(Map<Integer, String> racks) {
    List<Integer> target = targetReplicas();
    List<String> used = target.stream().map(racks::get).filter(Objects::nonNull).toList();
    int most =
        used.stream().mapToInt(rack -> Collections.frequency(used, rack)).max().orElse(0);
    return racks.entrySet().stream()
        .anyMatch(broker -> !target.contains(broker.getKey())
            && Collections.frequency(used, broker.getValue()) + 1 < most);
  }

  /** Returns the replicas after any running reassignment. */
  public List<Integer> targetReplicas() {
    return replicas.stream().filter(id -> !removing.contains(id)).toList();
  }

  public static List<String> names(Collection<Partition> partitions) {
    return partitions.stream().map(Partition::name).toList();
  }
}
