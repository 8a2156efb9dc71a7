package io.github.kafkak3s.node.format;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.node.format.RejoinCheck.Outcome;
import java.util.List;
import org.apache.kafka.common.message.DescribeQuorumResponseData.PartitionData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.junit.jupiter.api.Test;

/**
 * Tests when a voter may rejoin the quorum with an empty disk. In each test, voter 0 has lost its
 * disk and voter 1 is the leader.
 */
class RejoinCheckTest {
  private static final PartitionData INITIAL_QUORUM_STATE =
      quorumWithEndOffsets(90, 100, 100, 100, 100);

  @Test
  void isSafeOnceEveryOtherVoterHasFetchedNewRecord() {
    assertEquals(
        Outcome.SAFE,
        RejoinCheck.evaluate(0, INITIAL_QUORUM_STATE, quorumWithEndOffsets(90, 102, 101, 102, 101))
            .outcome());
  }

  @Test
  void missingLeaderIsLoggedInTheWordingThatStatusRecognizes() {
    assertEquals(
        "the others have a leader (timed out)",
        RejoinCheck.noLeader("timed out").pendingCondition());
  }

  @Test
  void waitsUntilLeaderAppendsRecord() {
    assertEquals(
        Outcome.NO_NEW_RECORD,
        RejoinCheck.evaluate(0, INITIAL_QUORUM_STATE, INITIAL_QUORUM_STATE).outcome());
  }

  @Test
  void waitsForLaggingVoterEvenIfMajorityHasCaughtUp() {
    RejoinCheck check =
        RejoinCheck.evaluate(0, INITIAL_QUORUM_STATE, quorumWithEndOffsets(90, 101, 101, 101, 100));
    assertEquals(Outcome.VOTERS_BEHIND, check.outcome());
    assertEquals("each other voter has all metadata (not yet node 4)", check.pendingCondition());
  }

  @Test
  void waitsWhileOldProcessWithSameIdStillFetches() {
    assertEquals(
        Outcome.OLD_PROCESS_RUNNING,
        RejoinCheck.evaluate(0, INITIAL_QUORUM_STATE, quorumWithEndOffsets(101, 101, 101, 101, 101))
            .outcome());
  }

  @Test
  void waitsIfLeaderIsMissingFromVoters() {
    PartitionData first = quorumWithEndOffsets(90, 100, 100).setLeaderId(7);
    assertEquals(
        Outcome.VOTERS_BEHIND,
        RejoinCheck.evaluate(0, first, quorumWithEndOffsets(90, 101, 101)).outcome());
  }

  @Test
  void waitsIfNoControllerIsReachable() {
    assertEquals(
        Outcome.NO_LEADER, new RunningQuorum(null).checkRejoinSafety(List.of()).outcome());
  }

  private static PartitionData quorumWithEndOffsets(long... endOffsets) {
    PartitionData quorum = new PartitionData().setLeaderId(1);
    for (int id = 0; id < endOffsets.length; id++) {
      quorum
          .currentVoters()
          .add(new ReplicaState().setReplicaId(id).setLogEndOffset(endOffsets[id]));
    }
    return quorum;
  }
}
