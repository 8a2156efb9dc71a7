package io.github.kafkak3s.power;

import static io.github.kafkak3s.TextAssertions.assertContainsAll;
import static io.github.kafkak3s.power.PowerCutCases.CONTROLLER;
import static io.github.kafkak3s.power.PoweredCluster.TOPIC;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.node.common.LogFiles;
import io.github.kafkak3s.program.SyncedFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Damaged and old disks, in a cluster of {@link PowerCutCases#DEDICATED}. Each case begins and ends
 * with all pods running.
 */
final class DamageCases {
  private static final String[] ALL_PODS = {CONTROLLER, "kafka-0", "kafka-1", "kafka-2"};
  private static final String STARTED = "Kafka Server started";
  private static final String FIRST_SEGMENT = "0".repeat(20) + ".log";

  // Positions within a batch.
  private static final int LENGTH = 8;
  private static final int RECORDS = 65;

  private final PoweredCluster cluster;

  DamageCases(PoweredCluster cluster) {
    this.cluster = cluster;
  }

  /** Recovery cuts the log of the broker that Kafka waits for. */
  void lastLeaderHasDamagedSegment() throws Exception {
    cluster.administer("create cut 2,0,1", "produce cut 50 10");
    cutPowerWithBrokerTwoLast();
    flipBit("kafka-2", "cut-0", 5, RECORDS);

    bootAll();
    assertContainsAll(cluster.node("kafka-2").log(), "ends at offset 5, but had reached offset 50");
    assertEquals(50, cluster.sumEndOffsets("cut"));
  }

  void agentReportsHooksAndEvidence() throws Exception {
    Path usage = cluster.node("kafka-0").directory().resolve("usage");
    List<String> expected = List.of(
        "hook.index-check=1",
        "hook.log-comparison=1",
        "hook.transaction-markers=1",
        "producerIds=");
    Polling.until(
        () -> Files.exists(usage) ? Files.readString(usage) : "",
        text -> expected.stream().allMatch(text::contains) && !text.contains("failing."));
    Path stamp = cluster.logDirectories("kafka-0").get(0).resolve("last-report");
    assertTrue(Long.parseLong(Files.readString(stamp)) > 0);
  }

  /** Kafka no longer lists the logs of a failed disk. Run it last. */
  void verificationFailsWithOfflineDisk() throws Exception {
    Polling.until(
        () -> cluster.runReplicasScript("kafka-0", "verify"), result -> result.exitCode() == 0);
    Path disk = cluster.logDirectories("kafka-1").get(1);
    Files.move(disk, disk.resolveSibling("removed"));
    cluster.node("kafka-1").awaitLog("Stopping serving logs in dir");

    Polling.until(
        () -> cluster.runReplicasScript("kafka-0", "verify").output(),
        output -> output.contains("kafka-0: intact") && output.contains("kafka-1: not verified"));
    assertContainsAll(cluster.node("kafka-1").log(), "A log directory is offline");
  }

  /** The image is too recent for the disk's own files to show its age. */
  void lastLeaderHasOldDisk() throws Exception {
    cluster.administer("create aged 2,0,1", "produce aged 20 10");
    Path segment = replica("kafka-2", "aged-0").resolve(FIRST_SEGMENT);
    Map<Path, byte[]> image = new HashMap<>();
    Path disk = segment.getParent().getParent();
    for (Path file : List.of(
        segment,
        disk.resolve("replication-offset-checkpoint"),
        disk.resolve("recovery-point-offset-checkpoint"))) {
      image.put(file, Files.readAllBytes(file));
    }
    cluster.administer("produce aged 20 10");
    cutPowerWithBrokerTwoLast();
    for (Map.Entry<Path, byte[]> file : image.entrySet()) {
      Files.write(file.getKey(), file.getValue());
    }

    bootAll();
    assertEquals(40, cluster.sumEndOffsets("aged"));
  }

  /** Broker 1 lags, broker 0 is damaged, and only the absent broker has all records. */
  void shortenedReplicaLosesItsEvidence() throws Exception {
    cluster.administer("create proven 2,0,1", "produce proven 10 10");
    cluster.cutPower("kafka-1");
    cluster.awaitInSync(0, 2);
    cluster.administer("produce proven 10 10");
    cluster.cutPower("kafka-0");
    cluster.awaitInSync(2);
    cluster.cutPower("kafka-2", CONTROLLER);
    flipBit("kafka-0", "proven-0", 12, RECORDS);

    cluster.boot(CONTROLLER, "kafka-0", "kafka-1");
    cluster.node("kafka-0").awaitLog("the leader of " + TOPIC).awaitLog("proven-0 stays offline");
    bootAll();
    assertEquals(20, cluster.sumEndOffsets("proven"));
  }

  /** A new replica copies the gap behind a wrong length, and then has valid checksums. */
  void repairsDamagedLeaderAndCopiedGap() throws Exception {
    createWithClosedSegment("holed", "0,2");
    List<ByteBuffer> original = batches("kafka-2", "holed-0");
    flipBit("kafka-0", "holed-0", 2, LENGTH);
    cluster.administer("move holed 0,1,2");
    cluster.awaitPartitions("holed", each -> each.inSync().size() == 3);

    assertContainsAll(
        run(1, "kafka-2", "verify"), "kafka-0: damaged", "kafka-1: damaged", "kafka-2: intact");
    assertContainsAll(run(0, "kafka-1", "repair holed-0"), "Repaired holed-0");
    assertEquals(original, batches("kafka-0", "holed-0"));
    assertEquals(original, batches("kafka-1", "holed-0"));
    assertEquals(
        List.of(0, 1, 2),
        List.copyOf(cluster.client().partitions("holed").get(0).replicas()));
  }

  /** The pod of a repair has been killed after it removed a replica. */
  void interruptedRepairRestoresReplicas() throws Exception {
    cluster.administer("create halted 0,1,2", "produce halted 5 10", "move halted 1,2");
    String metadata =
        Files.readString(replica("kafka-1", "halted-0").resolve("partition.metadata"));
    String topicId = metadata.substring(metadata.lastIndexOf(' ')).strip();
    Path saved = cluster.logDirectories("kafka-1").get(0).resolve("assignment-before-repair");
    SyncedFiles.write(saved, "halted-0 " + topicId + " 0,1,2");

    Polling.until("the agent has restored the assignment", () -> !Files.exists(saved));
    cluster.awaitPartitions("halted", each -> each.inSync().size() == 3);
    assertEquals(5, batches("kafka-0", "halted-0").size());
  }

  /** The damaged file is the last place that has the records. */
  void refusesRepairFromReplicaThatCopiedGap() throws Exception {
    createWithClosedSegment("last", "0");
    flipBit("kafka-0", "last-0", 2, LENGTH);
    assertContainsAll(run(1, "kafka-0", "repair last-0"), "Nothing was changed", "backup");
    cluster.administer("move last 0,1");
    cluster.awaitPartitions("last", each -> each.inSync().size() == 2);

    assertContainsAll(run(1, "kafka-0", "repair last-0"), "Nothing was changed", "backup");
    assertContainsAll(run(1, "kafka-0", "repair missing-0"), "There is no partition missing-0");
  }

  void soundReplicasRaiseNoAlarm() throws Exception {
    cluster.write();
    cluster.assertNoRecordLost();
    assertEquals(
        "kafka-0: intact\nkafka-1: intact\nkafka-2: intact\n", run(0, "kafka-0", "verify"));
    assertEquals(CONTROLLER + ": intact\n", run(0, CONTROLLER, "verify"));
  }

  /**
   * The same restart finds a replica without its topic id, as after a cut during its creation.
   * Kafka replaces that stray log, and the agent must see the new one.
   */
  void zeroedTimeIndexExpiresNothing() throws Exception {
    cluster.administer("create stray 0,1");
    createWithClosedSegment("dated", "1");
    List<ByteBuffer> original = batches("kafka-1", "dated-0");
    cluster.cutPower("kafka-1");
    Path index = replica("kafka-1", "dated-0").resolve(FIRST_SEGMENT.replace(".log", ".timeindex"));
    Files.write(index, new byte[(int) Files.size(index)]);
    Files.delete(replica("kafka-1", "stray-0").resolve("partition.metadata"));

    bootAll();
    assertContainsAll(cluster.node("kafka-1").log(), "Rebuilt the time index of dated-0");
    // The agent notices the start of its broker within seconds.
    Polling.until(
        () -> cluster.runReplicasScript("kafka-1", "verify dated-0"),
        result -> result.exitCode() == 0);
    assertContainsAll(run(0, "kafka-1", "verify stray-0"), "kafka-1: intact");
    assertEquals(original, batches("kafka-1", "dated-0"));
  }

  /**
   * A second installation forms on empty disks, and then a disk of the first one returns. Run it
   * last.
   */
  void diskOfEarlierInstallationDoesNotJoin() throws Exception {
    cluster.administer("create earlier 2", "produce earlier 5 10");
    Path lineage = cluster.logDirectories(CONTROLLER).get(0).resolve("lineage");
    Stream.of(ALL_PODS).forEach(pod -> cluster.node(pod).kill());
    cluster.emptyDisks(CONTROLLER);
    cluster.boot(CONTROLLER);
    Polling.until("the new controller has a lineage", () -> Files.exists(lineage));

    cluster.boot("kafka-2");
    cluster
        .node("kafka-2")
        .awaitLog("from another installation than a disk of " + CONTROLLER)
        .kill();
    assertEquals(5, batches("kafka-2", "earlier-0").size());
    cluster.emptyDisks("kafka-2");
    cluster.boot("kafka-2");
    cluster.node("kafka-2").awaitLog(STARTED);
  }

  private void createWithClosedSegment(String topic, String replicas) throws Exception {
    cluster.administer(
        "create " + topic + " " + replicas,
        "topic-config " + topic + " segment.bytes 1048576",
        "produce " + topic + " 15 100000");
  }

  private void cutPowerWithBrokerTwoLast() throws Exception {
    cluster.cutPower("kafka-0", "kafka-1");
    cluster.awaitInSync(2);
    cluster.cutPower("kafka-2", CONTROLLER);
  }

  private void bootAll() throws Exception {
    cluster.boot(
        Stream.of(ALL_PODS).filter(pod -> !cluster.node(pod).isRunning()).toArray(String[]::new));
    for (String pod : ALL_PODS) {
      cluster.node(pod).awaitLog(STARTED);
    }
    cluster.awaitInSync(0, 1, 2);
  }

  private String run(int exitCode, String pod, String arguments) throws Exception {
    BareNode.ProcessResult result = cluster.runReplicasScript(pod, arguments);
    assertEquals(exitCode, result.exitCode(), result::toString);
    return result.output();
  }

  private Path replica(String pod, String partition) {
    return cluster.logDirectories(pod).stream()
        .map(each -> each.resolve(partition))
        .filter(Files::exists)
        .findFirst()
        .orElseThrow();
  }

  private List<ByteBuffer> batches(String pod, String partition) throws IOException {
    List<ByteBuffer> batches = new ArrayList<>();
    for (Path segment : LogFiles.segments(replica(pod, partition)).values()) {
      ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(segment));
      for (int at = 0; at < bytes.limit(); at += UnsyncedTails.batchBytes(bytes, at)) {
        batches.add(bytes.slice(at, UnsyncedTails.batchBytes(bytes, at)));
      }
    }
    return batches;
  }

  /** Changes a replica's first segment, whose batches all have the same size. */
  private void flipBit(String pod, String partition, int batch, int position) throws IOException {
    Path segment = replica(pod, partition).resolve(FIRST_SEGMENT);
    ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(segment));
    bytes.array()[batch * UnsyncedTails.batchBytes(bytes, 0) + position] ^= 1;
    Files.write(segment, bytes.array(), StandardOpenOption.WRITE);
  }
}
