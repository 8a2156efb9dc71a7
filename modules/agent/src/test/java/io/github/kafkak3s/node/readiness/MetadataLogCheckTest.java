package io.github.kafkak3s.node.readiness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.apache.kafka.common.message.DescribeQuorumResponseData.PartitionData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetadataLogCheckTest {
  private static final PartitionData QUORUM = new PartitionData()
      .setLeaderId(0)
      .setCurrentVoters(List.of(
          replica(0, 50_000),
          replica(1, 40_000),
          replica(2, 39_999),
          replica(3, -1),
          replica(4, 1)))
      .setObservers(List.of(replica(4, 49_500), replica(5, 49_500), replica(6, 1)));

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the leader,                          0, true",
    "a voter at the limit,                1, true",
    "a voter beyond the limit,            2, false",
    "a voter that has never caught up,    3, false",
    "a voter with a new disk,             4, true",
    "a current observer,                  5, true",
    "a lagging observer,                  6, false",
    "a node that the leader has not seen, 7, false",
  })
  void comparesWithLeadersClock(String description, int nodeId, boolean isCaughtUp) {
    assertEquals(isCaughtUp, MetadataLogCheck.isCaughtUp(nodeId, QUORUM), description);
  }

  private static ReplicaState replica(int id, long lastCaughtUp) {
    return new ReplicaState().setReplicaId(id).setLastCaughtUpTimestamp(lastCaughtUp);
  }
}
