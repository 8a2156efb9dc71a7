package io.github.kafkak3s.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.loopback.LoopbackKubectl;
import io.github.kafkak3s.loopback.Reproduces;
import io.github.kafkak3s.space.GuardedBroker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Writes until a broker rejects writes, and then runs the command that {@code status} prints. */
@Requires({Requirement.LINUX, Requirement.TMPFS})
@Tag("all-releases")
class RoomAdviceAllReleasesTest {
  private static final Pattern COMMAND = Pattern.compile("kubectl .*--add-config .*");
  private static final String SMALL_SEGMENTS = Integer.toString(2 << 20);

  @TempDir
  private Path directory;

  @Reproduces({})
  void freesOldestSegments(String release) throws Exception {
    fillAndFollowAdvice(release, Map.of("segment.bytes", SMALL_SEGMENTS), "oldest records of big");
  }

  @Reproduces({})
  void freesPartitionWithOneSegment(String release) throws Exception {
    fillAndFollowAdvice(release, Map.of(), "all records");
  }

  @Reproduces({})
  void freesCompactedTopic(String release) throws Exception {
    // The lag keeps the log cleaner idle, because this disk is too small for its copies.
    fillAndFollowAdvice(
        release,
        Map.of(
            "segment.bytes",
            SMALL_SEGMENTS,
            "cleanup.policy",
            "compact",
            "min.compaction.lag.ms",
            "3600000"),
        "the latest value of each key");
  }

  @Reproduces(
      value = {},
      from = "4.2")
  void freesTopicWithEmptyPolicy(String release) throws Exception {
    fillAndFollowAdvice(
        release,
        Map.of("segment.bytes", SMALL_SEGMENTS, "cleanup.policy", ""),
        "cleanup.policy=delete,");
  }

  private void fillAndFollowAdvice(String release, Map<String, String> config, String cost)
      throws Exception {
    LoopbackKubectl.assumeToolsAvailable(release);
    try (GuardedBroker broker = GuardedBroker.start(release, GuardedBroker.Access.WITHOUT_ACLS);
        KafkaProducer<String, String> producer =
            broker.producer(Map.of("enable.idempotence", false, "retries", 0))) {
      broker.createTopic("big", 1, config);
      writeUntilRejected(producer);
      StatusFixture status = new StatusFixture(directory);
      status.installFakeKubectl(broker.cluster());
      Files.createSymbolicLink(
          directory.resolve("usage"), broker.node().directory().resolve("usage"));

      String text = Polling.await("the advice")
          .pollInterval(Duration.ofSeconds(10))
          .until(() -> status.printStatus(broker.cluster()), each -> each.contains(cost));
      assertTrue(text.contains("clients cannot write, because the disks are almost full"), text);
      Matcher command = COMMAND.matcher(text);
      assertTrue(command.find(), text);
      System.out.println(text);
      broker.cluster().kubectl().run(command.group());

      broker.awaitRejecting(false);
      awaitLeftoverWarning(status, broker, true);
      assertTrue(command.find(), text);
      broker.cluster().kubectl().run(command.group());
      awaitLeftoverWarning(status, broker, false);
      try (KafkaProducer<String, String> next = broker.producer(Map.of())) {
        assertTrue(next.send(new ProducerRecord<>("big", "key", "value")).get().hasOffset());
      }
    }
  }

  private static void awaitLeftoverWarning(
      StatusFixture status, GuardedBroker broker, boolean isExpected) {
    Polling.await("the warning about the limit")
        .pollInterval(Duration.ofSeconds(5))
        .until(
            () -> status.printStatus(broker.cluster()),
            text -> text.contains("big still has the retention") == isExpected);
  }

  private static void writeUntilRejected(KafkaProducer<String, String> producer)
      throws InterruptedException {
    String value = "x".repeat(100_000);
    try {
      for (int key = 0; ; key++) {
        producer.send(new ProducerRecord<>("big", Integer.toString(key), value)).get();
        // The margin of this small disk lasts for only a moment at full speed.
        Thread.sleep(5);
      }
    } catch (ExecutionException e) {
      assertEquals(NotEnoughReplicasException.class, e.getCause().getClass());
    }
  }
}
