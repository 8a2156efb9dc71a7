package io.github.kafkak3s.brokers.rehearse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.brokers.local.LocalBundles;
import io.github.kafkak3s.lint.proof.Proof;
import io.github.kafkak3s.manifests.ManifestModel;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DiskLossStepTest {
  private FakeCluster fake;
  private AvailabilityPredictor model;
  private boolean isErased;

  @BeforeEach
  void createThreeNodeCluster() throws Exception {
    ManifestModel bundle = LocalBundles.loadGolden("kafka-3.9");
    fake = new FakeCluster(bundle.clusters().get(0), 500_000);
    model = new AvailabilityPredictor(
        Optional.of(Proof.of(bundle).get(0)), bundle.clusters().get(0));
    fake.context.supervisor().start(fake.context.pods());
    fake.context.await(10_000, () -> fake.context.supervisor().areReady(fake.context.pods()));
    for (int number = 0; number < 10; number++) {
      fake.ledger.recordSend("drill-0", number, fake.now());
      fake.ledger.recordAcknowledgement("drill-0", number, fake.now(), fake.now());
    }
    fake.stubResponse("stop", each -> List.of(List.of("0")));
    fake.stubResponse(
        "verify",
        each -> List.of(
            isErased ? List.of("drill-0", "", "UnknownTopic") : List.of("drill-0", "0-9", "")));
    fake.events.clear();
  }

  @Test
  void startsEmptyVotersFirstAndCountsLostRecords() throws Exception {
    fake.scheduleAfter(6_000, () -> isErased = true);
    StepRunner.Result result =
        new DiskLossStep(fake.context, model, new Guarantees(List.of())).run();
    assertFalse(result.hasPassed());
    assertEquals(
        "kafka-0 and kafka-1 come back first, with empty disks: 10 of 10 acknowledged records"
            + " are lost",
        result.summary());
    Prediction claim = fake.context.predictions().get(0);
    // The model predicts data loss, because the empty disks get formatted.
    assertEquals(Optional.of(false), claim.model());
    assertEquals(Optional.of(false), claim.observed());
    int third = indexOfEvent("kafka-2 starts");
    assertTrue(third > indexOfEvent("kafka-0 starts") && third > indexOfEvent("kafka-1 starts"));
  }

  @Test
  void reattachesDisksWhenFormatIsRefused() throws Exception {
    fake.pod("kafka-0").refusal = Optional.of("the cluster has already formed");
    fake.scheduleAfter(1_000, () -> fake.pod("kafka-0").refusal = Optional.empty());
    StepRunner.Result result =
        new DiskLossStep(fake.context, model, new Guarantees(List.of())).run();
    assertTrue(result.hasPassed(), result::toString);
    assertEquals(
        List.of("kafka-0 does not start: the cluster has already formed"), result.details());
    assertTrue(indexOfEvent("kafka-1 has its disks back")
        < fake.events.lastIndexOf(fake.events.stream()
            .filter(each -> each.startsWith("kafka-1 starts"))
            .reduce((a, b) -> b)
            .orElseThrow()));
  }

  private int indexOfEvent(String prefix) {
    for (int i = 0; i < fake.events.size(); i++) {
      if (fake.events.get(i).startsWith(prefix)) {
        return i;
      }
    }
    throw new AssertionError(prefix + " is not among " + fake.events);
  }
}
