package io.github.kafkak3s.backup;

import static io.github.kafkak3s.TextAssertions.assertContains;
import static io.github.kafkak3s.backup.BackupCluster.PASSWORD;
import static io.github.kafkak3s.backup.BackupWorkload.COMPACTED_TOPIC;
import static io.github.kafkak3s.backup.BackupWorkload.GROUP;
import static io.github.kafkak3s.backup.BackupWorkload.NON_TRANSACTIONAL_TOPIC;
import static io.github.kafkak3s.backup.BackupWorkload.PARTITIONS;
import static io.github.kafkak3s.backup.BackupWorkload.TOPICS;
import static io.github.kafkak3s.backup.BackupWorkload.TRANSACTIONAL_TOPIC;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.backup.BackupCluster.ChildProcess;
import io.github.kafkak3s.backup.job.Requests;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.DynamicTest;

/**
 * Test cases that run the backup program against real brokers, with real restic. Each case depends
 * on the state left by the previous cases.
 */
final class BackupCases {
  private static final int EXIT_RETRIABLE = 1;
  private static final int EXIT_PERMANENT_FAILURE = 2;

  /**
   * The name of a topic in which the record at offset n has the timestamp {@link #historyStart} +
   * n.
   */
  private static final String HISTORY_TOPIC = "history";

  private static final TopicPartition HISTORY_PARTITION = new TopicPartition(HISTORY_TOPIC, 0);

  private final long historyStart = Instant.now().minus(Duration.ofDays(3)).toEpochMilli();
  private final String release;
  private BackupCluster cluster;
  private boolean isIntact = true;
  private String written;
  private Instant restorePoint;

  private BackupCases(String release) {
    Requirement.RESTIC.check();
    this.release = release;
  }

  static Stream<DynamicTest> basicCases(String release) {
    return new BackupCases(release).basicCasesFollowedBy();
  }

  static Stream<DynamicTest> basicAndRestartCases(String release) {
    BackupCases cases = new BackupCases(release);
    return cases.basicCasesFollowedBy(
        dynamicTest("resumes after a kill", cases::resumesRestoreAfterKill),
        dynamicTest("keeps the records when brokers crash", cases::keepsRecordsWhenBrokersCrash));
  }

  static Stream<DynamicTest> basicAndFailureCases(String release) {
    BackupCases cases = new BackupCases(release);
    return cases.basicCasesFollowedBy(
        dynamicTest(
            "keeps the provisioner from creating empty topics",
            cases::provisionerDoesNotRecreateBackedUpTopic),
        dynamicTest("never overwrites a topic", cases::neverOverwritesTopic),
        dynamicTest(
            "suspends retention of expired records", cases::suspendsRetentionUntilRestoreIsRemoved),
        dynamicTest("finishes a failed restore from another time", cases::finishesFailedRestore),
        dynamicTest("restores backups of the first release", cases::restoresFirstRelease),
        dynamicTest("reports a wrong password", cases::reportsWrongPassword),
        dynamicTest("reports an unreachable repository", cases::reportsUnreachableRepository),
        dynamicTest("removes the links when stopped", cases::removesLinksWhenStopped),
        dynamicTest("refuses a backup that lacks a segment", cases::refusesMissingSegment),
        dynamicTest("prunes and checks the repository", cases::prunesAndChecksRepository));
  }

  private Stream<DynamicTest> basicCasesFollowedBy(DynamicTest... additionalCases) {
    Stream<DynamicTest> basic = Stream.of(
        dynamicTest("backs up during writes", this::backsUpDuringWrites),
        dynamicTest("restores offsets and groups", this::restoresOffsetsAndGroups),
        dynamicTest("restores start offsets and indexes", this::restoresStartOffsetsAndIndexes),
        dynamicTest("does nothing when repeated", this::repeatedRestoreChangesNothing));
    return Stream.concat(basic, Stream.of(additionalCases))
        .map(this::skipAfterFailure)
        .onClose(this::close);
  }

  private DynamicTest skipAfterFailure(DynamicTest test) {
    return dynamicTest(test.getDisplayName(), () -> {
      assumeTrue(isIntact, "an earlier case has failed");
      isIntact = false;
      test.getExecutable().execute();
      isIntact = true;
    });
  }

  private void backsUpDuringWrites() throws Exception {
    cluster = new BackupCluster(release);
    Map<String, String> compacted =
        Map.of("cleanup.policy", "compact", "segment.ms", "500", "min.cleanable.dirty.ratio", "0");
    cluster
        .admin()
        .createTopics(List.of(
            // This topic has only one replica, so its partitions end up in the backups of different
            // brokers.
            new NewTopic(NON_TRANSACTIONAL_TOPIC, PARTITIONS, (short) 1),
            new NewTopic(TRANSACTIONAL_TOPIC, PARTITIONS, (short) 2)
                .configs(Map.of("segment.ms", "1000", "min.insync.replicas", "2")),
            new NewTopic(COMPACTED_TOPIC, PARTITIONS, (short) 2).configs(compacted),
            new NewTopic(HISTORY_TOPIC, 1, (short) 2)))
        .all()
        .get();
    ChildProcess writer = cluster.startWorkload("write", TOPICS);
    writeHistory();
    written = writer.awaitOutput(BackupWorkload.READY_MESSAGE).output();
    // Both brokers find no repository, and only one of them may create it.
    ChildProcess first = cluster.startBackupProgram("backup", 0, PASSWORD);
    cluster.startBackupProgram("backup", 1, PASSWORD).awaitExit(0);
    first.awaitExit(0);
    restorePoint = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    writer.kill();
    assertNoLinks();
  }

  private void writeHistory() throws Exception {
    // Send one request at a time. If a new partition rejects the first batch but accepts the
    // second, the first can never be retried in order.
    Map<String, Object> config = Map.of(
        "bootstrap.servers", cluster.bootstrapServers(),
        "batch.size", "2000",
        "max.in.flight.requests.per.connection", "1");
    List<Future<?>> writes = new ArrayList<>();
    try (Producer<String, String> producer =
        new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      for (int n = 0; n < 1000; n++) {
        writes.add(producer.send(
            new ProducerRecord<>(HISTORY_TOPIC, 0, historyStart + n, "", "-".repeat(200))));
      }
    }
    for (Future<?> write : writes) {
      write.get();
    }
    cluster
        .admin()
        .deleteRecords(Map.of(HISTORY_PARTITION, RecordsToDelete.beforeOffset(100)))
        .all()
        .get();
  }

  private void restoresOffsetsAndGroups() throws Exception {
    deleteTopics(NON_TRANSACTIONAL_TOPIC, TRANSACTIONAL_TOPIC, COMPACTED_TOPIC, HISTORY_TOPIC);
    String log = startRestore("all").awaitExit(0);
    assertFalse(log.contains("backups of different times"), log);
    assertFalse(log.contains("older than retention.ms"), log);
    // A restore that cannot save its marker only warns.
    assertContains("restored=all", cluster.restic("snapshots", "--json"));
    RestoreAudit audit = auditRestoredTopics(TOPICS);
    System.out.println("Kafka " + release + ": " + audit);
    assertTrue(audit.abortedRecords() > 0, audit::toString);
    awaitInSyncReplicas(TRANSACTIONAL_TOPIC, 2);
    awaitInSyncReplicas(NON_TRANSACTIONAL_TOPIC, 1);
  }

  private void restoresStartOffsetsAndIndexes() throws Exception {
    assertEquals(100, fetchHistoryTopicOffset(OffsetSpec.earliest()));
    assertEquals(1000, fetchHistoryTopicOffset(OffsetSpec.latest()));
    for (int offset = 100; offset < 1000; offset += 29) {
      assertEquals(offset, fetchHistoryTopicOffset(OffsetSpec.forTimestamp(historyStart + offset)));
    }
    String log = cluster.broker(0).log();
    assertFalse(log.contains("rebuilding index files"), "the broker has rejected an index");
  }

  private void repeatedRestoreChangesNothing() throws Exception {
    deleteTopics(HISTORY_TOPIC);
    assertContains("has already run", startRestore("all").awaitExit(0));
    assertFalse(listTopics().contains(HISTORY_TOPIC));
  }

  private void resumesRestoreAfterKill() throws Exception {
    deleteTopics(TRANSACTIONAL_TOPIC);
    String selection = "restore/topic/payments=payments";
    try (Consumer<String, String> consumer = new KafkaConsumer<>(
        Map.of(
            "bootstrap.servers",
            cluster.bootstrapServers(),
            "group.id",
            GROUP,
            "enable.auto.commit",
            "false"),
        new StringDeserializer(),
        new StringDeserializer())) {
      consumer.subscribe(List.of(NON_TRANSACTIONAL_TOPIC));
      Polling.until(
          "the consumer",
          () -> !consumer.poll(Duration.ofMillis(100)).isEmpty()
              || !consumer.assignment().isEmpty());
      startRestore("killed", selection)
          .awaitOutput("Stop the consumers of these groups: " + GROUP)
          .kill();
      assertFalse(listTopics().contains(TRANSACTIONAL_TOPIC));
    }
    ChildProcess interrupted = startRestore("killed", selection);
    Polling.until("the topic", () -> listTopics().contains(TRANSACTIONAL_TOPIC));
    interrupted.kill();
    startRestore("killed", selection).awaitExit(0);
    auditRestoredTopics(List.of(TRANSACTIONAL_TOPIC));
    awaitInSyncReplicas(TRANSACTIONAL_TOPIC, 2);
  }

  /**
   * Tests that restored records survive broker crashes. One broker also starts with a partition
   * directory that belongs to no topic, which an interrupted restore can leave behind.
   */
  private void keepsRecordsWhenBrokersCrash() throws Exception {
    ChildProcess writer = cluster.startWorkload("write", List.of(COMPACTED_TOPIC));
    String more = writer.awaitOutput(BackupWorkload.READY_MESSAGE).output();
    writer.kill();
    Path orphan = Files.createDirectory(cluster.logDirectory(0, 1).resolve("orphan-0"));
    for (String suffix : List.of(".log", ".index", ".timeindex")) {
      Files.createFile(orphan.resolve("00000000000000000007" + suffix));
    }
    Files.createFile(orphan.resolve("kafka-k3s-restore"));
    for (int broker = 0; broker < 2; broker++) {
      cluster.broker(broker).kill().start().awaitLog("Kafka Server started");
      awaitInSyncReplicas(TRANSACTIONAL_TOPIC, 2);
      awaitInSyncReplicas(COMPACTED_TOPIC, 2);
    }
    auditRestoredTopics(List.of(NON_TRANSACTIONAL_TOPIC, TRANSACTIONAL_TOPIC));
    List<String> compacted = List.of(COMPACTED_TOPIC);
    RestoreAudit.of(more, cluster.startWorkload("read", compacted).awaitExit(0), compacted)
        .assertNothingLost();
  }

  private void provisionerDoesNotRecreateBackedUpTopic() throws Exception {
    deleteTopics(COMPACTED_TOPIC);
    String topic = "topic customers cleanup.policy=compact";
    assertContains(
        "Topic customers has vanished",
        cluster
            .startProvisioner("backup enabled", topic, "topic fresh")
            .awaitExit(EXIT_PERMANENT_FAILURE));
    assertTrue(listTopics().contains("fresh"));
    ChildProcess waiting = cluster.startProvisioner("backup enabled", "restore guarded", topic);
    waiting.awaitOutput("until the restore");
    assertFalse(listTopics().contains(COMPACTED_TOPIC));
    startRestore("guarded", "restore/topic/customers=customers").awaitExit(0);
    waiting.awaitExit(0);
    auditRestoredTopics(List.of(COMPACTED_TOPIC));
    // A topic that was deleted through kafka.yaml may be declared again.
    cluster.startProvisioner("backup enabled", "topic customers absent").awaitExit(0);
    cluster.startProvisioner("backup enabled", topic).awaitExit(0);
  }

  private void neverOverwritesTopic() throws Exception {
    String log = startRestore("copy", "restore/topic/orders=fresh", "restore/topic/payments=copy")
        .awaitExit(EXIT_PERMANENT_FAILURE);
    assertContains("A topic fresh exists, and a restore never overwrites a topic", log);
    String read = cluster.startWorkload("read", List.of("copy")).awaitExit(0);
    RestoreAudit audit = RestoreAudit.of(
        written,
        read.replace(" copy ", " " + TRANSACTIONAL_TOPIC + " "),
        List.of(TRANSACTIONAL_TOPIC));
    assertEquals(audit.acknowledgedRecords(), audit.matchingRecords());
    assertEquals(0, audit.matchingCommittedOffsets());
  }

  private void suspendsRetentionUntilRestoreIsRemoved() throws Exception {
    String log = startRestore(
            "old",
            "restore/topic/history=aged",
            "declared/aged/state=present",
            "declared/aged/config/retention.ms=3600000")
        .awaitExit(0);
    assertContains("900 records are older than retention.ms. Its retention is suspended", log);
    String topic = "topic aged retention.ms=3600000";
    cluster.startProvisioner("backup enabled", "restore old", topic).awaitExit(0);
    assertEquals("-1", retentionOfCopy());
    TopicPartition copy = new TopicPartition("aged", 0);
    assertEquals(Map.of(copy, 100L), Requests.startOffsets(cluster.admin(), List.of(copy)));
    cluster.startProvisioner("backup enabled").awaitExit(0);
    Polling.until("the retention", () -> retentionOfCopy().equals("3600000"));
  }

  private String retentionOfCopy() throws Exception {
    ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "aged");
    var configs = cluster.admin().describeConfigs(List.of(topic)).all().get();
    return configs.get(topic).get("retention.ms").value();
  }

  private void finishesFailedRestore() throws Exception {
    deleteTopics(NON_TRANSACTIONAL_TOPIC, TRANSACTIONAL_TOPIC, COMPACTED_TOPIC, "aged");
    String invalid = "declared/history/config/compression.type=zip";
    startRestore("first", "declared/history/state=present", invalid)
        .awaitExit(EXIT_PERMANENT_FAILURE);
    assertContains("Topic orders is already restored", startRestore("second").awaitExit(0));
    auditRestoredTopics(TOPICS);
  }

  private void restoresFirstRelease() throws Exception {
    String tag = "cluster=test/first-release";
    cluster.withFirstRelease(() -> {
      cluster.startBackupProgram("backup", 0, PASSWORD, tag).awaitExit(0);
      return cluster.startBackupProgram("backup", 1, PASSWORD, tag).awaitExit(0);
    });
    deleteTopics(listTopics().toArray(String[]::new));
    assertContains(
        "backups of a lost cluster",
        cluster.startBackupProgram("check", 0, PASSWORD, tag).awaitExit(0));
    assertContains(
        "The partitions come from backups of different times",
        cluster.startBackupProgram("recover", 0, PASSWORD, tag).awaitExit(0));
    auditRestoredTopics(TOPICS);
  }

  /** Removes a segment from the snapshots, as if restic had been unable to read it. */
  private void refusesMissingSegment() throws Exception {
    cluster.restic("rewrite", "--forget", "--exclude=payments/0/00000000000000000000.log");
    String log =
        startRestore("gap", "restore/topic/payments=gap").awaitExit(EXIT_PERMANENT_FAILURE);
    assertContains("lacks segments of partition 0", log);
    assertFalse(listTopics().contains("gap"));
  }

  private void reportsWrongPassword() throws Exception {
    assertContains(
        "The password does not open the repository",
        cluster.startBackupProgram("backup", 0, "wrong").awaitExit(EXIT_PERMANENT_FAILURE));
    String report =
        Files.readString(cluster.volume(0, 0).resolve("kafka-k3s-backup/backup.report"));
    assertContains("state=failed", report);
    assertContains("restorePoints=2", report);
  }

  private void reportsUnreachableRepository() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      String repository = "rest:http://127.0.0.1:" + silent.getLocalPort() + "/";
      assertContains(
          "Cannot open the repository " + repository,
          cluster
              .startBackupProgram("backup", 0, PASSWORD, "repository=" + repository)
              .awaitExit(EXIT_RETRIABLE));
    }
    assertNoLinks();
  }

  private void removesLinksWhenStopped() throws Exception {
    ChildProcess backup = cluster.startBackupProgram("backup", 0, PASSWORD);
    Polling.until(
        "the links",
        () -> Files.exists(linksDirectory(0, 1)) || !backup.process().isAlive());
    backup.process().toHandle().destroy();
    backup.process().waitFor();
    assertContains("The pod was stopped", backup.output());
    assertNoLinks();
  }

  private void prunesAndChecksRepository() throws Exception {
    String file = cluster.logDirectory(0, 0).resolve("meta.properties").toString();
    for (String broker : List.of("failing", "removed")) {
      cluster.restic(
          "backup", "--tag=test/kafka", "--host=" + broker, "--time=2020-01-01 00:00:00", file);
    }
    cluster.restic(
        "backup", "--tag=test/kafka", "--host=kafka-0", "--time=2019-01-01 00:00:00", file);
    cluster.startBackupProgram("prune", 0, PASSWORD, "broker/failing=true").awaitExit(0);
    assertContains(
        "no errors were found",
        cluster.startBackupProgram("verify", 0, PASSWORD).awaitExit(0));
    String snapshots = cluster.restic("snapshots");
    assertContains("failing", snapshots);
    assertFalse(snapshots.contains("removed") || snapshots.contains("2019-01-01"), snapshots);
  }

  private ChildProcess startRestore(String id, String... settings) throws IOException {
    List<String> all = new ArrayList<>(List.of(settings));
    all.addAll(List.of("restore/id=" + id, "restore/before=" + restorePoint));
    return cluster.startBackupProgram("restore", 0, PASSWORD, all.toArray(String[]::new));
  }

  private RestoreAudit auditRestoredTopics(List<String> topics) throws Exception {
    RestoreAudit audit =
        RestoreAudit.of(written, cluster.startWorkload("read", topics).awaitExit(0), topics);
    audit.assertNothingLost();
    return audit;
  }

  private void deleteTopics(String... topics) throws Exception {
    cluster.admin().deleteTopics(List.of(topics)).all().get();
    Polling.until("the deletion", () -> Stream.of(topics).noneMatch(listTopics()::contains));
  }

  private Set<String> listTopics() throws Exception {
    return cluster.admin().listTopics().names().get();
  }

  private long fetchHistoryTopicOffset(OffsetSpec spec) throws Exception {
    var offsets = cluster.admin().listOffsets(Map.of(HISTORY_PARTITION, spec));
    return offsets.partitionResult(HISTORY_PARTITION).get().offset();
  }

  private void awaitInSyncReplicas(String topic, int count) throws Exception {
    Polling.until(count + " replicas of " + topic, () -> {
      var topics =
          cluster.admin().describeTopics(List.of(topic)).allTopicNames().get();
      return topics.get(topic).partitions().stream()
          .allMatch(each -> each.replicas().size() == count && each.isr().size() == count);
    });
  }

  private Path linksDirectory(int broker, int disk) {
    return cluster.volume(broker, disk).resolve("kafka-k3s-backup/links");
  }

  private void assertNoLinks() {
    for (int broker = 0; broker < 2; broker++) {
      assertFalse(
          Files.exists(linksDirectory(broker, 0)) || Files.exists(linksDirectory(broker, 1)));
    }
  }

  private void close() {
    try {
      if (cluster != null) {
        cluster.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
