package io.github.kafkak3s.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.loopback.Reproduces;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;

/**
 * Runs each faulty client at full size. With {@code -Dkafka-k3s.overload.unprotected}, the failures
 * show which clients harm a broker that has Kafka's own defaults.
 */
@Requires(Requirement.LINUX)
@Tag("all-releases")
class FaultyClientsAllReleasesTest {
  private static final TopicPartition PARTITION = new TopicPartition(FaultyClient.TOPIC, 0);

  @Reproduces({})
  void servesRunningClientsWhenLeaksUseAllConnections(String release) throws Exception {
    try (OverloadedBroker broker = new OverloadedBroker(release, "")) {
      broker.start();

      int leaked = 0;
      for (int pod = 0; pod < 2; pod++) {
        leaked += broker.runFaultyClient("connections", 5_000);
      }

      assertTrue(leaked > 720 && leaked <= 800, leaked + " connections");
      broker.assertProvisionerCreatesTopicAndStopFaultyClients();
      broker.assertUnharmed();
    }
  }

  @Reproduces({})
  void forgetsOnlyProducersOfFloodedTopicAndSurvivesCrash(String release) throws Exception {
    try (OverloadedBroker broker = new OverloadedBroker(release, "")) {
      broker.start();
      TopicPartition quiet = new TopicPartition("quiet", 0);
      try (var producer = new KafkaProducer<>(
          broker.clientProperties(), new StringSerializer(), new StringSerializer())) {
        long twoHoursAgo = Instant.now().minus(Duration.ofHours(2)).toEpochMilli();
        producer
            .send(new ProducerRecord<>(quiet.topic(), 0, twoHoursAgo, "", ""))
            .get();
      }

      assertEquals(360_000, broker.runFaultyClient("producers", 360_000));

      // Each of the ten partitions has seen 36,000 producers.
      assertTrue(countProducers(broker, PARTITION) < 22_000);
      assertEquals(1, countProducers(broker, quiet));
      try (Stream<Path> files = Files.list(broker.node().dataDirectory().resolve("faulty-0"))) {
        assertTrue(files.filter(file -> file.toString().endsWith(".log")).count() > 1);
      }
      broker.crashAndRestart();
      broker.assertUnharmed();
      assertTrue(countProducers(broker, PARTITION) < 22_000);
    }
  }

  private static int countProducers(OverloadedBroker broker, TopicPartition partition)
      throws Exception {
    try (Admin admin = Admin.create(broker.clientProperties())) {
      return admin
          .describeProducers(List.of(partition))
          .partitionResult(partition)
          .get()
          .activeProducers()
          .size();
    }
  }

  @Reproduces({})
  void containsNewGroupsOnlyWithExactGroupNames(String release) throws Exception {
    try (OverloadedBroker broker = new OverloadedBroker(release, "")) {
      broker.start();

      assertEquals(20_000, broker.runFaultyClient("groups", 20_000));
      assertEquals(0, broker.runFaultyClientAs("billing", "groups", 20_000));

      broker.assertUnharmed();
    }
  }

  @Reproduces({})
  void servesClientsBesideLoopWithWrongPassword(String release) throws Exception {
    try (OverloadedBroker broker = new OverloadedBroker(release, "")) {
      broker.start();

      assertEquals(10, broker.runFaultyClient("logins", 10));

      broker.assertUnharmed();
    }
  }

  @Reproduces({})
  void appliesSizeLimitToTopicThatFillsTheDisk(String release) throws Exception {
    try (OverloadedBroker broker = new OverloadedBroker(release, "")) {
      broker.start();

      assertEquals(500, broker.runFaultyClient("fill", 500));

      try (Admin admin = Admin.create(broker.clientProperties())) {
        Polling.until(
            () -> admin
                .listOffsets(Map.of(PARTITION, OffsetSpec.earliest()))
                .partitionResult(PARTITION)
                .get()
                .offset(),
            firstOffset -> firstOffset > 200);
      }
      broker.assertUnharmed();
    }
  }
}
