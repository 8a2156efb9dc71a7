package io.github.kafkak3s.backup;

import static io.github.kafkak3s.TextAssertions.assertContains;
import static io.github.kafkak3s.backup.InProcessBackups.assertRefused;
import static io.github.kafkak3s.backup.InProcessBackups.records;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.backup.cluster.Groups;
import io.github.kafkak3s.backup.job.Disk;
import io.github.kafkak3s.backup.job.Requests;
import io.github.kafkak3s.program.Directories;
import io.github.kafkak3s.program.ledger.BackupLedger;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Tests what happens after the loss of a cluster, and after damage to its backups, on a single
 * broker. The loss deletes all topics and Job files, and so keeps Kafka's cluster id, as a cluster
 * that is created again from Git does. Each test continues with the previous test's cluster.
 */
@Requires({Requirement.LINUX, Requirement.RESTIC})
@Tag("slow")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LostClusterTest {
  private static final int RECORDS = 3;
  private static final Map<String, String> UNLIMITED_SIZE = Map.of("retention.bytes", "-1");
  private static final TopicPartition AUDIT = new TopicPartition("audit", 0);
  private static final TopicPartition INPUT = new TopicPartition("in", 0);

  private static InProcessBackups cluster;

  /** The settings of a completed restore that stays in kafka.yaml. */
  private static String[] leftover;

  @BeforeAll
  static void backUpNewCluster() throws Exception {
    cluster = new InProcessBackups();
    cluster.startBrokers(1);
    cluster.run(0, "check");
    assertEquals("own", cluster.reportField("verdict"));
    cluster.createTopic(new NewTopic("orders", 2, (short) 1), RECORDS);
    cluster.backUp(0);
  }

  @AfterAll
  static void stopBroker() throws IOException {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  @Order(1)
  void vanishedRepositoryIsReportedAndNotCreatedAgain() throws Exception {
    Path repository = cluster.repository("repository");
    Path hidden = Files.move(repository, cluster.repository("hidden"));
    assertContains("has vanished", cluster.run(1, "backup"));
    assertContains("The repository was not checked.", cluster.run(0, "recover"));
    Files.move(hidden, repository);
    assertEquals("own", verdictInLedger());
    assertEquals("", cluster.reportField("state"));
  }

  @Test
  @Order(2)
  void recognizesItsTopicsIfOnlyTheLedgerIsLost() throws Exception {
    cluster.deleteTopics(BackupLedger.TOPIC);
    cluster.run(0, "check");
    assertEquals("own", verdictInLedger());
  }

  @Test
  @Order(3)
  void newClusterStartsNoHistoryAndRestoresItself() throws Exception {
    loseCluster();
    cluster.run(1, "check", "restic=/bin/false");
    assertEquals("repository", cluster.reportField("kind"));
    assertEquals("none", verdictInLedger());

    // The storage is not back: it first rejects a new repository, and then looks empty.
    Path repository = cluster.repository("repository");
    Path hidden = Files.move(repository, cluster.repository("hidden"));
    Files.createSymbolicLink(repository, cluster.repository("unmounted/share"));
    assertContains("Creating the repository", cluster.run(1, "check"));
    assertEquals("none", verdictInLedger());
    Files.delete(repository);
    cluster.createTopic(new NewTopic("orders", 1, (short) 1), 0);
    cluster.backUp(0);
    Directories.deleteRecursively(repository);
    Files.move(hidden, repository);

    cluster.run(0, "check");
    String point = cluster.reportField("lastRestorePoint");
    assertEquals("predecessor " + point, verdictInLedger());
    assertContains("The last restore point is " + point, cluster.run(2, "backup"));
    assertEquals("predecessor", cluster.reportField("kind"));

    cluster.run(0, "recover");
    assertEquals(point, cluster.reportField("restoredTo"));
    assertEquals("restored 6 6", cluster.tableRow("orders"));
    assertEquals(records(RECORDS), cluster.read("orders", 1));
    assertEquals("own", verdictInLedger());
    cluster.run(0, "recover");
    assertEquals("restored 6 6", cluster.tableRow("orders"));
  }

  @Test
  @Order(4)
  void neverOverwritesRecordsOfNewClusterAndStartsOverOnlyOnce() throws Exception {
    loseCluster();
    cluster.createTopic(new NewTopic("orders", 1, (short) 1), 1);
    assertContains("A topic orders exists", cluster.run(2, "recover"));
    assertEquals(records(1), cluster.read("orders", 0));
    String startOver = "startOver=" + cluster.reportField("lastRestorePoint");
    assertContains(
        "is in the future", cluster.run(2, "check", "startOver=" + Instant.now().plusSeconds(999)));

    cluster.run(0, "recover", startOver);
    assertEquals("", cluster.reportField("state"));
    cluster.backUp(0, startOver);

    loseCluster();
    cluster.run(0, "check", startOver);
    assertEquals("predecessor", cluster.reportField("verdict"));
    cluster.restore();
    assertEquals("own", verdictInLedger());
    assertEquals(records(1), cluster.read("orders", 0));
  }

  @Test
  @Order(5)
  void confinesDamageInRepositoryAndReportsItEveryNight() throws Exception {
    Path directory = cluster.repository("damaged");
    String repository = "repository=" + directory;
    cluster.createTopic(new NewTopic("audit", 1, (short) 1), 0);
    cluster.write(AUDIT, List.of(randomText(), randomText()));
    cluster.backUp(0, repository);
    assertContains("Part 1 of 1", cluster.run(0, "verify", repository, "verifyDays=1"));
    flipBitInMiddle(largestFileIn(directory.resolve("data")));
    assertContains("is damaged", cluster.run(2, "verify", repository, "verifyDays=1"));
    assertEquals("damage", cluster.reportField("kind"));

    cluster.deleteTopics("audit", "orders");
    String id = "restore/id=damaged";
    assertRefused("Topic audit is not restored.", () -> cluster.restore(repository, id));
    assertEquals("failed 2 0", cluster.tableRow("audit"));
    assertEquals(records(1), cluster.read("orders", 0));
    String cause = cluster.reportField("message");
    assertRefused(
        cause,
        () -> cluster.restore(line -> assertFalse(line.startsWith("Downloading")), repository, id));

    cluster.restore(repository, id, "restore/allow/missingPartitions=true");
    assertEquals("restored 2 0", cluster.tableRow("audit"));
    assertContains("within the offsets 0 to 1", cluster.reportField("warnings"));
    assertEquals(List.of(), cluster.read("audit", 0));
  }

  @Test
  @Order(6)
  void reportsDamageOnBrokerAndRestoresFromOtherSnapshot() throws Exception {
    cluster.createTopic(new NewTopic("rotten", 1, (short) 1), RECORDS);
    cluster.backUp(0);
    Path segment = cluster.disk(0).logDirectory().resolve("rotten-0/00000000000000000000.log");
    flipBitInMiddle(segment);
    assertContains("Topic rotten: Segment 00000000000000000000.log", cluster.run(2, "backup"));
    InProcessBackups.awaitRestorePoint();

    assertContains("was used instead", cluster.restore("restore/topic/rotten=sound"));
    assertEquals(records(RECORDS), cluster.read("sound", 0));
  }

  @Test
  @Order(7)
  void warnsAboutTopicThatWasCreatedAgain() throws Exception {
    cluster.deleteTopics("rotten");
    cluster.createTopic(new NewTopic("rotten", 1, (short) 1), 0);
    String warning = "It was created again or has lost records";
    assertContains("Topic rotten: " + warning, cluster.backUp(0));
    assertContains("Topic empty: " + warning, cluster.restore("restore/topic/rotten=empty"));
  }

  @Test
  @Order(8)
  void continuesRepositoryAndLedgerOfPreviousRelease() throws Exception {
    loseCluster();
    Directories.deleteRecursively(cluster.repository("repository"));
    cluster.createTopic(new NewTopic("in", 1, (short) 1), RECORDS);
    cluster.createTopic(new NewTopic("out", 1, (short) 1), RECORDS);
    cluster.runPreviousRelease("backup", "firstBroker=kafka-0");
    InProcessBackups.awaitRestorePoint();
    leftover = new String[] {
      "restore/id=leftover", "restore/topic/in=in", "restore/before=" + Instant.now()
    };
    cluster.deleteTopics("in", "out");
    cluster.runPreviousRelease("restore", leftover);

    assertContains("has already run", cluster.restore(leftover));
    cluster.restore("restore/topic/in=in", "restore/topic/out=out");
    assertEquals(records(RECORDS), cluster.read("out", 0));
    commitInput(RECORDS);
    cluster.backUp(0);
    assertEquals("", cluster.reportField("warnings"));
  }

  @Test
  @Order(9)
  void leftoverRestoreDoesNotRunAgainAndEarlierTimeRewindsGroups() throws Exception {
    Instant earlier = Instant.now();
    cluster.write(INPUT, List.of("later"));
    cluster.write(new TopicPartition("out", 0), List.of("later"));
    commitInput(RECORDS + 1);
    cluster.backUp(0);
    loseCluster();

    assertContains("has already run", cluster.run(0, "restore", leftover));
    cluster.run(
        2,
        "recover",
        "awaitRestore=leftover",
        "declared/out/state=present",
        "declared/out/config/compression.type=zip");
    cluster.run(0, "restore", leftover);
    assertEquals("restored 4 4", cluster.tableRow("in"));

    assertContains(
        "Topic in also has records from after", cluster.restore("restore/before=" + earlier));
    assertEquals(records(RECORDS), cluster.read("out", 0));
    assertEquals(
        RECORDS,
        new Groups(cluster.admin()).fetchOffsets().get("copier").get(INPUT).offset());
  }

  @Test
  @Order(10)
  void keepsBackingUpAfterLosingTheLedgerAndSomePartitions() throws Exception {
    cluster.backUp(0);
    String intact = "restore/before=" + Instant.now();
    cluster.broker(0).stop();
    for (String topic : List.of(BackupLedger.TOPIC, "out")) {
      Directories.deleteRecursively(cluster.disk(0).logDirectory().resolve(topic + "-0"));
    }
    cluster.broker(0).start().awaitLog("Kafka Server started");
    assertEquals(List.of(), cluster.read("out", 0));

    assertContains("Topic out: It was created again or has lost records", cluster.backUp(0));
    cluster.run(0, "prune", "keepHours=0");
    cluster.restore(intact, "restore/topic/out=out.copy");
    assertEquals(records(RECORDS), cluster.read("out.copy", 0));
  }

  @Test
  @Order(11)
  void suspendsRetentionAtLoweredSizeLimitAlsoAcrossLoss() throws Exception {
    ConfigResource brokers = new ConfigResource(ConfigResource.Type.BROKER, "");
    AlterConfigOp limit =
        new AlterConfigOp(new ConfigEntry("log.retention.bytes", "0"), AlterConfigOp.OpType.SET);
    cluster
        .admin()
        .incrementalAlterConfigs(Map.of(brokers, List.of(limit)))
        .all()
        .get();
    assertContains(
        "exceed retention.bytes. Its retention is suspended",
        cluster.restore("restore/topic/in=in.copy"));
    cluster.deleteTopics("in", "out", "out.copy");
    cluster.backUp(0);
    loseCluster();
    cluster.run(0, "recover");
    assertEquals("-1", cluster.topicConfig("in.copy").get("retention.bytes"));
  }

  @Test
  @Order(12)
  void failedLeftoverRestoreRunsAgainOnlyIfItNamesTheLatestBackup() throws Exception {
    startAgainWithOrders();
    String[] outdated = {
      "restore/id=outdated", "restore/topic/orders=orders", "restore/before=" + Instant.now()
    };
    assertRefused("A topic orders exists", () -> cluster.restore(outdated));
    cluster.write(new TopicPartition("orders", 0), List.of("later"));
    cluster.backUp(0);
    String[] latest = {"restore/id=latest", "restore/before=" + Instant.now()};
    cluster.restore(latest);
    loseCluster();

    assertContains("has already run", cluster.restore(outdated));
    cluster.restore(latest);

    assertEquals(RECORDS + 1, cluster.read("orders", 0).size());
  }

  @Test
  @Order(13)
  void topicThatHadVanishedStaysGuardedAfterLoss() throws Exception {
    String key = BackupLedger.topicKey("vanished");
    readLedger().write(key, BackupLedger.NEVER_EXPIRES);
    cluster.backUp(0);
    loseCluster();

    cluster.run(0, "recover");

    assertEquals(Optional.of(BackupLedger.NEVER_EXPIRES), readLedger().get(key));
  }

  @Test
  @Order(14)
  void backupOfHalfRestoredTopicDoesNotReplaceItsSource() throws Exception {
    startAgainWithOrders();
    String[] restore = {
      "restore/id=half", "restore/topic/orders=orders", "restore/before=" + Instant.now()
    };
    Path logs = cluster.disk(0).logDirectory();
    long room = 2 * Files.size(logs.resolve("orders-0/00000000000000000000.log"));
    cluster.deleteTopics("orders");
    Disk small =
        new Disk(logs.getParent(), logs, () -> Files.exists(logs.resolve("orders-0")) ? 0 : room);
    assertRefused("no room", () -> cluster.restoreThrough(small, line -> {}, restore));

    cluster.backUp(0);
    cluster.run(0, "prune", "keepHours=0");
    cluster.restore(restore);

    assertEquals(records(RECORDS), cluster.read("orders", 1));
    cluster.backUp(0);
    cluster.run(0, "prune", "keepHours=0");
    assertEquals("", cluster.reportField("warnings"));
  }

  @Test
  @Order(15)
  void finishesRestoreThatPreviousReleaseLeftUnfinished() throws Exception {
    String[] restore = {
      "restore/id=upgraded", "restore/topic/orders=resumed", "restore/before=" + Instant.now()
    };
    BackupCluster.ChildProcess job = cluster.startPreviousRelease("restore", restore);
    while (!cluster.topicNames().contains("resumed")) {
      assertTrue(job.process().isAlive());
    }
    job.process().destroyForcibly().waitFor();
    assumeTrue(
        readLedger().get("v1/restore/upgraded/resumed").equals(Optional.of("creating")),
        "the Job finished before it was killed");

    cluster.restore(restore);

    assertEquals("restored 6 6", cluster.tableRow("resumed"));
    assertEquals(UNLIMITED_SIZE, cluster.topicConfig("resumed"));
  }

  @Test
  @Order(16)
  void restoresFromRepositoryThatRejectsTheMarker() throws Exception {
    Path readOnly = Files.writeString(cluster.repository("read-only-restic"), """
        #!/bin/sh
        [ "$3" != backup ] && exec '%s' "$@"
        """.formatted(
            cluster.settings().resticExecutable()));
    assertTrue(readOnly.toFile().setExecutable(true));

    assertContains(
        "could not be recorded",
        cluster.restore("restic=" + readOnly, "restore/topic/orders=unmarked"));

    assertEquals(records(RECORDS), cluster.read("unmarked", 0));
  }

  @Test
  @Order(17)
  void partitionsRefilledWithOldTimestampsDoNotCountAsSurvivors() throws Exception {
    startAgainWithOrders();
    cluster.broker(0).stop();
    for (String partition : List.of(BackupLedger.TOPIC + "-0", "orders-0", "orders-1")) {
      Directories.deleteRecursively(cluster.disk(0).logDirectory().resolve(partition));
    }
    cluster.broker(0).start().awaitLog("Kafka Server started");
    for (int partition = 0; partition < 2; partition++) {
      cluster.write(
          new TopicPartition("orders", partition),
          records(RECORDS),
          Instant.now().minusSeconds(3_600));
    }

    assertContains("A topic orders exists", cluster.run(2, "recover"));
  }

  private static void startAgainWithOrders() throws Exception {
    loseCluster();
    Directories.deleteRecursively(cluster.repository("repository"));
    cluster.createTopic(new NewTopic("orders", 2, (short) 1).configs(UNLIMITED_SIZE), RECORDS);
    cluster.backUp(0);
  }

  private static void commitInput(long offset) throws Exception {
    Requests.retry(() -> new Groups(cluster.admin())
        .commit(Map.of("copier", Map.of(INPUT, new OffsetAndMetadata(offset)))));
  }

  private static void loseCluster() throws Exception {
    cluster.deleteTopics(cluster.topicNames().toArray(String[]::new));
    Directories.deleteRecursively(cluster.disk(0).workDirectory());
  }

  private static String verdictInLedger() throws Exception {
    return readLedger().get(BackupLedger.HISTORY_KEY).orElse("none");
  }

  private static BackupLedger readLedger() throws Exception {
    BackupLedger ledger = new BackupLedger(cluster.settings().clientConfig());
    ledger.refresh(cluster.admin());
    return ledger;
  }

  /** Returns text that restic cannot compress much, so that it fills most of a pack file. */
  private static String randomText() {
    return new Random()
        .ints(20_000, 33, 127)
        .mapToObj(Character::toString)
        .collect(Collectors.joining());
  }

  private static Path largestFileIn(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files
          .filter(Files::isRegularFile)
          .max(Comparator.comparing(file -> file.toFile().length()))
          .orElseThrow();
    }
  }

  private static void flipBitInMiddle(Path path) throws IOException {
    assertTrue(path.toFile().setWritable(true));
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      file.seek(file.length() / 2);
      int value = file.read();
      file.seek(file.length() / 2);
      file.write(value ^ 1);
    }
  }
}
