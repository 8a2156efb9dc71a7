package io.github.kafkak3s.node.election;

import static io.github.kafkak3s.node.evidence.RecordedMetadata.PARTITION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.node.common.Leadership;
import io.github.kafkak3s.node.election.PeerLogs.Phase;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** In each case, broker 0 starts with 100 records of epoch 1. */
class StartRuleTest {
  private static final List<Integer> REPLICAS = List.of(0, 1, 2);
  private static final Path DISK = Path.of("data");

  private final Map<Integer, PeerLogs> peers = new HashMap<>();
  private Leadership leadership =
      new Leadership(PARTITION, REPLICAS, -1, List.of(0), List.of(), List.of());
  private long checkpoint = 100;
  private Set<Integer> outdated = Set.of();
  private boolean syncs = true;
  private boolean allowsUncleanElections;
  private boolean mayElect = true;

  private void setPeer(int broker, Phase phase, long highWatermark, long end, int epoch) {
    ReplicaLog log = ReplicaLog.summary(broker, highWatermark, end, epoch);
    peers.put(
        broker, new PeerLogs(phase, phase == Phase.LOADED, Map.of(PeerLogs.keyOf(PARTITION), log)));
  }

  private StartDecision decideAfter(int seconds) {
    StartingReplica replica = new StartingReplica(
        new StartingReplica.OnDisk(
            DISK.resolve("orders-0"), ReplicaLog.summary(0, 100, 100, 1), checkpoint, false),
        leadership,
        outdated,
        syncs,
        allowsUncleanElections);
    return new StartRule(Duration.ofSeconds(30))
        .decide(List.of(replica), peers, Duration.ofSeconds(seconds), partition -> mayElect);
  }

  @Test
  void startsAtOnceIfNoReplicaHasMore() {
    setPeer(1, Phase.LOADED, 100, 100, 1);
    setPeer(2, Phase.LOADED, 90, 90, 1);

    assertTrue(decideAfter(0).allowsStart());
  }

  @Test
  void waitsOnlyBrieflyForLoadingBrokers() {
    setPeer(1, Phase.LOADING, 100, 100, 1);
    setPeer(2, Phase.LOADING, 90, 90, 1);

    assertFalse(decideAfter(29).allowsStart());
    assertTrue(decideAfter(30).allowsStart());
  }

  @Test
  void takesCheckpointOfLoadingBrokerAsProofOfOldDisk() {
    setPeer(1, Phase.LOADED, 90, 90, 1);
    setPeer(2, Phase.LOADING, 101, 101, 1);

    assertFalse(decideAfter(3_600).allowsStart());
    assertEquals(Set.of(DISK), decideAfter(0).oldDisks());
  }

  @Test
  void doesNotBlameWholeDiskForUnsyncedRecords() {
    syncs = false;
    setPeer(1, Phase.LOADED, 101, 101, 1);

    assertEquals(List.of(PARTITION.topicPartition()), decideAfter(3_600).heldWithLoss());
    assertEquals(Set.of(), decideAfter(0).oldDisks());
  }

  @Test
  void triesToHandOverToLongerLogForLessThanAMinute() {
    setPeer(1, Phase.LOADED, 100, 105, 1);
    setPeer(2, Phase.LOADED, 100, 100, 1);

    assertEquals(Set.of(PARTITION.topicPartition()), decideAfter(0).elections().keySet());
    assertTrue(decideAfter(50).allowsStart());
    mayElect = false;
    assertTrue(decideAfter(0).allowsStart());
  }

  @Test
  void ignoresLogsFromBeforeUncleanElection() {
    setPeer(1, Phase.LOADED, 200, 200, 0);
    setPeer(2, Phase.LOADED, 200, 200, 1);
    outdated = Set.of(2);

    assertTrue(decideAfter(0).allowsStart());
    assertEquals(List.of(), decideAfter(0).lost());
  }

  /** An eligible replica stays eligible until it runs, so the leader cannot end the wait. */
  @Test
  void shortenedEligibleReplicaWaitsOnlyForCommittedRecordsOfRunningLeader() {
    leadership = new Leadership(PARTITION, REPLICAS, 1, List.of(1), List.of(0), List.of());
    checkpoint = 101;
    setPeer(1, Phase.LOADED, 101, 500, 1);
    assertFalse(decideAfter(3_600).allowsStart());

    setPeer(1, Phase.LOADED, 100, 500, 1);
    assertTrue(decideAfter(0).allowsStart());

    peers.put(1, new PeerLogs(Phase.ABSENT, true, Map.of()));
    assertTrue(decideAfter(0).allowsStart());
  }

  @Test
  void shortenedReplicaWaitsOnlyIfKafkaCouldElectIt() {
    leadership = new Leadership(PARTITION, REPLICAS, -1, List.of(2), List.of(), List.of());
    checkpoint = 101;
    assertTrue(decideAfter(0).allowsStart());

    allowsUncleanElections = true;
    assertFalse(decideAfter(3_600).allowsStart());
  }
}
