package io.github.kafkak3s.node.election;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The replicas outside the ISR that Kafka's controller may elect (KIP-966). This is the default for
 * new clusters since Kafka 4.1. The rules are those of Kafka's {@code PartitionChangeBuilder}.
 */
final class EligibleReplicas {
  private final Set<Integer> members = new TreeSet<>();
  private List<Integer> lastKnownLeader = List.of();

  List<Integer> members() {
    return List.copyOf(members);
  }

  /** Returns the last leader of an offline partition, or an empty list. */
  List<Integer> lastKnownLeader() {
    return lastKnownLeader;
  }

  /** Returns the replicas that can lead if the ISR is empty. */
  List<Integer> candidates() {
    return members.isEmpty() ? lastKnownLeader : members();
  }

  /** Nothing is committed below the minimum ISR, so a replica that leaves then stays complete. */
  void onIsrChange(Set<Integer> inSync, List<Integer> removed, int minIsr) {
    members.addAll(removed);
    members.removeAll(inSync);
    if (inSync.size() >= minIsr) {
      members.clear();
    }
  }

  void onLeaderChange(int previous, boolean isOffline) {
    lastKnownLeader = isOffline ? List.of(previous) : List.of();
  }

  void remove(int broker) {
    members.remove(broker);
  }

  void clear() {
    members.clear();
    lastKnownLeader = List.of();
  }
}
