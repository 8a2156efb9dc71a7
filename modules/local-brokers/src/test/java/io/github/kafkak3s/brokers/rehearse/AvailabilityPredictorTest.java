package io.github.kafkak3s.brokers.rehearse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.brokers.local.LocalBundles;
import io.github.kafkak3s.brokers.rehearse.TimelineRecorder.Replicas;
import io.github.kafkak3s.lint.proof.Proof;
import io.github.kafkak3s.manifests.AvailabilityGuarantee;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.FailureDomain;
import io.github.kafkak3s.manifests.ManifestModel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AvailabilityPredictorTest {
  private static final Map<String, RehearsalContext.Topic> TOPICS =
      Map.of("drill", new RehearsalContext.Topic(1, 3, 2));

  private static AvailabilityPredictor predictorFor(String golden) throws Exception {
    ManifestModel bundle = LocalBundles.loadGolden(golden);
    return new AvailabilityPredictor(
        Optional.of(Proof.of(bundle).get(0)), bundle.clusters().get(0));
  }

  private static Map<String, Replicas> replicaPlacement(String leader, String... others) {
    List<String> all = List.of(leader, others[0], others[1]);
    return Map.of("drill-0", new Replicas(leader, all, all));
  }

  private static void assertPredicts(
      String golden,
      List<String> downPods,
      Map<String, Replicas> placement,
      Optional<Boolean> writes,
      Optional<Boolean> reads,
      Optional<Boolean> control)
      throws Exception {
    AvailabilityPredictor model = predictorFor(golden);
    assertEquals(
        writes, model.predictIsAvailable(Capability.WRITES, downPods, TOPICS, placement), "writes");
    assertEquals(
        reads, model.predictIsAvailable(Capability.READS, downPods, TOPICS, placement), "reads");
    assertEquals(
        control,
        model.predictIsAvailable(Capability.CONTROL, downPods, TOPICS, placement),
        "control");
  }

  @Test
  void combinedNodesSurviveOneFailure() throws Exception {
    assertPredicts(
        "smallest",
        List.of("kafka-1"),
        replicaPlacement("kafka-1", "kafka-0", "kafka-2"),
        Optional.of(true),
        Optional.of(true),
        Optional.of(true));
    assertPredicts(
        "smallest",
        List.of("kafka-0", "kafka-1"),
        replicaPlacement("kafka-1", "kafka-0", "kafka-2"),
        Optional.of(false),
        Optional.of(false),
        Optional.of(false));
  }

  @Test
  void readsContinueFromLiveLeadersWithoutQuorum() throws Exception {
    assertPredicts(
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
    assertPredicts(
        "dedicated", controllers, placed, Optional.empty(), Optional.of(true), Optional.of(false));
    assertPredicts(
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
    assertPredicts(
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
        predictorFor("zones-and-disks").holdsDuringRollingUpdate(Capability.WRITES, 9));
    assertTrue(predictorFor("zones-and-disks").isBrokenByConcurrentUpdates(Capability.WRITES));
    assertFalse(predictorFor("smallest").isBrokenByConcurrentUpdates(Capability.WRITES));
    assertEquals(
        Optional.of(true), predictorFor("smallest").holdsDuringRollingUpdate(Capability.WRITES, 3));
  }

  @Test
  void predictsFromReplicaPlacementWhenTwoBrokersFail() throws Exception {
    Map<String, Replicas> elsewhere = Map.of(
        "drill-0",
        new Replicas(
            "orders-brokers-0",
            List.of("orders-brokers-0", "orders-brokers-1", "orders-brokers-7"),
            List.of()));
    assertPredicts(
        "dedicated",
        List.of("orders-brokers-0", "orders-brokers-1"),
        elsewhere,
        Optional.of(false),
        Optional.of(true),
        Optional.of(true));
    assertPredicts(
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
    AvailabilityPredictor none =
        new AvailabilityPredictor(Optional.empty(), bundle.clusters().get(0));
    assertEquals(
        Optional.empty(),
        none.predictIsAvailable(Capability.WRITES, List.of("kafka-0"), TOPICS, Map.of()));
    assertEquals(Optional.empty(), none.holdsDuringRollingUpdate(Capability.WRITES, 3));
  }

  @Test
  void guaranteeCoversOnlyItsPromiseAndFailureCount() throws Exception {
    AvailabilityGuarantee guarantee = new AvailabilityGuarantee(
        Capability.WRITES,
        FailureDomain.NODE,
        1,
        LocalBundles.loadGolden("smallest")
            .clusters()
            .get(0)
            .workloads()
            .get(0)
            .replicasLocation());
    Guarantees guarantees = new Guarantees(List.of(guarantee));
    AvailabilityPredictor model = predictorFor("smallest");
    assertEquals(
        Optional.of("writes: 1 node failure"),
        guarantees.findCoveringGuarantee(Capability.WRITES, List.of("kafka-2"), model));
    assertEquals(
        Optional.empty(),
        guarantees.findCoveringGuarantee(Capability.WRITES, List.of("kafka-1", "kafka-2"), model));
    assertEquals(
        Optional.empty(),
        guarantees.findCoveringGuarantee(Capability.READS, List.of("kafka-2"), model));
  }
}
