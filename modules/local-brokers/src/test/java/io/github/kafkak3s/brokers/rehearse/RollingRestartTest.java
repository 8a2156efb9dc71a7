package io.github.kafkak3s.brokers.rehearse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.brokers.local.LocalBundles;
import io.github.kafkak3s.brokers.local.PodHandle.State;
import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.lint.proof.Proof;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import io.github.kafkak3s.manifests.ManifestModel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RollingRestartTest {
  @TempDir
  Path directory;

  private FakeCluster fake;
  private AvailabilityPredictor model;
  private DiskLossSimulator disks;

  private void startFakeCluster(String golden) throws Exception {
    startFakeCluster(LocalBundles.loadGolden(golden));
  }

  private void startFakeCluster(ManifestModel bundle) throws Exception {
    fake = new FakeCluster(bundle.clusters().get(0), 500_000);
    model = new AvailabilityPredictor(
        Optional.of(Proof.of(bundle).get(0)), bundle.clusters().get(0));
    fake.stubResponse("control", each -> List.of(List.of("0", "1")));
    fake.context.supervisor().start(fake.context.pods());
    fake.context.await(10_000, () -> fake.context.supervisor().areReady(fake.context.pods()));
    fake.events.clear();
  }

  private StepRunner.Result runRollingRestart() throws Exception {
    disks = new DiskLossSimulator(fake.context, model, new Guarantees(List.of()), true);
    return new RollingRestart(fake.context, model, disks).run();
  }

  private List<Prediction> predictionsFor(Capability promise) {
    return fake.context.predictions().stream()
        .filter(each -> each.promise() == promise)
        .toList();
  }

  @Test
  void replacesPodsOneByOneFromHighestOrdinal() throws Exception {
    startFakeCluster("smallest");
    fake.scheduleEvery(100, () -> fake.simulateTraffic("drill-0", "drill-1"));
    fake.simulateTraffic("drill-0", "drill-1");
    StepRunner.Result result = runRollingRestart();
    assertTrue(result.hasPassed(), result::toString);
    assertEquals(
        List.of("kafka-2", "kafka-2", "kafka-1", "kafka-1", "kafka-0", "kafka-0"),
        fake.events.stream().map(each -> each.substring(0, 7)).toList());
    Prediction writes = predictionsFor(Capability.WRITES).get(0);
    assertEquals(Optional.of(true), writes.observed());
    assertEquals(Optional.of(true), writes.model());
    assertEquals(Optional.of(Guarantees.WRITES_DURING_ROLLING_UPDATE), writes.guarantee());
    assertEquals(
        List.of("minReadySeconds", "readinessProbe.periodSeconds"),
        fake.context.localChanges().stream().map(each -> each.subject()).toList());
  }

  private long timeOfEvent(String event) {
    return fake.events.stream()
        .filter(each -> each.startsWith(event))
        .mapToLong(each -> Long.parseLong(each.substring(each.lastIndexOf(' ') + 1)))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void waitsForLaggingVoterBeforeNextPod() throws Exception {
    startFakeCluster("smallest");
    fake.scheduleEvery(100, () -> fake.simulateTraffic("drill-0"));
    fake.simulateTraffic("drill-0");
    long late = 9_000;
    fake.scheduleEvery(
        100, () -> fake.votersCaughtUp = fake.now() >= timeOfEvent("kafka-2 is asked") + late);
    fake.events.add("kafka-2 is asked to end at " + fake.now());
    assertTrue(runRollingRestart().hasPassed());
    assertTrue(
        timeOfEvent("kafka-1 is asked") >= timeOfEvent("kafka-2 is asked") + late,
        fake.events::toString);
    // Once all voters have caught up, each pod waits only for the previous pod's restart.
    assertTrue(
        timeOfEvent("kafka-0 is asked") < timeOfEvent("kafka-1 is asked") + 6_000,
        fake.events::toString);
  }

  @Test
  void updatesWorkloadsInParallel() throws Exception {
    startFakeCluster("dedicated");
    fake.scheduleEvery(100, () -> fake.simulateTraffic("drill-0"));
    fake.simulateTraffic("drill-0");
    assertTrue(runRollingRestart().hasPassed());
    assertEquals(12, fake.events.size());
    String first = fake.events.get(0);
    assertEquals(
        first.substring(first.indexOf(" is ")),
        fake.events.get(1).substring(fake.events.get(1).indexOf(" is ")));
  }

  @Test
  void restarterReplacesOnePodAtATimeAndControllersFirst() throws Exception {
    Path file = Files.writeString(directory.resolve("kafka.yaml"), """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: k}
        spec:
          version: 4.3.1
          restarter: true
          nodePools:
            b: {roles: [broker], replicas: 3, firstNodeId: 100, storage: {size: 10Gi}}
            c: {roles: [controller], replicas: 3, firstNodeId: 0, storage: {size: 10Gi}}
        """);
    Compilation compilation =
        KafkaCompiler.compile(directory, file, new Findings()).orElseThrow();
    Path deploy = directory.resolve("deploy");
    CaseFiles.replaceContents(deploy, compilation.bundles().get(0).files());
    startFakeCluster(LocalBundles.loadModel(deploy));
    fake.scheduleEvery(100, () -> fake.simulateTraffic("drill-0"));
    fake.simulateTraffic("drill-0");
    assertTrue(runRollingRestart().hasPassed());
    assertEquals(
        Stream.of("k-c-2", "k-c-1", "k-c-0", "k-b-2", "k-b-1", "k-b-0")
            .flatMap(pod -> Stream.of(pod, pod))
            .toList(),
        fake.events.stream().map(each -> each.substring(0, 5)).toList());
    Prediction writes = predictionsFor(Capability.WRITES).get(0);
    assertEquals("a rolling update", writes.event());
    assertEquals(Optional.of(Guarantees.WRITES_DURING_ROLLING_UPDATE), writes.guarantee());
  }

  @Test
  void passesWithHintWhenConcurrentUpdatesStopWrites() throws Exception {
    startFakeCluster("zones-and-disks");
    fake.scheduleEvery(110, () -> {
      if (fake.pods.stream().allMatch(pod -> pod.state() == State.READY)) {
        fake.simulateTraffic("drill-0");
      }
    });
    fake.simulateTraffic("drill-0");
    StepRunner.Result result = runRollingRestart();
    assertTrue(result.hasPassed(), result::toString);
    assertTrue(result.details().get(0).contains("Update one workload at a time"));
    Prediction writes = predictionsFor(Capability.WRITES).get(0);
    assertEquals("a rolling update of all workloads at once", writes.event());
    assertEquals(Optional.of(false), writes.observed());
    assertEquals(Optional.of(false), writes.model());
    assertEquals(Optional.empty(), writes.guarantee());
  }

  @Test
  void failsImplicitGuaranteeWhenWritesStop() throws Exception {
    startFakeCluster("smallest");
    // Simulate a partition whose only replica is on kafka-1: traffic succeeds only while that pod
    // is ready.
    fake.scheduleEvery(100, () -> {
      if (fake.pod("kafka-1").state() == State.READY) {
        fake.simulateTraffic("drill-0");
      }
    });
    fake.simulateTraffic("drill-0");
    StepRunner.Result result = runRollingRestart();
    assertFalse(result.hasPassed());
    Prediction writes = predictionsFor(Capability.WRITES).get(0);
    assertTrue(writes.violatesGuarantee());
    assertTrue(writes.isDisagreement());
    assertTrue(
        writes.measurement().contains("while kafka-1 was down, drill-0 accepted no writes for 15."),
        writes.measurement());
  }

  @Test
  void toleratesSlowPodStartup() throws Exception {
    startFakeCluster("smallest");
    fake.scheduleEvery(100, () -> fake.simulateTraffic("drill-0"));
    fake.simulateTraffic("drill-0");
    fake.pod("kafka-2").boot = 120_000;
    StepRunner.Result result = runRollingRestart();
    assertTrue(result.hasPassed(), result::toString);
  }

  @Test
  void abortsWhenPodDoesNotBecomeReady() throws Exception {
    startFakeCluster("smallest");
    fake.scheduleEvery(100, () -> fake.simulateTraffic("drill-0"));
    fake.simulateTraffic("drill-0");
    fake.pod("kafka-2").boots = false;
    fake.pod("kafka-2").errors = List.of("ERROR no space left");
    StepRunner.Result result = runRollingRestart();
    assertFalse(result.hasPassed());
    assertTrue(result.details().get(0).contains("kafka-2 was still not ready"), result::toString);
    assertTrue(result.details().get(0).contains("ERROR no space left"));
    assertTrue(result.summary().startsWith("replaced 0 of 3 pods"));
  }

  @Test
  void emptiesEphemeralVolumesOnReplacement() throws Exception {
    startFakeCluster(LocalBundles.loadHandWritten(
        "script",
        directory,
        "          name: events-start-1\n  volumeClaimTemplates:",
        "          name: events-start-1\n      - {name: data, emptyDir: {}}\n  formerTemplates:"));
    fake.scheduleEvery(100, () -> fake.simulateTraffic("drill-0"));
    fake.simulateTraffic("drill-0");
    assertTrue(runRollingRestart().hasPassed());
    assertEquals(
        List.of("events-2", "events-1", "events-0"),
        fake.events.stream()
            .filter(each -> each.contains("has empty disks"))
            .map(each -> each.substring(0, 8))
            .toList());
    // With three replicas and one pod down at a time, no record is lost.
    assertEquals(Optional.of(true), disks.predictRecordsSurvive());
  }

  @Test
  void keepsPersistentVolumesOnReplacement() throws Exception {
    startFakeCluster(LocalBundles.loadHandWritten("script"));
    fake.scheduleEvery(100, () -> fake.simulateTraffic("drill-0"));
    fake.simulateTraffic("drill-0");
    assertTrue(runRollingRestart().hasPassed());
    assertTrue(fake.events.stream().noneMatch(each -> each.contains("has empty disks")));
  }
}
