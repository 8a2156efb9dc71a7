package io.github.kafkak3s.node.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.node.election.ModelElector.Elector;
import io.github.kafkak3s.node.election.ModelElector.Rule;
import io.github.kafkak3s.node.election.RandomRun.Fault;
import io.github.kafkak3s.node.election.RandomRun.Guard;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks that no automatic election removes an acknowledged record from the last disk that has it.
 * For a longer search, set {@code -Dkafka-k3s.model.runs}.
 */
@Tag("slow")
@Tag("long")
class ElectionModelTest {
  private static final int RUNS = Integer.getInteger("kafka-k3s.model.runs", 2_000);

  /** The rule of defaults version 11, which takes the present state as proof of the past. */
  private static boolean earlierRule(
      ReplicationModel model, Candidates candidates, List<ReplicaLog> published)
      throws IOException {
    List<ModelBroker> running = model.runningReplicas();
    long reliable = running.stream()
        .filter(each -> model.syncs(each) && !each.isKnownToCatchUp)
        .filter(each -> !model.adding.contains(each.id))
        .count();
    int minIsr = running.stream().mapToInt(model::minIsr).min().orElseThrow();
    boolean areAllDisksCompared = model.replicas.stream()
        .allMatch(id -> candidates.brokers().contains(id)
            || published.stream().anyMatch(log -> log.broker() == id));
    for (ReplicaLog other : candidates.others()) {
      if (!candidates.best().supersedes(other, false)) {
        return false;
      }
    }
    return areAllDisksCompared || model.replicas.size() - reliable < minIsr;
  }

  private static Optional<String> findLoss(
      int factor, int minIsr, List<Fault> faults, Rule rule, Guard guard) throws IOException {
    int elections = 0;
    for (int seed = 0; seed < RUNS; seed++) {
      RandomRun run = new RandomRun(factor, minIsr, faults, rule, guard, seed);
      Map<Elector, String> losses = run.findLosses();
      if (!losses.isEmpty()) {
        return Optional.of("seed " + seed + ": " + losses);
      }
      elections += run.elector.electionsWithoutDisk;
    }
    assertTrue(minIsr == 1 || elections > RUNS / 100, "the rule has allowed only " + elections);
    return Optional.empty();
  }

  @ParameterizedTest
  @CsvSource({"2, 1", "2, 2", "3, 1", "3, 2", "3, 3", "4, 2", "5, 3"})
  void losesNothingWithAllFaults(int factor, int minIsr) throws IOException {
    assertEquals(
        Optional.empty(),
        findLoss(
            factor,
            minIsr,
            List.of(Fault.values()),
            ModelElector::productionRule,
            Guard.SHORT_LOGS));
  }

  @ParameterizedTest
  @EnumSource(Fault.class)
  void losesNothingWithOneFault(Fault fault) throws IOException {
    assertEquals(
        Optional.empty(),
        findLoss(3, 2, List.of(fault), ModelElector::productionRule, Guard.SHORT_LOGS));
  }

  /** The new leader reuses the offsets that an absent broker has deleted. */
  @Test
  void losesNothingWhenOffsetsOfDeletedRecordsAreReused() throws IOException {
    List<Fault> faults = List.of(Fault.DELETED_RECORDS, Fault.MANUAL_ELECTION);

    assertEquals(
        Optional.empty(), findLoss(3, 1, faults, ModelElector::productionRule, Guard.SHORT_LOGS));
  }

  @ParameterizedTest
  @EnumSource(names = {"MIN_ISR_CHANGE", "FLUSH_CHANGE", "DELETED_MARKER"})
  void findsLossInEarlierRule(Fault fault) throws IOException {
    assertTrue(findLoss(3, 2, List.of(fault), ElectionModelTest::earlierRule, Guard.NEW_DISKS)
        .isPresent());
  }

  @Test
  void findsNoLossInEarlierRuleWithoutThoseFaults() throws IOException {
    assertEquals(
        Optional.empty(),
        findLoss(3, 2, List.of(), ElectionModelTest::earlierRule, Guard.NEW_DISKS));
  }

  /** In defaults version 12, Kafka elects the faulty disk, and the agent trusts its evidence. */
  @ParameterizedTest
  @EnumSource(names = {"SHORTENED_LOG", "OLD_DISK"})
  void findsLossIfOnlyNewDisksAreGuarded(Fault fault) throws IOException {
    Set<Elector> culprits = EnumSet.noneOf(Elector.class);
    for (int seed = 0; seed < 100_000 && culprits.size() < 2; seed++) {
      culprits.addAll(
          new RandomRun(3, 2, List.of(fault), ModelElector::productionRule, Guard.NEW_DISKS, seed)
              .findLosses()
              .keySet());
    }
    assertEquals(EnumSet.allOf(Elector.class), culprits);
  }
}
