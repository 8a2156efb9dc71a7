package io.github.kafkak3s.node.evidence;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.metadata.PartitionChangeRecord;

/** The last changes of one partition, as offsets of the metadata log. */
final class PartitionHistory {
  private static final int NO_LEADER = -1;

  /** The recovery state after an unclean election. */
  private static final byte RECOVERING = 1;

  /** The brokers that have a replica. The set is empty if they are unknown. */
  private Set<Integer> replicas = Set.of();

  private long replicasSince;
  private long recoveredAt;
  private boolean isOffline;

  /** The brokers that have been in sync since the last unclean election, if one is known. */
  private final Set<Integer> inSyncSinceUncleanElection = new HashSet<>();

  /** Creates the history of a partition about which nothing is known before an offset. */
  PartitionHistory(long start) {
    this.replicasSince = start;
    this.recoveredAt = start;
  }

  long replicasSince() {
    return replicasSince;
  }

  long recoveredAt() {
    return recoveredAt;
  }

  /** Returns whether a replica may still have records that an unclean election has given up. */
  boolean isOutdated(int broker) {
    return !inSyncSinceUncleanElection.isEmpty() && !inSyncSinceUncleanElection.contains(broker);
  }

  /** Sets unknown replicas, so that a later change of their order is not taken for a move. */
  void learnReplicas(List<Integer> current) {
    if (replicas.isEmpty()) {
      replicas = Set.copyOf(current);
    }
  }

  void apply(long offset, PartitionChangeRecord change) {
    if (change.replicas() != null && !replicas.equals(Set.copyOf(change.replicas()))) {
      replicas = Set.copyOf(change.replicas());
      replicasSince = offset;
    }
    if (change.leader() >= 0 && change.leaderRecoveryState() == RECOVERING) {
      inSyncSinceUncleanElection.clear();
      inSyncSinceUncleanElection.add(change.leader());
    }
    if (change.isr() != null && !inSyncSinceUncleanElection.isEmpty()) {
      inSyncSinceUncleanElection.addAll(change.isr());
    }
    if (change.leader() == NO_LEADER) {
      isOffline = true;
    } else if (change.leader() >= 0 && (isOffline || change.leaderRecoveryState() == RECOVERING)) {
      isOffline = false;
      recoveredAt = offset;
    }
  }
}
