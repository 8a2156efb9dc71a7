package io.github.kafkak3s.brokers.rehearse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.brokers.local.LocalBundles;
import io.github.kafkak3s.manifests.ManifestModel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TopicSetupTest {
  @TempDir
  Path directory;

  private final List<List<String>> created = new ArrayList<>();
  private FakeCluster fake;

  /** Starts a fake cluster that creates topics with the given replica count and minimum ISR. */
  private void startFakeCluster(String golden, String replicas, String minIsr) throws Exception {
    startFakeCluster(LocalBundles.loadGolden(golden), replicas, minIsr);
  }

  private void startFakeCluster(ManifestModel bundle, String replicas, String minIsr)
      throws Exception {
    fake = new FakeCluster(bundle.clusters().get(0), 500_000);
    fake.context.supervisor().start(fake.context.pods());
    fake.stubResponse("create", arguments -> {
      created.add(arguments);
      return List.of(List.of(arguments.get(1), replicas, minIsr, "DYNAMIC_DEFAULT_BROKER_CONFIG"));
    });
    fake.stubResponse("traffic", topics -> {
      for (String topic : topics) {
        int partitions = Integer.parseInt(topic.substring(topic.indexOf('=') + 1));
        for (int i = 0; i < partitions; i++) {
          String partition = topic.substring(0, topic.indexOf('=')) + "-" + i;
          fake.recorder.recordPartitionState(partition, 0, "0", "0", fake.now());
          fake.scheduleEvery(100, () -> fake.simulateTraffic(partition));
        }
      }
      return List.of();
    });
    fake.stubResponse("group", each -> List.of(List.of("0")));
    fake.stubResponse("transaction", each -> List.of(List.of("committed")));
  }

  private static List<Boolean> observedOutcomes(FakeCluster fake) {
    return fake.context.predictions().stream()
        .map(claim -> claim.observed().get())
        .toList();
  }

  @Test
  void createsOneTopicWhenAllSettingsMatch() throws Exception {
    startFakeCluster("smallest", "3", "2");
    StepRunner.Result result = new TopicSetup(fake.context).run();
    assertTrue(result.hasPassed(), result::toString);
    assertEquals(List.of(List.of("drill", "3", "-1")), created);
    assertEquals(new RehearsalContext.Topic(3, 3, 2), fake.context.topics().get("drill"));
    assertEquals(List.of(true), observedOutcomes(fake));
    assertEquals(
        "created 1 test topic with 3 partitions. Writes, reads, a consumer group and a"
            + " transaction worked",
        result.summary());
  }

  @Test
  void failsAndReportsModelMismatchOnUnexpectedMinIsr() throws Exception {
    startFakeCluster("smallest", "3", "1");
    StepRunner.Result result = new TopicSetup(fake.context).run();
    assertFalse(result.hasPassed());
    assertTrue(
        result
            .details()
            .get(0)
            .startsWith(
                "the brokers' configuration specifies 3 replicas and min.insync.replicas 2, but a new topic has"
                    + " 3 replicas, min.insync.replicas 1 (DYNAMIC_DEFAULT_BROKER_CONFIG)"),
        result::toString);
    assertTrue(fake.context.predictions().stream().allMatch(Prediction::isDisagreement));
    assertTrue(fake.context.predictions().stream().allMatch(Prediction::violatesGuarantee));
  }

  @Test
  void createsTopicForEachDistinctReplicationSetting() throws Exception {
    SortedMap<String, String> texts =
        CaseFiles.readFiles(CaseFiles.groupDirectory("bundles").resolve("smallest/deploy"));
    texts.replaceAll((file, text) ->
        text.replace("offsets.topic.replication.factor=3", "offsets.topic.replication.factor=2"));
    CaseFiles.replaceContents(directory, texts);
    startFakeCluster(LocalBundles.loadModel(directory), "3", "2");
    fake.stubResponse("create", arguments -> {
      created.add(arguments);
      boolean isDefault = arguments.get(2).equals("-1");
      return List.of(List.of("3", isDefault ? "3" : arguments.get(2), "2", "any"));
    });
    StepRunner.Result result = new TopicSetup(fake.context).run();
    assertTrue(result.hasPassed(), result::toString);
    assertEquals(
        List.of(
            List.of("drill", "3", "-1"),
            List.of("drill-consumer-offsets", "3", "2", "min.insync.replicas=2")),
        created);
    assertEquals(6, fake.ledger.partitionCount());
    assertEquals(
        "a topic is created with the settings of __consumer_offsets",
        fake.context.predictions().get(1).event());
  }

  @Test
  void reportsHangingConsumerGroups() throws Exception {
    startFakeCluster("smallest", "3", "2");
    fake.stubResponse("group", each -> {
      throw new IllegalStateException("TimeoutException: Timeout expired");
    });
    StepRunner.Result result = new TopicSetup(fake.context).run();
    assertEquals(
        List.of("consumer groups do not work. No offset could be committed in 45.0 s:"
            + " TimeoutException: Timeout expired"),
        result.details());
  }

  @Test
  void reportsPartitionsWithoutAcknowledgements() throws Exception {
    startFakeCluster("smallest", "3", "2");
    fake.stubResponse("traffic", each -> {
      fake.scheduleEvery(100, () -> fake.simulateTraffic("drill-0", "drill-1"));
      fake.ledger.recordSend("drill-2", 0, fake.now());
      fake.ledger.recordProbeRead("drill-2", fake.now() + 50_000);
      return List.of();
    });
    StepRunner.Result result = new TopicSetup(fake.context).run();
    assertEquals(
        List.of(
            "all pods are running, but some partitions did not work within 45.1 s. Partitions without writes: drill-2. Partitions without reads: none"),
        result.details());
  }

  @Test
  void skipsTrafficWhenTopicCreationFails() throws Exception {
    startFakeCluster("smallest", "3", "2");
    fake.stubResponse("create", each -> {
      throw new IllegalStateException(
          "InvalidReplicationFactorException: Unable to replicate the partition 3 time(s)");
    });
    StepRunner.Result result = new TopicSetup(fake.context).run();
    assertFalse(result.hasPassed());
    assertEquals("no topic could be created", result.summary());
    assertEquals(0, fake.ledger.partitionCount());
    assertEquals(Optional.of(false), fake.context.predictions().get(0).observed());
  }
}
