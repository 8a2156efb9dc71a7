package io.github.kafkak3s.node.election;

import static io.github.kafkak3s.node.election.OutageRun.Feature.DAMAGED_SEGMENT;
import static io.github.kafkak3s.node.election.OutageRun.Feature.EARLIER_UNCLEAN_ELECTION;
import static io.github.kafkak3s.node.election.OutageRun.Feature.ELIGIBLE_REPLICAS;
import static io.github.kafkak3s.node.election.OutageRun.Feature.LATE_BROKER;
import static io.github.kafkak3s.node.election.OutageRun.Feature.NEW_DISK;
import static io.github.kafkak3s.node.election.OutageRun.Feature.NO_AUTOMATIC_RECOVERY;
import static io.github.kafkak3s.node.election.OutageRun.Feature.NO_SYNCING;
import static io.github.kafkak3s.node.election.OutageRun.Feature.OLD_DISK;
import static io.github.kafkak3s.node.election.OutageRun.Feature.REVERT;
import static io.github.kafkak3s.node.election.OutageRun.Feature.SLOW_LOADING;
import static io.github.kafkak3s.node.election.OutageRun.Feature.TWO_REPLICAS;
import static io.github.kafkak3s.node.election.OutageRun.Promise.AVAILABILITY;
import static io.github.kafkak3s.node.election.OutageRun.Promise.SAFETY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import io.github.kafkak3s.node.election.OutageRun.Feature;
import io.github.kafkak3s.node.election.OutageRun.Promise;
import java.io.IOException;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the {@link StartRule} against its promises. For a longer search, set
 * {@code -Dkafka-k3s.model.runs}.
 */
class StartModelTest {
  private static final int RUNS = Integer.getInteger("kafka-k3s.model.runs", 2_000);

  private static Map<Promise, String> findViolations(Set<Feature> features, StartGuard guard)
      throws IOException {
    Map<Promise, String> violations = new EnumMap<>(Promise.class);
    for (int seed = 0; seed < RUNS / 10; seed++) {
      String prefix = "seed " + seed + ": ";
      new OutageRun(features, guard, seed)
          .findViolations()
          .forEach((promise, text) -> violations.putIfAbsent(promise, prefix + text));
    }
    return violations;
  }

  @Test
  @Tag("slow")
  @Tag("long")
  void keepsPromisesInEveryCombination() throws IOException {
    Random random = new Random(1);
    int holds = 0;
    for (int seed = 0; seed < RUNS; seed++) {
      Set<Feature> features = EnumSet.allOf(Feature.class);
      features.removeIf(feature -> random.nextBoolean());
      OutageRun run = new OutageRun(features, StartGuard.CURRENT, seed);
      assertEquals(Map.of(), run.findViolations(), "seed " + seed + " with " + features);
      holds += run.hasHeldWithLoss ? 1 : 0;
    }
    assertTrue(holds > RUNS / 10, "only " + holds + " runs have held a broker back");
  }

  /** Kafka's choice matters most while a broker is absent. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void keepsPromisesWithLateBroker(boolean hasEligibleReplicas) throws IOException {
    Set<Feature> features = EnumSet.of(DAMAGED_SEGMENT, NO_SYNCING, LATE_BROKER);
    if (hasEligibleReplicas) {
      features.add(ELIGIBLE_REPLICAS);
    }
    for (int seed = 0; seed < RUNS; seed++) {
      OutageRun run = new OutageRun(features, StartGuard.CURRENT, seed);
      assertEquals(Map.of(), run.findViolations(), "seed " + seed);
    }
  }

  /**
   * The limit in docs/power-cut.md. Records beyond all checkpoints may or may not have been
   * acknowledged, so a rule that keeps them also holds brokers that have lost nothing.
   */
  @ParameterizedTest
  @Tag("slow")
  @Tag("long")
  @EnumSource(names = {"NO_AUTOMATIC_RECOVERY", "SLOW_LOADING", "TWO_REPLICAS"})
  void waitingForEveryLongerLogWouldHoldIntactClusters(Feature obstacle) throws IOException {
    Set<Feature> damaged = Set.of(ELIGIBLE_REPLICAS, obstacle, DAMAGED_SEGMENT);
    Set<Feature> intact = Set.of(ELIGIBLE_REPLICAS, obstacle);

    assertTrue(erasesReachableRecords(damaged));
    assertEquals(Map.of(), findViolations(intact, StartGuard.CURRENT));
    assertEquals(
        Set.of(AVAILABILITY), findViolations(intact, new LongerLogGuard()).keySet());
  }

  private static boolean erasesReachableRecords(Set<Feature> features) throws IOException {
    for (int seed = 0; seed < RUNS; seed++) {
      OutageRun run = new OutageRun(features, StartGuard.CURRENT, seed);
      assertEquals(Map.of(), run.findViolations(), "seed " + seed);
      if (run.hasErasedReachableRecords) {
        return true;
      }
    }
    return false;
  }

  static List<Arguments> bugsOfDefaults13() {
    return List.of(
        argumentSet(
            "damage without syncing or automatic recovery",
            Set.of(DAMAGED_SEGMENT, NO_SYNCING, NO_AUTOMATIC_RECOVERY),
            SAFETY),
        argumentSet(
            "damage without syncing, and a late broker",
            Set.of(DAMAGED_SEGMENT, NO_SYNCING, LATE_BROKER),
            SAFETY),
        argumentSet(
            "intact brokers wait for a loading broker",
            Set.of(TWO_REPLICAS, SLOW_LOADING),
            AVAILABILITY),
        argumentSet(
            "every disk looks old after a revert", Set.of(REVERT, LATE_BROKER), AVAILABILITY),
        argumentSet(
            "a disk looks old after an unclean election",
            Set.of(EARLIER_UNCLEAN_ELECTION),
            AVAILABILITY),
        argumentSet(
            "an old disk erases a log that is still loading",
            Set.of(OLD_DISK, SLOW_LOADING),
            SAFETY));
  }

  @ParameterizedTest
  @Tag("slow")
  @Tag("long")
  @MethodSource("bugsOfDefaults13")
  void findsBugOnlyInEarlierRule(Set<Feature> features, Promise broken) throws IOException {
    assertTrue(findViolations(features, new Defaults13Guard()).containsKey(broken));
    assertEquals(Map.of(), findViolations(features, StartGuard.CURRENT));
  }

  @Test
  @Tag("slow")
  @Tag("long")
  void findsNoBugInEarlierRuleWithoutThoseFeatures() throws IOException {
    assertEquals(
        Map.of(), findViolations(Set.of(DAMAGED_SEGMENT, NEW_DISK), new Defaults13Guard()));
  }
}
