package io.github.kafkak3s.brokers.rehearse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.brokers.local.LocalBundles;
import io.github.kafkak3s.brokers.rehearse.TimelineRecorder.Replicas;
import io.github.kafkak3s.lint.proof.Proof;
import io.github.kafkak3s.manifests.Guarantee;
import io.github.kafkak3s.manifests.Guarantee.Domain;
import io.github.kafkak3s.manifests.Guarantee.Promise;
import io.github.kafkak3s.manifests.ManifestModel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ExpectationTest {
  private static final Map<String, RehearsalContext.Topic> TOPICS =
      Map.of("drill", new RehearsalContext.Topic(1, 3, 2));

  private static Expectation expectation(String golden) throws Exception {
    ManifestModel bundle = LocalBundles.loadGolden(golden);
    return new Expectation(
        Optional.of(Proof.of(bundle).get(0)), bundle.clusters().get(0));
  }

  private static Map<String, Replicas> replicaPlacement(String leader, String... others) {
    List<String> all = List.of(leader, others[0], others[1]);
    return Map.of("drill-0", new Replicas(leader, all, all));
  }

  private static void assertExpects(
      String golden,
      List<String> downPods,
      Map<String, Replicas> placement,
      Optional<Boolean> writes,
      Optional<Boolean> reads,
      Optional<Boolean> control)
      throws Exception {
    Expectation model = expectation(golden);
    assertEquals(writes, model.predictHolds(Promise.WRITES, downPods, TOPICS, placement), "writes");
    assertEquals(reads, model.predictHolds(Promise.READS, downPods, TOPICS, placement), "reads");
    assertEquals(
        control, model.predictHolds(Promise.CONTROL, downPods, TOPICS, placement), "control");
  }

  @Test
  void combinedNodesSurviveOneFailure() throws Exception {
    assertExpects(
        "smallest",
        List.of("kafka-1"),
        replicaPlacement("kafka-1", "kafka-0", "kafka-2"),
        Optional.of(true),
        Optional.of(true),
        Optional.of(true));
    assertExpects(
        "smallest",
        List.of("kafka-0", "kafka-1"),
        replicaPlacement("kafka-1", "kafka-0", "kafka-2"),
        Optional.of(false),
        Optional.of(false),
        Optional.of(false));
  }

  @Test
  void readsContinueFromLiveLeadersWithoutQuorum() throws Exception {
    assertExpects(
        "smallest",
        List.of("kafka-0", "kafka-1"),
        replicaPlacement("kafka-2", "kafka-0", "kafka-1"),
        Optional.of(false),
        Optional.of(true),
        Optional.of(false));
  }

  @Test
  void writesStopWithoutQuorumOnlyWhenBrokerFails() throws Exception {
    List<String> controllers = List.of("orders-controllers-0", "orders-controllers-1");
    Map<String, Replicas> placed =
        replicaPlacement("orders-brokers-0", "orders-brokers-1", "orders-brokers-2");
    assertExpects(
        "dedicated", controllers, placed, Optional.empty(), Optional.of(true), Optional.of(false));
    assertExpects(
        "dedicated",
        List.of("orders-brokers-0", "orders-controllers-0", "orders-controllers-1"),
        placed,
        Optional.of(false),
        Optional.of(false),
        Optional.of(false));
  }

  @Test
  void ignoresFailureOfOutOfSyncBroker() throws Exception {
    Map<String, Replicas> without = Map.of(
        "drill-0",
        new Replicas(
            "orders-brokers-1",
            List.of("orders-brokers-0", "orders-brokers-1", "orders-brokers-2"),
            List.of("orders-brokers-1", "orders-brokers-2")));
    assertExpects(
        "dedicated",
        List.of("orders-brokers-0", "orders-controllers-0", "orders-controllers-1"),
        without,
        Optional.empty(),
        Optional.of(true),
        Optional.of(false));
  }

  @Test
  void concurrentWorkloadUpdatesCanBreakWrites() throws Exception {
    assertEquals(
        Optional.of(false),
        expectation("zones-and-disks").holdsDuringRollingUpdate(Promise.WRITES, 9));
    assertTrue(expectation("zones-and-disks").isBrokenByConcurrentUpdates(Promise.WRITES));
    assertFalse(expectation("smallest").isBrokenByConcurrentUpdates(Promise.WRITES));
    assertEquals(
        Optional.of(true), expectation("smallest").holdsDuringRollingUpdate(Promise.WRITES, 3));
  }

  @Test
  void usesActualPlacementForLargerFailures() throws Exception {
    Map<String, Replicas> elsewhere = Map.of(
        "drill-0",
        new Replicas(
            "orders-brokers-0",
            List.of("orders-brokers-0", "orders-brokers-1", "orders-brokers-7"),
            List.of()));
    assertExpects(
        "dedicated",
        List.of("orders-brokers-0", "orders-brokers-1"),
        elsewhere,
        Optional.of(false),
        Optional.of(true),
        Optional.of(true));
    assertExpects(
        "dedicated",
        List.of("orders-brokers-1", "orders-brokers-2"),
        elsewhere,
        Optional.of(true),
        Optional.of(true),
        Optional.of(true));
  }

  @Test
  void predictsNothingWhenModelHasNoResult() throws Exception {
    ManifestModel bundle = LocalBundles.loadGolden("smallest");
    Expectation none = new Expectation(Optional.empty(), bundle.clusters().get(0));
    assertEquals(
        Optional.empty(), none.predictHolds(Promise.WRITES, List.of("kafka-0"), TOPICS, Map.of()));
    assertEquals(Optional.empty(), none.holdsDuringRollingUpdate(Promise.WRITES, 3));
  }

  @Test
  void guaranteeCoversOnlyItsPromiseAndFailureCount() throws Exception {
    Guarantee guarantee = new Guarantee(
        Promise.WRITES,
        Domain.NODE,
        1,
        LocalBundles.loadGolden("smallest").clusters().get(0).workloads().get(0).replicasPlace());
    Guarantees guarantees = new Guarantees(List.of(guarantee));
    Expectation model = expectation("smallest");
    assertEquals(
        Optional.of("writes: 1 node failure"),
        guarantees.findCoveringGuarantee(Promise.WRITES, List.of("kafka-2"), model));
    assertEquals(
        Optional.empty(),
        guarantees.findCoveringGuarantee(Promise.WRITES, List.of("kafka-1", "kafka-2"), model));
    assertEquals(
        Optional.empty(),
        guarantees.findCoveringGuarantee(Promise.READS, List.of("kafka-2"), model));
  }
}
