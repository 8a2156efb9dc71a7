package io.github.kafkak3s.node.format;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.DescribeQuorumResponseData.PartitionData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;

/**
 * The result of checking whether a voter may rejoin a running quorum with an empty disk.
 * {@link RunningQuorum} explains when rejoining is safe.
 */
public final class RejoinCheck {
  /** The possible results. Only {@link #SAFE} allows formatting. */
  public enum Outcome {
    SAFE,
    NO_LEADER,
    NO_NEW_RECORD,
    OLD_PROCESS_RUNNING,
    VOTERS_BEHIND
  }

  private final Outcome outcome;
  private final String awaited;

  private RejoinCheck(Outcome outcome, String awaited) {
    this.outcome = outcome;
    this.awaited = awaited;
  }

  static RejoinCheck noLeader(String error) {
    return new RejoinCheck(Outcome.NO_LEADER, "the others have a leader (" + error + ")");
  }

  /**
   * Compares two descriptions of the quorum from the same leader epoch.
   *
   * @param nodeId the id of the controller with the empty disk
   */
  static RejoinCheck evaluate(int nodeId, PartitionData first, PartitionData latest) {
    long firstEnd = leaderEndOffset(first);
    if (leaderEndOffset(latest) == firstEnd) {
      return new RejoinCheck(
          Outcome.NO_NEW_RECORD,
          "the leader appends a record, after metadata.max.idle.interval.ms or for a new topic");
    }
    List<String> behind = new ArrayList<>();
    for (ReplicaState voter : latest.currentVoters()) {
      boolean hasFetched = voter.logEndOffset() > firstEnd;
      if (voter.replicaId() == nodeId && hasFetched) {
        return new RejoinCheck(
            Outcome.OLD_PROCESS_RUNNING,
            "the process that still runs as node " + nodeId + " has ended");
      }
      if (voter.replicaId() != nodeId && !hasFetched) {
        behind.add(String.valueOf(voter.replicaId()));
      }
    }
    return behind.isEmpty()
        ? new RejoinCheck(Outcome.SAFE, "")
        : new RejoinCheck(
            Outcome.VOTERS_BEHIND,
            "each other voter has all metadata (not yet node " + String.join(", ", behind) + ")");
  }

  private static long leaderEndOffset(PartitionData quorum) {
    return quorum.currentVoters().stream()
        .filter(voter -> voter.replicaId() == quorum.leaderId())
        .mapToLong(ReplicaState::logEndOffset)
        .findFirst()
        .orElse(Long.MAX_VALUE);
  }

  public Outcome outcome() {
    return outcome;
  }

  /**
   * Returns the condition that the controller is still waiting for, as a phrase that completes the
   * log message "waits until …".
   */
  public String pendingCondition() {
    return awaited;
  }
}
