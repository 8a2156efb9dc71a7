package io.github.kafkak3s.node.space;

import io.github.kafkak3s.node.common.ClusterView;
import io.github.kafkak3s.node.common.PartitionState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Decides whether writes must stop. A broker with a full disk is given up like a failed node, but
 * only if all of its partitions and the controller quorum can spare it.
 */
final class WriteRule {
  private static final int MIN_REMAINING_REPLICAS = 2;

  private final Map<Integer, Fullness> disks;
  private final ClusterView view;

  /** Takes the readings by broker id. A running broker without a reading counts as having room. */
  WriteRule(Map<Integer, Fullness> disks, ClusterView view) {
    this.disks = disks;
    this.view = view;
  }

  boolean stopsWrites() {
    return disks.keySet().stream().anyMatch(id -> diskOf(id).isFull() && needsProtection(id));
  }

  private boolean needsProtection(int broker) {
    if (!view.isBrokerRunning()) {
      // The partitions are not known yet.
      return true;
    }
    if (diskOf(broker) == Fullness.EXHAUSTED && !view.brokers().containsKey(broker)) {
      // The broker has already failed. Its agent still responds during each attempt to start.
      return false;
    }
    boolean isQuorumSafe = quorumCanSpare(broker);
    return view.partitions().stream()
        .filter(partition -> partition.replicas().contains(broker))
        .anyMatch(partition -> !isQuorumSafe || !canSpare(partition, broker));
  }

  /** Replicas fill together, so a replica on a nearly full disk would soon be lost as well. */
  private boolean canSpare(PartitionState partition, int broker) {
    List<Integer> others = new ArrayList<>(partition.replicas());
    others.removeIf(id -> id == broker);
    return partition.onlineReplicas().containsAll(others)
        && others.stream().allMatch(id -> diskOf(id) == Fullness.NORMAL)
        && others.stream().filter(partition::isInSync).count() >= MIN_REMAINING_REPLICAS;
  }

  private boolean quorumCanSpare(int broker) {
    Map<Integer, Boolean> voters = view.isCaughtUpByVoter();
    long remaining = voters.keySet().stream()
        .filter(id -> voters.get(id) && !diskOf(id).isFull())
        .count();
    return !voters.containsKey(broker) || remaining > voters.size() / 2;
  }

  private Fullness diskOf(int broker) {
    return disks.getOrDefault(broker, Fullness.NORMAL);
  }
}
