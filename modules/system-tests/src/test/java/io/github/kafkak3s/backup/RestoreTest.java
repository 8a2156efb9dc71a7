package io.github.kafkak3s.backup;

import static io.github.kafkak3s.backup.BackupCluster.await;
import static io.github.kafkak3s.backup.InProcessBackups.assertContains;
import static io.github.kafkak3s.backup.InProcessBackups.assertRefused;
import static io.github.kafkak3s.backup.InProcessBackups.records;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests when {@link Restore} skips a topic, waits, or refuses, on a single broker. All tests share
 * one backup, and each test changes only its own topics.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "one loopback address per node")
@Tag("slow")
@Timeout(600)
class RestoreTest {
  private static final List<String> TOPICS =
      List.of("intact", "wiped", "consumed", "misconfigured", "contested");
  private static final int RECORDS = 3;
  private static final String GROUP = "billing";
  private static final TopicPartition CONSUMED = new TopicPartition("consumed", 0);

  private static InProcessBackups cluster;

  @BeforeAll
  static void backUpSingleBroker() throws Exception {
    cluster = new InProcessBackups();
    cluster.startBrokers(1);
    for (String topic : TOPICS) {
      cluster.createTopic(new NewTopic(topic, 2, (short) 1), RECORDS);
    }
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
    assertEquals(
        List.of("record 0", "record 1", "record 2", "after the backup"), cluster.read("intact", 0));
  }

  @Test
  void refusesTopicThatKeptItsIdButLostRecordsUntilItIsDeleted() throws Exception {
    Uuid id = topicId("wiped");
    cluster.broker(0).stop();
    Disk.deleteRecursively(cluster.disk(0).logDirectory().resolve("wiped-1"));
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
    await("the consumer", () -> {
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

  private static Uuid topicId(String topic) throws Exception {
    return cluster.admin().listTopics().namesToListings().get().get(topic).topicId();
  }
}
