package io.github.kafkak3s.backup;

import static io.github.kafkak3s.TextAssertions.assertContains;
import static io.github.kafkak3s.backup.InProcessBackups.assertRefused;
import static io.github.kafkak3s.backup.InProcessBackups.records;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.backup.job.Disk;
import io.github.kafkak3s.program.Directories;
import io.github.kafkak3s.program.memory.Fact;
import io.github.kafkak3s.program.memory.Memory;
import io.github.kafkak3s.program.retention.Limit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests when {@link Restore} skips a topic, waits, or refuses, on a single broker. All tests share
 * one backup, and each test changes only its own topics.
 */
@Requires({Requirement.LINUX, Requirement.RESTIC})
@Tag("slow")
class RestoreTest {
  private static final List<String> TOPICS = List.of(
      "intact",
      "wiped",
      "consumed",
      "misconfigured",
      "contested",
      "emptied",
      "keyed",
      "aged",
      "purged",
      "large");
  private static final int RECORDS = 3;
  private static final Map<String, String> AGED_CONFIG = Map.of(
      "retention.ms", "3600000", "cleanup.policy", "compact,delete", "max.message.bytes", "5000");
  private static final String GROUP = "billing";
  private static final TopicPartition CONSUMED = new TopicPartition("consumed", 0);

  private static InProcessBackups cluster;

  @BeforeAll
  static void backUpSingleBroker() throws Exception {
    cluster = new InProcessBackups();
    cluster.startBrokers(1);
    for (String topic : TOPICS.subList(0, TOPICS.indexOf("aged"))) {
      cluster.createTopic(new NewTopic(topic, 2, (short) 1), RECORDS);
    }
    // Kafka keeps the expired records, because they share a segment with a new record.
    cluster.createTopic(new NewTopic("aged", 1, (short) 1).configs(AGED_CONFIG), 0);
    cluster.write(new TopicPartition("aged", 0), records(2), Instant.now().minusSeconds(7_200));
    cluster.write(new TopicPartition("aged", 0), List.of("new"));
    cluster.createTopic(new NewTopic("purged", 1, (short) 1), RECORDS);
    deleteRecords(new TopicPartition("purged", 0), 2);
    AlterConfigOp compact =
        new AlterConfigOp(new ConfigEntry("cleanup.policy", "compact"), AlterConfigOp.OpType.SET);
    ConfigResource purged = new ConfigResource(ConfigResource.Type.TOPIC, "purged");
    cluster
        .admin()
        .incrementalAlterConfigs(Map.of(purged, List.of(compact)))
        .all()
        .get();
    cluster.createTopic(new NewTopic("large", 3, (short) 1), RECORDS);
    cluster.createTopic(new NewTopic("__remote_log_metadata", 1, (short) 1), 1);
    commitOffset(1);
    cluster.backUp(0);
  }

  @AfterAll
  static void stopBroker() throws IOException {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void leavesTopicUnchangedIfItWasNeverLost() throws Exception {
    cluster.write(new TopicPartition("intact", 0), List.of("after the backup"));

    String log = cluster.restore(declareAllAbsentExcept("intact"));

    assertContains("Topic intact still exists and is left unchanged.", log);
    assertContains("Nothing was restored, because no topic of the backup is lost.", log);
    assertEquals("kept 6 6", cluster.tableRow("intact"));
    assertEquals("skipped 6 0", cluster.tableRow("wiped"));
    assertFalse(log.contains("__remote_log_metadata"), log);
    assertEquals(
        List.of("record 0", "record 1", "record 2", "after the backup"), cluster.read("intact", 0));
  }

  @Test
  void refusesTopicThatKeptItsIdButLostRecordsUntilItIsDeleted() throws Exception {
    Uuid id = topicId("wiped");
    cluster.broker(0).stop();
    Directories.deleteRecursively(cluster.disk(0).logDirectory().resolve("wiped-1"));
    cluster.broker(0).start().awaitLog("Kafka Server started");
    assertEquals(List.of(), cluster.read("wiped", 1));
    assertEquals(id, topicId("wiped"));

    assertRefused(
        "A topic wiped exists, and a restore never overwrites a topic. Delete it first",
        () -> cluster.restore(declareAllAbsentExcept("wiped")));
    assertEquals(records(RECORDS), cluster.read("wiped", 0));

    cluster.deleteTopics("wiped");
    cluster.restore(declareAllAbsentExcept("wiped"));
    assertEquals(records(RECORDS), cluster.read("wiped", 1));
  }

  @Test
  void waitsForRunningConsumerAndThenRestoresItsGroupOffset() throws Exception {
    cluster.deleteTopics("consumed");
    List<Consumer<String, String>> running = new ArrayList<>(List.of(joinGroup()));
    List<String> steps = new ArrayList<>();
    try {
      cluster.restore(
          line -> {
            steps.add(line.split(" ", 2)[0]);
            if (line.startsWith("Waiting")) {
              assertContains("Stop the consumers of these groups: " + GROUP + ".", line);
              assertFalse(cluster.topicNames().contains("consumed"));
              running.remove(0).close();
            } else if (line.startsWith("Downloading")) {
              // A consumer that starts after the first check must hold up the restore too.
              running.add(joinGroup());
            }
          },
          "restore/topic/consumed=consumed");
    } finally {
      running.forEach(Consumer::close);
    }

    assertEquals(List.of("Waiting", "Downloading", "Waiting", "Replicating"), steps.subList(0, 4));
    assertEquals(records(RECORDS), cluster.read("consumed", 0));
    var offsets = cluster.admin().listConsumerGroupOffsets(GROUP).partitionsToOffsetAndMetadata();
    assertEquals(1, offsets.get().get(CONSUMED).offset());
  }

  @Test
  void refusesConfigThatKafkaRejectsUntilItIsCorrected() throws Exception {
    cluster.deleteTopics("misconfigured");
    String id = "restore/id=corrected";
    String selection = "restore/topic/misconfigured=misconfigured";
    String declared = "declared/misconfigured/state=present";
    String compression = "declared/misconfigured/config/compression.type=";

    assertRefused(
        "Kafka rejects the topic: Invalid value zip for configuration compression.type",
        () -> cluster.restore(id, selection, declared, compression + "zip"));
    assertFalse(cluster.topicNames().contains("misconfigured"));
    assertFalse(Files.exists(cluster.disk(0).logDirectory().resolve("misconfigured-0")));

    cluster.restore(id, selection, declared, compression + "gzip");
    assertEquals(records(RECORDS), cluster.read("misconfigured", 0));
  }

  @Test
  void keepsTopicThatClientCreatesDuringDownload() throws Exception {
    cluster.deleteTopics("contested");
    InProcessBackups.LogListener client = line -> {
      if (line.startsWith("Downloading")) {
        cluster.createTopic(new NewTopic("contested", 2, (short) 1), RECORDS + 1);
      }
    };

    assertRefused(
        "A client created the topic during the download.",
        () -> cluster.restore(client, "restore/topic/contested=contested"));
    // The new topic is longer than the backup, so only its id shows that the original was lost.
    assertRefused(
        "A topic contested exists", () -> cluster.restore(declareAllAbsentExcept("contested")));
    assertEquals(records(RECORDS + 1), cluster.read("contested", 0));
  }

  @Test
  void failsIfNothingIsRestoredAlthoughExistingTopicLacksItsRecords() throws Exception {
    deleteRecords(new TopicPartition("emptied", 0), RECORDS);
    assertRefused(
        "Nothing was restored, because all topics exist, but some lack records of the backup.",
        () -> cluster.restore(declareAllAbsentExcept("emptied")));
    assertEquals("kept 6 3", cluster.tableRow("emptied"));
    assertContains("no longer has 3 of the 6 records", cluster.reportField("warnings"));
  }

  @Test
  void suspendsOnlyRetentionOfTopicAtItsLimitAndBacksUpItsOwnConfig() throws Exception {
    cluster.restore("restore/topic/aged=held");

    assertEquals("restored 3 3", cluster.tableRow("held"));
    assertContains(
        "2 records are older than retention.ms. Its retention is suspended",
        cluster.reportField("warnings"));
    Map<String, String> suspended = new HashMap<>(AGED_CONFIG);
    suspended.putAll(Map.of("retention.ms", "-1", "retention.bytes", "-1"));
    assertEquals(suspended, cluster.topicConfig("held"));

    String tag = "cluster=test/while-held";
    cluster.backUp(0, tag);
    cluster.restore(tag, "restore/topic/held=expiring", "restore/allow/expiredRecords=true");

    assertEquals(AGED_CONFIG, cluster.topicConfig("expiring"));
    assertEquals("restored 3 1", cluster.tableRow("expiring"));
    assertContains("Topic expiring: 2 of 3 records are missing.", cluster.reportField("warnings"));
  }

  @Test
  void keepsPurgedRecordsOfCompactedTopicHidden() throws Exception {
    cluster.restore("restore/topic/purged=purged.copy");
    assertEquals(List.of("record 2"), cluster.read("purged.copy", 0));
    assertEquals(Map.of("cleanup.policy", "compact"), cluster.topicConfig("purged.copy"));
    assertEquals("", cluster.reportField("warnings"));
  }

  @Test
  void restoresTopicInBatchesAndResumesAfterLackOfRoom() throws Exception {
    Path logs = cluster.disk(0).logDirectory();
    long partitionBytes = Files.size(logs.resolve("large-0/00000000000000000000.log"));
    AtomicLong spare = new AtomicLong(2 * partitionBytes);
    Disk small = new Disk(logs.getParent(), logs, spare::get);
    String[] settings = {"restore/id=batches", "restore/topic/large=large.copy"};
    InProcessBackups.LogListener fillDisk = line -> {
      if (line.startsWith("Replicating")) {
        spare.set(0);
      }
    };
    assertRefused("no room", () -> cluster.restoreThrough(small, fillDisk, settings));
    assertEquals("no-room", cluster.reportField("kind"));

    spare.set(2 * partitionBytes);
    String log = cluster.restoreThrough(small, line -> {}, settings);

    assertEquals(2, log.lines().filter(line -> line.startsWith("Downloading")).count(), log);
    assertEquals("restored 9 9", cluster.tableRow("large.copy"));
    for (int partition = 0; partition < 3; partition++) {
      assertEquals(records(RECORDS), cluster.read("large.copy", partition));
    }
    assertEquals(Map.of(), cluster.topicConfig("large.copy"));
  }

  @Test
  void waitsForSpaceOfReplicaThatKafkaIsAboutToDelete() throws Exception {
    Path logs = cluster.disk(0).logDirectory();
    // Kafka renames a replica that has moved away, and deletes it a minute later.
    Path moved = Files.createDirectory(logs.resolve("moved-0." + "0".repeat(32) + "-delete"));
    Disk full = new Disk(logs.getParent(), logs, () -> Files.exists(moved) ? 0 : 1 << 20);
    InProcessBackups.LogListener deleteReplica = line -> {
      if (line.startsWith("Waiting for Kafka to free")) {
        Files.deleteIfExists(moved);
      }
    };

    cluster.restoreThrough(full, deleteReplica, "restore/topic/large=large.later");

    assertEquals("restored 9 9", cluster.tableRow("large.later"));
  }

  @Test
  void topicKeepsSavedCompactionIfNoPolicyIsDeclared() throws Exception {
    cluster.deleteTopics("purged");
    cluster.restore(
        "restore/topic/purged=purged",
        "declared/purged/state=present",
        "declared/purged/config/retention.ms=1",
        "declared/purged/config/delete.retention.ms=999999999");
    assertEquals(
        Map.of(
            "cleanup.policy", "compact",
            "delete.retention.ms", "999999999",
            "retention.ms", "1"),
        cluster.topicConfig("purged"));
  }

  @Test
  void topicThatWasSavedWithoutItsDeclaredCompactionLosesNothing() throws Exception {
    cluster.deleteTopics("keyed");
    String log = cluster.restore(
        "restore/topic/keyed=keyed",
        "declared/keyed/state=present",
        "declared/keyed/config/cleanup.policy=compact");
    assertContains("instead of the declared retention", log);
    assertEquals(Limit.KEEP_EVERYTHING, cluster.topicConfig("keyed"));
    assertEquals(records(RECORDS), cluster.read("keyed", 0));
    assertTrue(Memory.read(cluster.admin()).get(Fact.RESTORED_TOPIC, "keyed").isPresent());
  }

  @Test
  void editedRestoreAcceptsItsOwnTopics() throws Exception {
    cluster.restore("restore/topic/large=first");
    cluster.write(new TopicPartition("first", 0), List.of("new"));
    cluster.restore("restore/topic/large=first", "restore/topic/purged=second");
    assertEquals("restored 9 9", cluster.tableRow("first"));
    assertEquals("", cluster.reportField("warnings"));
    assertEquals(RECORDS + 1, cluster.read("first", 0).size());
  }

  @Test
  void interruptedRestoreDoesNotAcceptRecreatedTopic() throws Exception {
    String[] settings = {"restore/id=interrupted", "restore/topic/large=replaced"};
    assertThrows(
        AssertionError.class,
        () -> cluster.restore(line -> assertFalse(line.startsWith("Replicating")), settings));
    cluster.deleteTopics("replaced");
    cluster.createTopic(new NewTopic("replaced", 3, (short) 1), RECORDS + 1);
    assertRefused("A topic replaced exists", () -> cluster.restore(settings));
  }

  @Test
  void refusesTimeInTheFuture() {
    Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
    assertRefused(
        "restore.before is in the future: " + tomorrow,
        () -> cluster.restore("restore/topic/intact=future", "restore/before=" + tomorrow));
  }

  @Test
  void refusesMissingRepositoryWithoutCreatingIt(@TempDir Path directory) {
    Path repository = directory.resolve("mistyped");
    assertRefused(
        "There is no repository at " + repository,
        () -> cluster.restore("repository=" + repository));
    assertTrue(Files.notExists(repository));
  }

  /** Returns settings that make a restore of all topics ignore the topics of the other tests. */
  private static String[] declareAllAbsentExcept(String topic) {
    return TOPICS.stream()
        .filter(other -> !other.equals(topic))
        .map(other -> "declared/" + other + "/state=absent")
        .toArray(String[]::new);
  }

  private static Consumer<String, String> joinGroup() throws Exception {
    Consumer<String, String> consumer = cluster.createConsumer(Map.of("group.id", GROUP));
    consumer.subscribe(List.of("intact"));
    Polling.until("the consumer", () -> {
      consumer.poll(Duration.ofMillis(100));
      return !consumer.assignment().isEmpty();
    });
    return consumer;
  }

  private static void commitOffset(long offset) throws Exception {
    try (Consumer<String, String> consumer = joinGroup()) {
      consumer.commitSync(Map.of(CONSUMED, new OffsetAndMetadata(offset)));
    }
  }

  private static void deleteRecords(TopicPartition partition, long before) throws Exception {
    cluster
        .admin()
        .deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(before)))
        .all()
        .get();
  }

  private static Uuid topicId(String topic) throws Exception {
    return cluster.admin().listTopics().namesToListings().get().get(topic).topicId();
  }
}
