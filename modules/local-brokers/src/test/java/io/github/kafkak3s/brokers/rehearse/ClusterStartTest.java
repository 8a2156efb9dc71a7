package io.github.kafkak3s.brokers.rehearse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.brokers.local.LocalBundles;
import io.github.kafkak3s.compiler.SampleBundles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterStartTest {
  @TempDir
  Path directory;

  private FakeCluster fake;

  @BeforeEach
  void createThreeNodeCluster() throws Exception {
    fake = new FakeCluster(LocalBundles.loadGolden("smallest").clusters().get(0), 500_000);
    stubClusterState("0", List.of("0", "1", "2"), "0", "1", "2");
  }

  /** Stubs the quorum leader, the voters and the registered brokers. */
  private void stubClusterState(String leader, List<String> voters, String... brokers) {
    fake.stubResponse("quorum", each -> {
      List<List<String>> rows = new ArrayList<>(List.of(List.of(leader)));
      voters.forEach(voter -> rows.add(List.of(voter, "20")));
      return rows;
    });
    fake.stubResponse("cluster", each -> {
      List<List<String>> rows = new ArrayList<>();
      for (String broker : brokers) {
        rows.add(List.of(broker, "kafka-" + broker, "9092", ""));
      }
      return rows;
    });
  }

  private StepRunner.Result runStartStep() throws Exception {
    return new ClusterStart(fake.context).run();
  }

  private void assertFailsWith(String text, StepRunner.Result result) {
    assertFalse(result.hasPassed());
    assertTrue(result.details().stream().anyMatch(line -> line.contains(text)), result::toString);
  }

  @Test
  void startsAllPodsAtOnceWithParallelPolicy() throws Exception {
    StepRunner.Result result = runStartStep();
    assertTrue(result.hasPassed(), result::toString);
    assertEquals(List.of(), result.details());
    assertTrue(fake.events.containsAll(
        List.of("kafka-0 starts at 0", "kafka-1 starts at 0", "kafka-2 starts at 0")));
    assertEquals("3 pods formed a cluster in 3.0 s, led by kafka-0", result.summary());
  }

  /** Makes broker 0 refuse connections until the given time, although it is registered. */
  private void refuseConnectionsUntil(long ms) {
    fake.stubResponse(
        "cluster",
        each -> List.of(
            List.of("0", "kafka-0", "9092", fake.now() < ms ? "Connection refused" : ""),
            List.of("1", "kafka-1", "9092", ""),
            List.of("2", "kafka-2", "9092", "")));
  }

  @Test
  void toleratesBriefConnectionRefusalAfterRegistration() throws Exception {
    refuseConnectionsUntil(6_000);
    StepRunner.Result result = runStartStep();
    assertTrue(result.hasPassed(), result::toString);
  }

  @Test
  void reportsUnreachableBroker() throws Exception {
    refuseConnectionsUntil(Long.MAX_VALUE);
    assertFailsWith(
        "broker 0 cannot be reached at its advertised address kafka-0:9092: Connection"
            + " refused",
        runStartStep());
    assertTrue(fake.now() < 15_000);
  }

  @Test
  void restartsCrashedPodWithBackoff() throws Exception {
    FakeCluster.FakePod pod = fake.pod("kafka-1");
    fake.scheduleAfter(1_000, () -> pod.crash(1));
    fake.scheduleAfter(12_000, () -> pod.crash(1));
    StepRunner.Result result = runStartStep();
    assertTrue(result.hasPassed(), result::toString);
    assertEquals(
        List.of("kafka-1 starts at 0", "kafka-1 starts at 11000", "kafka-1 starts at 32000"),
        fake.events.stream().filter(each -> each.startsWith("kafka-1")).toList());
  }

  @Test
  void failsFastWhenAllPodsFail() throws Exception {
    fake.pods.forEach(pod -> {
      pod.refusal = Optional.of("the metadata disk is empty");
    });
    stubClusterState("-1", List.of());
    StepRunner.Result result = runStartStep();
    assertTrue(fake.now() < 10_000);
    assertFailsWith(
        "kafka-2 did not start, because its disk could not be formatted: the metadata disk is empty",
        result);
  }

  @Test
  void reportsExitCodeAndLogWhenPodCrashes() throws Exception {
    FakeCluster.FakePod pod = fake.pod("kafka-2");
    pod.boots = false;
    pod.errors = List.of("ERROR Exiting Kafka due to fatal exception");
    fake.scheduleEvery(700, () -> {
      if (pod.state() == io.github.kafkak3s.brokers.local.PodHandle.State.STARTING) {
        pod.crash(1);
      }
    });
    stubClusterState("0", List.of("0", "1", "2"), "0", "1");
    StepRunner.Result result = runStartStep();
    assertFailsWith("kafka-2 exited 3 times", result);
    assertFailsWith("with exit code 1; ERROR Exiting Kafka due to fatal exception", result);
    assertFailsWith("these brokers are not registered and ready: 2 (ready brokers: 0, 1)", result);
  }

  @Test
  void failsWhenVotersDifferFromControllers() throws Exception {
    stubClusterState("1", List.of("1"), "0", "1", "2");
    assertFailsWith(
        "the quorum led by node 1 has the voters 1, but the controllers are 0, 1, 2",
        runStartStep());
  }

  @Test
  void reportsAbsentVoterWhenQuorumHasNoLeader() throws Exception {
    SortedMap<String, String> files =
        new TreeMap<>(CaseFiles.readFiles(SampleBundles.bundle("three-combined")));
    files.replaceAll((name, text) -> text.replace("node.id=2\n", "node.id=1\n"));
    CaseFiles.replaceContents(directory, files);
    fake = new FakeCluster(LocalBundles.loadModel(directory).clusters().get(0), 500_000);
    stubClusterState("-1", List.of());
    assertFailsWith("no controller has the node id of these voters: 2", runStartStep());
  }

  @Test
  void reportsVotersThatNeverFetched() throws Exception {
    fake.stubResponse(
        "quorum",
        each -> List.of(List.of("0"), List.of("0", "90"), List.of("1", "89"), List.of("2", "-1")));
    assertFailsWith(
        "node 0 leads the quorum, but these voters have never fetched from it: 2", runStartStep());
  }

  @Test
  void reportsUnresolvableAdvertisedAddress() throws Exception {
    fake.stubResponse(
        "cluster",
        each -> List.of(
            List.of("0", "kafka-0.a", "9092", ""),
            List.of("1", "kafka-1.b", "9092", "its name is not known"),
            List.of("2", "kafka-2.a", "9092", "")));
    assertFailsWith(
        "broker 1 cannot be reached at its advertised address kafka-1.b:9092: its name is"
            + " not known",
        runStartStep());
  }

  @Test
  void explainsRecognizedKafkaLogMessages() throws Exception {
    fake.pod("kafka-1").log = Files.writeString(
        directory.resolve("log"), "WARN unexpected error code INCONSISTENT_CLUSTER_ID in FETCH");
    fake.stubResponse(
        "quorum",
        each -> List.of(List.of("0"), List.of("0", "90"), List.of("1", "-1"), List.of("2", "80")));
    assertFailsWith(
        "kafka-1 is running; its disk is formatted for a different cluster id", runStartStep());
  }

  @Test
  void stopsAtRehearsalTimeout() throws Exception {
    fake = new FakeCluster(LocalBundles.loadGolden("smallest").clusters().get(0), 20_000);
    assertThrows(RehearsalTimeoutException.class, this::runStartStep);
    assertTrue(fake.now() < 21_000);
  }
}
