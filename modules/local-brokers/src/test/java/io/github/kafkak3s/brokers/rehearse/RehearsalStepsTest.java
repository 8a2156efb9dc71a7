package io.github.kafkak3s.brokers.rehearse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.brokers.local.LocalBundles;
import io.github.kafkak3s.brokers.rehearse.Rehearsal.Verdict;
import io.github.kafkak3s.brokers.rehearse.StepResult.Outcome;
import io.github.kafkak3s.lint.proof.Proof;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import io.github.kafkak3s.manifests.ManifestModel;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests which steps run, and how a failed step affects the remaining steps. */
class RehearsalStepsTest {
  private FakeCluster fake;

  private Rehearsal rehearse(long limit, Step... steps) throws Exception {
    ManifestModel bundle = LocalBundles.loadGolden("smallest");
    RehearsalSettings settings =
        new RehearsalSettings(EnumSet.of(steps[0], steps), Duration.ofMillis(limit));
    RehearsalRun drill = new RehearsalRun(
        fake.context,
        new AvailabilityPredictor(
            Optional.of(Proof.of(bundle).get(0)), bundle.clusters().get(0)),
        new Guarantees(List.of()),
        settings,
        Optional::empty);
    drill.run();
    return drill.buildResult(List.of(), List.of("the listener EXTERNAL"));
  }

  private void createFakeCluster(long limit) throws Exception {
    fake = new FakeCluster(LocalBundles.loadGolden("smallest").clusters().get(0), limit);
    fake.stubResponse(
        "quorum",
        each -> List.of(List.of("1"), List.of("0", "9"), List.of("1", "9"), List.of("2", "9")));
    fake.stubResponse(
        "cluster",
        each -> List.of(
            List.of("0", "a", "9092", ""),
            List.of("1", "b", "9092", ""),
            List.of("2", "c", "9092", "")));
    fake.stubResponse(
        "create", arguments -> List.of(List.of(arguments.get(1), "3", "2", "DEFAULT")));
    fake.stubResponse("group", each -> List.of(List.of("0")));
    fake.stubResponse("transaction", each -> List.of(List.of("committed")));
    fake.stubResponse("traffic", each -> {
      for (int i = 0; i < 3; i++) {
        String partition = "drill-" + i;
        fake.recorder.recordPartitionState(partition, i, "0,1,2", "0,1,2", fake.now());
        fake.scheduleEvery(100, () -> fake.simulateTraffic(partition));
      }
      return List.of();
    });
    fake.stubResponse("control", each -> List.of(List.of("0", "1")));
    fake.stubResponse("stop", each -> List.of(List.of("0")));
  }

  private static List<Outcome> outcomes(Rehearsal rehearsal) {
    return rehearsal.steps().stream().map(StepResult::outcome).toList();
  }

  @Test
  void failsWhenAcknowledgedRecordsAreMissing() throws Exception {
    createFakeCluster(500_000);
    fake.stubResponse(
        "verify",
        each -> List.of(
            List.of("drill-0", "0-2000000", ""),
            List.of("drill-1", "0-2000000", ""),
            List.of("drill-2", "", "no leader")));
    Rehearsal rehearsal = rehearse(500_000, Step.TOPICS, Step.ROLL, Step.VERIFY);
    assertEquals(
        List.of(Step.FORM, Step.TOPICS, Step.ROLL, Step.VERIFY),
        rehearsal.steps().stream().map(StepResult::step).toList());
    assertEquals(
        List.of(Outcome.PASSED, Outcome.PASSED, Outcome.PASSED, Outcome.FAILED),
        outcomes(rehearsal));
    assertTrue(rehearsal.traffic().lost() > 0);
    assertEquals(Verdict.BROKEN, rehearsal.verdict());
    assertEquals(4, fake.milestones.size());
    assertEquals("kafka/kafka", rehearsal.cluster());
    assertEquals("4.3.1", rehearsal.release());
    assertEquals(
        new Rehearsal.PodInfo("kafka-1", 1, List.of("broker", "controller"), "StatefulSet/kafka"),
        rehearsal.pods().get(1));
    assertEquals("the listener EXTERNAL", rehearsal.untestedParts().get(0));
  }

  @Test
  void skipsRemainingStepsWhenClusterDoesNotForm() throws Exception {
    createFakeCluster(500_000);
    fake.stubResponse("quorum", each -> List.of(List.of("-1")));
    Rehearsal rehearsal = rehearse(500_000, Step.TOPICS, Step.KILL, Step.VERIFY);
    assertEquals(
        List.of(Outcome.FAILED, Outcome.SKIPPED, Outcome.SKIPPED, Outcome.SKIPPED),
        outcomes(rehearsal));
    assertEquals(
        "not tried, because the cluster did not form", rehearsal.steps().get(3).summary());
    assertEquals(Verdict.BROKEN, rehearsal.verdict());
  }

  @Test
  void timeoutMakesVerdictUnfinished() throws Exception {
    createFakeCluster(9_000);
    Rehearsal rehearsal = rehearse(9_000, Step.TOPICS, Step.ROLL, Step.VERIFY);
    assertEquals(
        List.of(Outcome.PASSED, Outcome.PASSED, Outcome.UNFINISHED, Outcome.SKIPPED),
        outcomes(rehearsal));
    assertEquals(Verdict.UNFINISHED, rehearsal.verdict());
    assertEquals(
        "not finished within the time limit of 9.0 s", rehearsal.steps().get(2).summary());
    assertEquals(
        "not tried, because the time limit was reached",
        rehearsal.steps().get(3).summary());
  }

  @Test
  void timeoutDuringStartupListsUnreadyPods() throws Exception {
    createFakeCluster(1_000);
    Rehearsal rehearsal = rehearse(1_000, Step.TOPICS, Step.ROLL);
    assertEquals(
        List.of(Outcome.UNFINISHED, Outcome.SKIPPED, Outcome.SKIPPED), outcomes(rehearsal));
    assertEquals(
        List.of("kafka-0, kafka-1 and kafka-2 are not ready"),
        rehearsal.steps().get(0).details());
  }

  @Test
  void failureTakesPrecedenceOverTimeout() throws Exception {
    createFakeCluster(9_000);
    Rehearsal cut = rehearse(9_000, Step.TOPICS, Step.ROLL, Step.VERIFY);
    Prediction broken = new Prediction(
        Capability.WRITES,
        "kafka-0 is killed",
        List.of("kafka-0"),
        Optional.of("writes"),
        Optional.of(true),
        Optional.of(false),
        "");
    Rehearsal both = new Rehearsal(
        cut.file(),
        cut.cluster(),
        cut.release(),
        cut.pods(),
        cut.steps(),
        List.of(broken),
        cut.traffic(),
        cut.timeline(),
        cut.localChanges(),
        cut.untestedParts());
    assertEquals(Verdict.BROKEN, both.verdict());
  }

  @Test
  void skipsFurtherKillsWhenPodDoesNotRecover() throws Exception {
    createFakeCluster(500_000);
    fake.scheduleAfter(5_000, () -> fake.pod("kafka-0").boots = false);
    Rehearsal rehearsal = rehearse(500_000, Step.TOPICS, Step.KILL, Step.LIMITS);
    assertEquals(
        List.of(Outcome.PASSED, Outcome.PASSED, Outcome.FAILED, Outcome.SKIPPED),
        outcomes(rehearsal));
    assertEquals(
        "not tried, because kafka-0 is not ready", rehearsal.steps().get(3).summary());
  }

  @Test
  void failsStepWhenConsumerCrashes() throws Exception {
    createFakeCluster(500_000);
    fake.scheduleAfter(
        4_000, () -> fake.recorder.recordClientError("the drill-reader stopped: NotAuthorized"));
    Rehearsal rehearsal = rehearse(500_000, Step.TOPICS, Step.ROLL);
    assertTrue(rehearsal.steps().stream()
        .filter(step -> step.outcome() == Outcome.FAILED)
        .flatMap(step -> step.details().stream())
        .anyMatch("the drill-reader stopped: NotAuthorized"::equals));
  }
}
