package io.github.kafkak3s.space;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.loopback.Reproduces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.junit.jupiter.api.Tag;

/** Compacts on small volumes, which have the slowest log cleaner and the smallest reserve. */
@Requires({Requirement.LINUX, Requirement.TMPFS})
@Tag("all-releases")
class CompactionAllReleasesTest {
  private static final TopicPartition TABLE = new TopicPartition("table", 0);

  /** Uses the smallest disk that {@code status} advises, with the segment size that it advises. */
  @Reproduces({})
  void brokerSurvivesCompactionOnFullDisk(String release) throws Exception {
    try (GuardedBroker broker = start(release, 8 * 1024, 1600)) {
      broker.createTopic(
          TABLE.topic(),
          1,
          Map.of(
              "cleanup.policy",
              "compact",
              "min.cleanable.dirty.ratio",
              "0.01",
              "segment.bytes",
              Integer.toString(128 << 20)));
      try (PacedWriter writer = new PacedWriter(broker, TABLE.topic(), Integer.MAX_VALUE)) {
        // Writes resume whenever a copy is deleted, so the second rejection is the lasting one.
        for (int round = 0; round < 2; round++) {
          ExecutionException rejection =
              assertThrows(ExecutionException.class, () -> writer.write(1024, 20));
          assertInstanceOf(RetriableException.class, rejection.getCause());
          awaitCleaned(broker, writer.written() - 128 * PacedWriter.RECORDS_PER_MEBIBYTE);
        }
      }

      assertFalse(broker.node().log().contains("No space left"));
      assertTrue(broker.node().isRunning());
    }
  }

  /**
   * The updates are larger than the disk's room, so a cleaner that fell behind would stop them. A
   * volume of 1Gi has the shortest delete delay.
   */
  @Reproduces({})
  void cleanerKeepsUpAndStalledConsumerContinues(String release) throws Exception {
    int keys = 64 * PacedWriter.RECORDS_PER_MEBIBYTE;
    try (GuardedBroker broker = start(release, 1024, 600);
        KafkaConsumer<String, String> consumer = broker.consumer(Map.of(
            "max.partition.fetch.bytes",
            20 << 20,
            "max.poll.records",
            keys,
            "auto.offset.reset",
            "none",
            "request.timeout.ms",
            600_000))) {
      broker.createTopic(TABLE.topic(), 1, Map.of("cleanup.policy", "compact"));
      try (PacedWriter writer = new PacedWriter(broker, TABLE.topic(), keys)) {
        writer.write(60, 60);
        consumer.assign(List.of(TABLE));
        consumer.seek(TABLE, 0);
        Map<String, Long> offsets = new HashMap<>();
        // The consumer has requested more, and leaves that response half sent.
        readUntil(consumer, 1, offsets);

        writer.write(700, 5);

        readUntil(consumer, writer.written(), offsets);
        assertEquals(keys, offsets.size());
        assertEquals(writer.written() - keys, Collections.min(offsets.values()));
      }
    }
  }

  private static GuardedBroker start(String release, int diskMib, int freeMib) throws Exception {
    return GuardedBroker.start(release, GuardedBroker.Access.WITHOUT_ACLS, diskMib, freeMib);
  }

  private static void readUntil(
      KafkaConsumer<String, String> consumer, long end, Map<String, Long> offsets) {
    Polling.await("offset " + end).pollInSameThread().until(() -> {
      consumer.poll(Duration.ofSeconds(1)).forEach(each -> offsets.put(each.key(), each.offset()));
      return consumer.position(TABLE) >= end;
    });
  }

  private static void awaitCleaned(GuardedBroker broker, long offset) throws IOException {
    Path checkpoint = broker.volume().resolve("kraft/cleaner-offset-checkpoint");
    Polling.until(
        "the compaction up to offset " + offset,
        () -> !broker.node().isRunning()
            || Files.readAllLines(checkpoint).stream()
                .filter(line -> line.startsWith(TABLE.topic()))
                .anyMatch(
                    line -> Long.parseLong(line.substring(line.lastIndexOf(' ') + 1)) >= offset));
  }
}
