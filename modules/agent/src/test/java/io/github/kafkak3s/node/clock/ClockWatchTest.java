package io.github.kafkak3s.node.clock;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.node.clock.SimulatedCluster.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

class ClockWatchTest {
  private static final int SEEDS = Integer.getInteger("kafka-k3s.seeds", 9);

  @Test
  void haltsAtFirstTickAfterJumpAndReturnsAfterCorrection() {
    simulate((cluster, victim) -> {
      cluster.boot();
      cluster.after(victim).isPaused = cluster.random.nextBoolean();
      victim.error = ofMinutes(16L << cluster.random.nextInt(16));
      cluster.run(SimulatedCluster.TICK);
      assertFalse(victim.runsKafka());
      cluster.run(ofMinutes(2));
      assertTrue(victim.isHeld());
      victim.error = ZERO;
      assertRecovers(cluster, 1);
    });
  }

  @Test
  void overrideLastsUntilClocksHaveAgreed() {
    simulate((cluster, victim) -> {
      victim.error = ofDays(30);
      cluster.run(ofMinutes(2));
      victim.overrideHold();
      cluster.run(ofMinutes(10));
      assertTrue(victim.runsKafka());
      assertEquals(1, cluster.stops());

      cluster.nodes.forEach(node -> node.error = ofDays(30));
      cluster.run(ofMinutes(1));
      victim.error = ofDays(60);
      cluster.run(SimulatedCluster.TICK);
      assertFalse(victim.runsKafka());
    });
  }

  @Test
  void haltsAtBootBeforeFirstRetentionRunEvenIfOnePeerStaysOff() {
    simulate((cluster, victim) -> {
      victim.error = ofDays(30);
      cluster.after(victim).isPaused = cluster.random.nextBoolean();
      cluster.run(ofSeconds(13));
      assertFalse(victim.runsKafka());
      assertEquals(1, cluster.stops());
    });
  }

  @Test
  void holdOutlastsSilentPeersAndRestartOfContainer() {
    simulate((cluster, victim) -> {
      victim.error = ofDays(30);
      cluster.boot().lossRate = 1;
      victim.exit();
      cluster.run(ofMinutes(2));
      assertFalse(victim.runsKafka());
    });
  }

  @Test
  void clockAtTheLimitCausesNoRestartLoop() {
    simulate((cluster, victim) -> {
      victim.error = Duration.ofMillis(ClockComparison.LIMIT_MILLIS + 500);
      cluster.run(ofMinutes(10));
      assertTrue(cluster.stops() <= 1);
    });
  }

  @Test
  void nodesThatBootWeekBehindEndHealthyInAnyOrderOfCorrection() {
    simulate((cluster, any) -> {
      cluster.nodes.forEach(
          node -> node.error = ofDays(-7).plusMinutes(cluster.random.nextInt(10)));
      correctInRandomOrder(cluster, 120);
      cluster.run(ofMinutes(2));
      assertTrue(cluster.isHealthy());
      // Of four nodes, two with the right time are only a tie, which a restart of either breaks.
      int maxStops = cluster.nodes.size() == 4 ? 2 : 1;
      assertTrue(cluster.nodes.stream().allMatch(node -> node.stops <= maxStops));
    });
  }

  @Test
  void nodesRestartOneByOneIfAllClocksStepBack() {
    simulate((cluster, any) -> {
      cluster.nodes.forEach(node -> node.error = ofHours(2));
      correctInRandomOrder(cluster.boot(), 1 + cluster.random.nextInt(10));
      assertRecovers(cluster, cluster.nodes.size());
      assertEquals(1, cluster.mostUnready);
    });
  }

  @Test
  void restartWaitsForAbsentPeerOnlyWhileQuorumHasLeader() {
    simulate((cluster, victim) -> {
      cluster.boot().after(victim).isPaused = true;
      victim.error = ofMinutes(-10);
      cluster.run(ofMinutes(2));
      assertEquals(0, cluster.stops());
      cluster.hasQuorumLeader = false;
      cluster.run(ofSeconds(18));
      assertEquals(1, victim.stops);
    });
  }

  @Test
  void restartDoesNotWaitForeverForAbsentPeer() {
    simulate((cluster, victim) -> {
      cluster.boot().after(victim).isPaused = true;
      victim.error = ofDays(-30);
      assertRecovers(cluster, 1);
    });
  }

  @Test
  void withoutAutomaticRecoveryReportsStepBackButStillHaltsClockAhead() {
    simulate((cluster, victim) -> {
      victim.mayRestart = false;
      cluster.boot();
      victim.error = ofMinutes(-10);
      cluster.run(ofMinutes(6));
      assertEquals(ofMinutes(4).toMillis(), victim.report().get("clock.steppedBackMillis"));
      assertEquals(0, cluster.stops());
      victim.error = ofDays(1);
      cluster.run(SimulatedCluster.TICK);
      assertFalse(victim.runsKafka());
    });
  }

  @Test
  void dedicatedControllerRunsAheadAndRestartsAfterCorrection() {
    simulate((cluster, victim) -> {
      victim.isBroker = false;
      victim.error = ofDays(30);
      assertRecovers(cluster, 0);
      victim.error = ZERO;
      assertRecovers(cluster, 1);
    });
  }

  @Test
  void pausedVmCausesNoRestart() {
    simulate((cluster, victim) -> {
      cluster.boot();
      victim.isPaused = true;
      cluster.run(ofMinutes(20));
      victim.isPaused = false;
      victim.error = ofMinutes(-20);
      cluster.run(ofSeconds(cluster.random.nextInt(3) * 50L));
      victim.error = ZERO;
      assertRecovers(cluster, 0);
    });
  }

  @Test
  void stepsOfOneMinuteAndLostResponsesCauseNoRestart() {
    simulate((cluster, any) -> {
      cluster.lossRate = 0.5;
      for (int step = 0; step < 20; step++) {
        cluster.anyNode().error = ofMinutes(-cluster.random.nextInt(2));
        cluster.run(ofSeconds(cluster.random.nextInt(20)));
      }
      assertRecovers(cluster, 0);
    });
  }

  @Test
  void recoversFromAnyStepsOnceAllClocksAreRight() {
    simulate((cluster, any) -> {
      for (int step = 0; step < 20; step++) {
        cluster.lossRate = cluster.random.nextDouble();
        cluster.anyNode().error = ofHours(cluster.random.nextInt(5) - 2);
        cluster.run(ofSeconds(cluster.random.nextInt(60)));
      }
      cluster.lossRate = 0;
      correctInRandomOrder(cluster, 120);
      cluster.run(ofMinutes(10));
      assertTrue(cluster.isHealthy());
    });
  }

  @Test
  void singleNodeAcceptsJumpAndRestartsAfterStepBack() {
    SimulatedCluster cluster = new SimulatedCluster(1, 0).boot();
    cluster.anyNode().error = ofDays(30);
    assertRecovers(cluster, 0);
    cluster.anyNode().error = ZERO;
    assertRecovers(cluster, 1);
  }

  private static void correctInRandomOrder(SimulatedCluster cluster, int maxPauseSeconds) {
    List<Node> order = new ArrayList<>(cluster.nodes);
    Collections.shuffle(order, cluster.random);
    for (Node node : order) {
      cluster.run(ofSeconds(cluster.random.nextInt(maxPauseSeconds)));
      node.error = ZERO;
    }
  }

  private static void assertRecovers(SimulatedCluster cluster, int stops) {
    cluster.run(ofMinutes(8));
    assertTrue(cluster.isHealthy());
    assertEquals(stops, cluster.stops());
  }

  /** Runs a scenario on clusters of three to five nodes, with a random victim. */
  private static void simulate(BiConsumer<SimulatedCluster, Node> scenario) {
    for (int seed = 0; seed < SEEDS; seed++) {
      SimulatedCluster cluster = new SimulatedCluster(3 + seed % 3, seed);
      assertAll("seed " + seed, () -> scenario.accept(cluster, cluster.anyNode()));
    }
  }
}
