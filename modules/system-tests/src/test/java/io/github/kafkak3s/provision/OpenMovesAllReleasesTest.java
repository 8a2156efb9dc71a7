package io.github.kafkak3s.provision;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.BareNodes;
import io.github.kafkak3s.loopback.Reproduces;
import io.github.kafkak3s.program.admin.RecordedLog;
import io.github.kafkak3s.program.placement.PlacementGoals;
import io.github.kafkak3s.program.placement.ReplicaMover;
import io.github.kafkak3s.program.placement.ReplicaMover.Progress;
import io.github.kafkak3s.program.state.DesiredState;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;

/** Drains broker 2 while broker 1, which keeps its replica, is out of sync. */
@Tag("all-releases")
class OpenMovesAllReleasesTest {
  private static final String WAITING = "waiting for the remaining replicas of lagging-0 to be in"
      + " sync, so that Kafka completes their moves";

  private static final String SMALL_SEGMENT = Integer.toString(1 << 20);

  /** More partitions than fit into the first batch, which also has the partition that lags. */
  private static final int OTHER_PARTITIONS = 40;

  @Reproduces({})
  void outOfSyncReplicaDelaysOnlyTheMoveOfItsOwnPartition(String release) throws Exception {
    PlaintextCluster cluster = new PlaintextCluster(release);
    try {
      Admin admin = cluster.admin();
      BareNode first = cluster.startBroker(0);
      BareNode lagging =
          cluster.startBroker(1, config -> config.with("log.segment.bytes", SMALL_SEGMENT));
      cluster.startBroker(2, config -> config.with("replica.lag.time.max.ms", "3000"));
      first.awaitPort(BareNodes.CLIENT_PORT);
      cluster.awaitBrokers(0, 1, 2);
      cluster.createPartitionsOn(2, "other", OTHER_PARTITIONS);
      createPartitionThatBroker1CannotReplicate(cluster);

      RecordedLog output = new RecordedLog();
      DesiredState state = new DesiredState(List.of("drain 2"));
      ReplicaMover mover = new ReplicaMover(state, new PlacementGoals(state), output.log());
      Polling.until(
          "the mover has settled or reports the open move",
          () -> mover.runRound(admin) == Progress.SETTLED || output.lines().contains(WAITING));
      assertFalse(cluster.replicasOf("other").contains(List.of(2)));
      if (!cluster.nodes().isAtLeast("4.3")) {
        assertTrue(output.lines().contains(WAITING), output.lines()::toString);
        assertFalse(output.lines().contains("broker 2 is empty"));
      }
      lagging
          .stop()
          .configure(lagging.options().with("log.segment.bytes", "8388608"))
          .start();
      Polling.until("the mover has settled", () -> mover.runRound(admin) == Progress.SETTLED);
      assertTrue(output.lines().contains("broker 2 is empty"), output.lines()::toString);
    } finally {
      cluster.close();
    }
  }

  /** Broker 1 cannot append a batch that is larger than its segments, and stops fetching. */
  private static void createPartitionThatBroker1CannotReplicate(PlaintextCluster cluster)
      throws Exception {
    cluster
        .admin()
        .createTopics(List.of(new NewTopic("lagging", Map.of(0, List.of(2, 1)))
            .configs(Map.of("max.message.bytes", "4000000"))))
        .all()
        .get();
    try (Producer<byte[], byte[]> producer = new KafkaProducer<>(
        Map.of("bootstrap.servers", cluster.addressOf(2), "max.request.size", "4000000"),
        new ByteArraySerializer(),
        new ByteArraySerializer())) {
      // With acks=all, the write is acknowledged only after broker 1 has left the ISR.
      producer.send(new ProducerRecord<>("lagging", new byte[2 << 20])).get();
    }
  }
}
