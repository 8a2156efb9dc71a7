package io.github.kafkak3s.node.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.node.election.ReplicationModel.Entry;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CandidatesTest {
  private static final List<Integer> REPLICAS = List.of(0, 1, 2);
  private static final Set<Integer> NONE = Set.of();
  private static final int SEQUENCES = 20_000;

  /** Returns a log whose records have the given epochs. */
  private static ReplicaLog log(int broker, int highWatermark, int... epochs) {
    int last = epochs.length == 0 ? ReplicaLog.NO_EPOCH : epochs[epochs.length - 1];
    return new ReplicaLog(
        broker, epochs.length, highWatermark, last, offset -> epochs[(int) offset]);
  }

  private static Candidates candidates(ReplicaLog... logs) {
    return new Candidates(REPLICAS, List.of(logs));
  }

  @Test
  void ranksByEpochThenOffsetAndPutsAbsentReplicasLast() {
    assertEquals(
        List.of(2, 1, 0), candidates(log(1, 0, 1, 1, 1), log(2, 0, 1, 2)).ranking());
    assertEquals(List.of(1, 0, 2), candidates(log(0, 0, 1), log(1, 0, 1, 1)).ranking());
  }

  @Test
  void absentReplicaNeedsSyncedReplicasOrAnEmptyDisk() throws Exception {
    Candidates two = candidates(log(0, 1, 1), log(1, 1, 1, 1));

    assertTrue(two.isBestSafe(Set.of(2), NONE, 2), "the absent disk is empty");
    assertTrue(two.isBestSafe(NONE, Set.of(0, 1), 2), "both survivors sync");
    assertFalse(two.isBestSafe(NONE, Set.of(1), 2), "one survivor may have lost records");
    assertFalse(two.isBestSafe(NONE, Set.of(0, 1), 1), "the absent replica acknowledged alone");
    assertFalse(candidates(log(0, 1, 1)).isBestSafe(Set.of(1), Set.of(0), 2));
  }

  /** Broker 0's second record may have been committed in epoch 3, after broker 1 had left. */
  @Test
  void higherEpochIsNotEnoughIfLogsDivergeAboveHighWatermark() throws Exception {
    assertFalse(candidates(log(0, 1, 1, 1), log(1, 1, 1, 2)).isBestSafe(Set.of(2), NONE, 2));
    assertTrue(candidates(log(0, 1, 1, 1), log(1, 2, 1, 2)).isBestSafe(Set.of(2), NONE, 2));
    assertTrue(candidates(log(0, 0, 1), log(1, 0, 1, 2)).isBestSafe(Set.of(2), NONE, 2));
  }

  @Test
  void expiredLogDoesNotLoseItsOffsetsToShorterLog() throws Exception {
    ReplicaLog expired =
        new ReplicaLog(0, 3, 3, ReplicaLog.NO_EPOCH, offset -> ReplicaLog.NO_EPOCH);

    assertFalse(candidates(expired, log(1, 0, 1, 1)).isBestSafe(Set.of(2), NONE, 2));
    assertTrue(candidates(expired, log(1, 0, 1, 1, 1)).isBestSafe(Set.of(2), NONE, 2));
  }

  @ParameterizedTest
  @CsvSource({"2, 1", "2, 2", "3, 1", "3, 2", "3, 3", "4, 2", "5, 3"})
  void safeElectionKeepsEveryAcknowledgedRecordThatAnyDiskHas(int factor, int minIsr)
      throws Exception {
    int elections = 0;
    for (int seed = 0; seed < SEQUENCES; seed++) {
      Random random = new Random(seed);
      ReplicationModel model = new ReplicationModel(factor, minIsr, random);
      for (int steps = random.nextInt(60); steps > 0; steps--) {
        model.step();
      }
      elections += cutPowerAndCheckElection(model, random, "seed " + seed) ? 1 : 0;
    }
    assertTrue(elections > SEQUENCES / 4, "only " + elections + " partitions came back");
  }

  /** Returns whether the rule allowed an election. */
  private static boolean cutPowerAndCheckElection(
      ReplicationModel model, Random random, String sequence) throws Exception {
    Set<Integer> empty = new HashSet<>();
    Set<Integer> reliable = new HashSet<>();
    Set<Entry> onDisks = new HashSet<>();
    List<ReplicaLog> running = new ArrayList<>();
    for (int broker : model.replicas) {
      boolean syncs = random.nextInt(5) > 0;
      if (!syncs) {
        model.loseUnsyncedTail(broker);
      }
      int fate = random.nextInt(6);
      if (fate == 0) {
        empty.add(broker);
        continue;
      }
      onDisks.addAll(model.log(broker));
      if (fate > 1) {
        running.add(model.readAfterCrash(broker));
        if (syncs && !model.catchingUp.contains(broker)) {
          reliable.add(broker);
        }
      }
    }
    Candidates candidates = new Candidates(model.replicas, running);
    if (!candidates.isBestSafe(empty, reliable, model.minIsr)) {
      return false;
    }
    onDisks.retainAll(model.acknowledged);
    model.log(candidates.best()).forEach(onDisks::remove);
    assertEquals(Set.of(), onDisks, sequence + ": " + candidates);
    return true;
  }
}
