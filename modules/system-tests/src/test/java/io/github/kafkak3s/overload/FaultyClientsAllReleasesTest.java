package io.github.kafkak3s.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.loopback.Reproduces;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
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
      for (int pod = 0; pod < 4; pod++) {
        leaked += broker.runFaultyClient("connections", 5_000);
      }

      assertTrue(leaked > 720 && leaked <= 800, leaked + " connections");
      broker.assertProvisionerCreatesTopicAndStopFaultyClients();
      broker.assertUnharmed();
    }
  }

  @Reproduces({})
  void forgetsProducersBeforeTheyFillTheHeap(String release) throws Exception {
    try (OverloadedBroker broker = new OverloadedBroker(release, "")) {
      broker.start();

      assertEquals(360_000, broker.runFaultyClient("producers", 360_000));

      broker.assertUnharmed();
      try (Admin admin = Admin.create(broker.clientProperties())) {
        int remembered = admin
            .describeProducers(List.of(PARTITION))
            .partitionResult(PARTITION)
            .get()
            .activeProducers()
            .size();
        // Each of the ten partitions has seen 36,000 producers.
        assertTrue(remembered < 27_000, remembered + " producers");
      }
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

  @Reproduces(
      value = {},
      from = "4.3")
  void queuesBurstLargerThanHeapWithoutReauthentication(String release) throws Exception {
    String config = "connections.max.reauth.ms: 0, max.connections.per.ip: 500";
    try (OverloadedBroker broker = new OverloadedBroker(release, config)) {
      broker.start();

      assertEquals(400, broker.runFaultyClient("burst", 400));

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
