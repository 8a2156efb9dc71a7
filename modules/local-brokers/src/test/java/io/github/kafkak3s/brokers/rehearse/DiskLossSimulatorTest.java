package io.github.kafkak3s.brokers.rehearse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.brokers.local.LocalBundles;
import io.github.kafkak3s.brokers.local.PodHandle;
import io.github.kafkak3s.lint.proof.Proof;
import io.github.kafkak3s.manifests.AvailabilityGuarantee;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.FailureDomain;
import io.github.kafkak3s.manifests.ManifestModel;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests which pods lose their disks, and which effects on the cluster are predicted. */
class DiskLossSimulatorTest {
  private ManifestModel bundle;
  private FakeCluster fake;
  private AvailabilityPredictor model;

  private DiskLossSimulator startClusterAndCreateSimulator(String golden, int... durability)
      throws Exception {
    bundle = LocalBundles.loadGolden(golden);
    fake = new FakeCluster(bundle.clusters().get(0), 500_000);
    model = new AvailabilityPredictor(
        Optional.of(Proof.of(bundle).get(0)), bundle.clusters().get(0));
    fake.context.supervisor().start(fake.context.pods());
    fake.context.await(10_000, () -> fake.context.supervisor().areReady(fake.context.pods()));
    fake.events.clear();
    return new DiskLossSimulator(fake.context, model, durabilityGuarantees(durability), true);
  }

  private Guarantees durabilityGuarantees(int... durability) {
    return new Guarantees(Arrays.stream(durability)
        .mapToObj(failures -> new AvailabilityGuarantee(
            Capability.DURABILITY,
            FailureDomain.NODE,
            failures,
            bundle.clusters().get(0).workloads().get(0).replicasLocation()))
        .toList());
  }

  private List<String> killAndRestart(DiskLossSimulator disks, String... pods) throws Exception {
    List<PodHandle> away = Arrays.stream(pods).map(fake.context::pod).toList();
    fake.context.supervisor().kill(away);
    List<String> said = disks.restartPods(Step.KILL, away);
    fake.context.await(10_000, () -> fake.context.supervisor().areReady(away));
    return said;
  }

  private List<String> podsWithEmptiedDisks() {
    return fake.events.stream()
        .filter(each -> each.contains("has empty disks"))
        .map(each -> each.substring(0, each.indexOf(' ')))
        .toList();
  }

  @Test
  void emptiesDisksOfOneCombinedNodeOnlyOnce() throws Exception {
    DiskLossSimulator disks = startClusterAndCreateSimulator("smallest", 1);
    fake.recorder.recordPartitionState("drill-0", 2, "2,0,1", "2,0,1", 0);
    assertEquals(List.of(List.of("kafka-2")), disks.plannedPodSets());
    assertEquals(
        List.of("the guarantee \"durability: 1 node failure\", because no disk was lost in the"
            + " steps that ran"),
        disks.untestedGuarantees());
    killAndRestart(disks, "kafka-1");
    killAndRestart(disks, "kafka-2");
    killAndRestart(disks, "kafka-0", "kafka-2");
    assertEquals(List.of("kafka-2"), podsWithEmptiedDisks());
    assertEquals(List.of(), disks.untestedGuarantees());
    List<Prediction> claims = disks.predictions(true, "9 of 9", false);
    assertEquals("kafka-2 loses its disk", claims.get(0).event());
    assertEquals(Optional.of("durability: 1 node failure"), claims.get(0).guarantee());
    assertEquals(Optional.of(true), claims.get(0).model());
    assertEquals(Optional.of(true), claims.get(0).observed());
    // Two lost disks can lose records, so this case is predicted but not observed.
    assertEquals("kafka-0 and kafka-1 lose their disks", claims.get(1).event());
    assertEquals(Optional.empty(), claims.get(1).guarantee());
    assertEquals(Optional.of(false), claims.get(1).model());
    assertEquals(Optional.empty(), claims.get(1).observed());
    assertEquals(2, claims.size());
    assertTrue(disks.predictions(false, "8 of 9", true).get(0).violatesGuarantee());
    assertEquals(1, disks.predictions(false, "8 of 9", true).size());
  }

  @Test
  void emptiesDisksOfOneReplicaAndOneVoter() throws Exception {
    DiskLossSimulator disks = startClusterAndCreateSimulator("dedicated");
    fake.recorder.recordPartitionState("drill-0", 101, "101,100,102", "101,100,102", 0);
    fake.recorder.recordQuorumLeader(fake.pod("orders-controllers-1").id(), 0);
    assertEquals(
        List.of(List.of("orders-brokers-1"), List.of("orders-controllers-1")),
        disks.plannedPodSets());
    killAndRestart(disks, "orders-brokers-0");
    assertEquals(List.of(), podsWithEmptiedDisks());
    killAndRestart(disks, "orders-brokers-2", "orders-controllers-1");
    killAndRestart(disks, "orders-controllers-0", "orders-controllers-2");
    killAndRestart(disks, "orders-brokers-0", "orders-brokers-1", "orders-controllers-1");
    killAndRestart(disks, "orders-brokers-0", "orders-brokers-1");
    assertEquals(List.of("orders-controllers-1", "orders-brokers-1"), podsWithEmptiedDisks());
  }

  @Test
  void keepsDisksWithoutVerifyStep() throws Exception {
    startClusterAndCreateSimulator("smallest", 1);
    fake.recorder.recordPartitionState("drill-0", 2, "2,0,1", "2,0,1", 0);
    DiskLossSimulator disks =
        new DiskLossSimulator(fake.context, model, durabilityGuarantees(1), false);
    killAndRestart(disks, "kafka-2");
    assertEquals(List.of(), podsWithEmptiedDisks());
    assertEquals(List.of(), disks.plannedPodSets());
    assertEquals(List.of(), disks.predictions(true, "9 of 9", false));
  }

  @Test
  void allowsReformatWhenPodRefusesEmptyDisk() throws Exception {
    DiskLossSimulator disks = startClusterAndCreateSimulator("smallest");
    fake.recorder.recordPartitionState("drill-0", 2, "2,0,1", "2,0,1", 0);
    fake.pod("kafka-2").refusal = Optional.of("the cluster has already formed");
    assertEquals(List.of(), killAndRestart(disks, "kafka-2"));
    assertTrue(fake.context.supervisor().areReady(fake.context.pods()));
    assertEquals("reformat", fake.context.localChanges().get(0).subject());
    assertEquals(
        "9 of 9; kafka-2 formatted its disk after being listed in the reformat field of kafka.yaml",
        disks.predictions(true, "9 of 9", true).get(0).measurement());
  }

  @Test
  void reportsPodThatStillRefusesToFormat() throws Exception {
    DiskLossSimulator disks = startClusterAndCreateSimulator("smallest");
    fake.recorder.recordPartitionState("drill-0", 2, "2,0,1", "2,0,1", 0);
    fake.pod("kafka-2").refusal = Optional.of("no space left");
    fake.pod("kafka-2").keepsRefusingFormat = true;
    fake.context.supervisor().kill(List.of(fake.pod("kafka-2")));
    assertEquals(
        List.of("kafka-2 does not start: no space left"),
        disks.restartPods(Step.KILL, List.of(fake.pod("kafka-2"))));
  }

  @Test
  void neverEmptiesDisksOfVoterMajority() throws Exception {
    DiskLossSimulator disks = startClusterAndCreateSimulator("smallest", 2);
    fake.recorder.recordPartitionState("drill-0", 2, "2,0,1", "2,0,1", 0);
    killAndRestart(disks, "kafka-0", "kafka-2");
    assertEquals(List.of("kafka-2"), podsWithEmptiedDisks());
    assertEquals(
        List.of(
            "the guarantee \"durability: 2 node failures\", because lint predicts that records would be lost. Only the optional step \"disks\" tests that case"),
        disks.untestedGuarantees());
  }
}
