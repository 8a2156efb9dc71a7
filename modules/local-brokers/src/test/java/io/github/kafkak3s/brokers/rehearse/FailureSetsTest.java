package io.github.kafkak3s.brokers.rehearse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.brokers.local.LocalBundles;
import io.github.kafkak3s.brokers.local.PodHandle;
import io.github.kafkak3s.lint.proof.Proof;
import io.github.kafkak3s.manifests.ManifestModel;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how sets of pods are chosen, killed and restarted. */
class FailureSetsTest {
  private static final Guarantees NO_GUARANTEES = new Guarantees(List.of());

  private FakeCluster fake;
  private AvailabilityPredictor model;

  private void startFakeCluster(String golden) throws Exception {
    ManifestModel bundle = LocalBundles.loadGolden(golden);
    fake = new FakeCluster(bundle.clusters().get(0), 2_000_000);
    model = new AvailabilityPredictor(
        Optional.of(Proof.of(bundle).get(0)), bundle.clusters().get(0));
    fake.stubResponse("control", each -> List.of(List.of("0", "1")));
    fake.context.supervisor().start(fake.context.pods());
    fake.context.await(10_000, () -> fake.context.supervisor().areReady(fake.context.pods()));
    fake.context.topics().put("drill", new RehearsalContext.Topic(1, 3, 2));
    fake.events.clear();
  }

  @BeforeEach
  void createThreeNodeCluster() throws Exception {
    startFakeCluster("smallest");
    fake.recorder.recordPartitionState("drill-0", 2, "2,0,1", "2,0,1", 0);
  }

  private StepRunner createKillStep(Step step, List<List<String>> sets, List<String> next) {
    DiskLossSimulator disks = new DiskLossSimulator(fake.context, model, NO_GUARANTEES, false);
    return new PodKillStep(fake.context, step, model, NO_GUARANTEES, disks, sets, next);
  }

  private List<List<String>> chooseFailureSets(boolean omitSinglePods) {
    return FailureSets.choose(fake.context, model, List.of(), List.of(), omitSinglePods);
  }

  @Test
  void choosesLargestToleratedAndSmallestBreakingSet() {
    assertEquals(
        List.of(List.of("kafka-0"), List.of("kafka-0", "kafka-1")), chooseFailureSets(false));
    assertEquals(List.of(List.of("kafka-0", "kafka-1")), chooseFailureSets(true));
  }

  @Test
  void addsBrokerToDedicatedControllersToStopWrites() throws Exception {
    startFakeCluster("dedicated");
    fake.recorder.recordPartitionState("drill-0", 101, "101,100,102", "101,100,102", 0);
    List<List<String>> sets = chooseFailureSets(true);
    assertEquals(List.of("orders-controllers-0", "orders-controllers-1"), sets.get(0));
    assertTrue(
        sets.contains(List.of("orders-brokers-0", "orders-controllers-0", "orders-controllers-1")),
        sets::toString);
  }

  @Test
  void killsLeaderFirstAndLeavesLastPodDown() throws Exception {
    fake.recorder.recordQuorumLeader(2, 0);
    fake.scheduleEvery(100, () -> fake.simulateTraffic("drill-0"));
    fake.simulateTraffic("drill-0");
    List<String> next = chooseFailureSets(true).get(0);
    StepRunner.Result result = createKillStep(
            Step.KILL, FailureSets.singlePodSets(fake.context, next), next)
        .run();
    assertTrue(result.hasPassed(), result::toString);
    assertEquals(
        List.of("kafka-2", "kafka-0", "kafka-1"),
        fake.events.stream()
            .filter(each -> each.contains("killed"))
            .map(each -> each.substring(0, 7))
            .toList());
    assertEquals(
        List.of("kafka-1"),
        fake.context.supervisor().stoppedPods().stream().map(PodHandle::name).toList());
    assertEquals(9, fake.context.predictions().size());
    assertTrue(fake.context.predictions().stream()
        .allMatch(claim -> claim.observed().equals(Optional.of(true))));
  }

  @Test
  void killsSecondPodWhileFirstIsDownThenRestartsBoth() throws Exception {
    fake.context.supervisor().kill(List.of(fake.pod("kafka-1")));
    fake.events.clear();
    fake.simulateTraffic("drill-0");
    fake.recorder.recordPartitionState("drill-0", 0, "2,0,1", "2,0", 0);
    fake.scheduleAfter(
        30_000, () -> fake.recorder.recordPartitionState("drill-0", 0, "2,0,1", "2,0,1", 30_000));
    fake.stubResponse("control", each -> null);
    fake.context.sleepAndRestartFailedPods();
    StepRunner.Result result =
        createKillStep(Step.LIMITS, chooseFailureSets(true), List.of()).run();
    assertTrue(result.hasPassed(), result::toString);
    assertEquals("kafka-0 is killed", fake.events.get(0).substring(0, 17));
    assertEquals(3, fake.events.size());
    for (Prediction claim : fake.context.predictions()) {
      assertEquals("kafka-0 is killed while kafka-1 is down", claim.event());
      assertEquals(List.of("kafka-0", "kafka-1"), claim.downPods());
      assertEquals(Optional.of(false), claim.model());
      assertEquals(Optional.of(false), claim.observed());
    }
    assertTrue(fake.context.supervisor().areReady(fake.context.pods()));
  }

  @Test
  void killsControllersBeforeBroker() throws Exception {
    startFakeCluster("dedicated");
    fake.recorder.recordPartitionState("drill-0", 101, "101,100,102", "101,100,102", 0);
    fake.scheduleEvery(100, () -> {
      if (fake.context.supervisor().areReady(List.of(fake.pod("orders-brokers-0")))) {
        fake.simulateTraffic("drill-0");
      }
    });
    fake.stubResponse("control", each -> null);
    createKillStep(Step.LIMITS, chooseFailureSets(true), List.of()).run();
    List<String> killed = fake.events.stream()
        .filter(each -> each.contains("killed"))
        .map(each -> each.substring(0, each.indexOf(' ')))
        .limit(3)
        .toList();
    assertEquals(
        List.of("orders-controllers-0", "orders-controllers-1", "orders-brokers-0"), killed);
  }

  @Test
  void reportsDisagreementAsPluginBug() throws Exception {
    fake.simulateTraffic("drill-0");
    fake.context.sleepAndRestartFailedPods();
    List<String> details =
        createKillStep(Step.KILL, List.of(List.of("kafka-0")), List.of()).run().details();
    assertTrue(
        details
            .get(0)
            .startsWith(
                "lint predicted that writes would be available when kafka-0 is killed, but drill-0 accepted no writes for 4"),
        details::toString);
    assertTrue(details.get(0).endsWith("This is a bug in this plugin"));
  }
}
