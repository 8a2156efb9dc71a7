package io.github.kafkak3s.provision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.BareNodes;
import io.github.kafkak3s.program.admin.DynamicConfigs;
import io.github.kafkak3s.program.admin.RecordedLog;
import io.github.kafkak3s.program.placement.MinIsrCaps;
import io.github.kafkak3s.program.placement.PlacementGoals;
import io.github.kafkak3s.program.placement.ReplicaMover;
import io.github.kafkak3s.program.placement.ReplicaMover.Progress;
import io.github.kafkak3s.program.placement.Throttles;
import io.github.kafkak3s.program.state.DesiredState;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Drains and removes broker 1 of a cluster with two brokers, one round of the mover at a time. The
 * tests run in order, and each continues from the state that the previous test has left.
 */
@Requires(Requirement.LINUX)
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReplicaMoverTest {
  private static final String MIN_ISR = "min.insync.replicas";
  private static final String THROTTLED_REPLICAS = "follower.replication.throttled.replicas";
  private static final String THROTTLE_RATE = "follower.replication.throttled.rate";
  private static final String SLOW_THROTTLE_LINE = "throttle 10000";

  /** A throttled follower still fetches about one record of this size every ten seconds. */
  private static final int RECORD_BYTES = 900_000;

  private static final int RECORDS = 30;

  /** The topics with their original overrides. The cluster's {@code min.insync.replicas} is 2. */
  private static final Map<String, Map<String, String>> TOPICS = Map.of(
      "overriding",
      Map.of(MIN_ISR, "3"),
      "inheriting",
      Map.of(),
      "throttled",
      Map.of(MIN_ISR, "3", Throttles.LEADER_REPLICAS, "*"));

  private static PlaintextCluster cluster;
  private static Admin admin;
  private static BareNode leavingBroker;

  private final RecordedLog output = new RecordedLog();

  /** Starts copying the only replica of each topic from broker 1 to broker 0, very slowly. */
  @BeforeAll
  static void startDrain() throws Exception {
    cluster = new PlaintextCluster();
    admin = cluster.admin();
    cluster.startBroker(0);
    leavingBroker = cluster.startBroker(1).awaitPort(BareNodes.CLIENT_PORT);
    cluster.awaitBrokers(0, 1);
    new DynamicConfigs(admin).set(new ConfigResource(ConfigResource.Type.BROKER, ""), MIN_ISR, "2");
    for (String topic : TOPICS.keySet()) {
      cluster.createTopic(topic, 1, TOPICS.get(topic));
      fill(topic);
    }
    ReplicaMover mover = moverFor(new RecordedLog(), "drain 1", SLOW_THROTTLE_LINE);
    Polling.until("all partitions are being copied", () -> {
      mover.runRound(admin);
      return runningReassignments() == TOPICS.size();
    });
  }

  @AfterAll
  static void stopCluster() throws IOException {
    cluster.close();
  }

  /** A backup saves these overrides. */
  @Test
  @Order(1)
  void originalOverridesOfCappedTopicsCanBeRead() throws Exception {
    for (String topic : List.of("overriding", "inheriting")) {
      Map<String, String> overrides = cluster.overridesOf(topic);
      assertEquals("1", overrides.get(MIN_ISR), topic);
      overrides.remove(THROTTLED_REPLICAS);
      assertEquals(TOPICS.get(topic), MinIsrCaps.withoutCap(overrides), topic);
    }
  }

  @Test
  @Order(2)
  void keepsThrottlesAndMinIsrCapsWhileCopiedPartitionsHaveNoLeader() throws Exception {
    leavingBroker.stop();
    cluster.awaitBrokers(0);
    ReplicaMover mover = moverFor(output, "drain 1", SLOW_THROTTLE_LINE);
    Polling.until("the mover reports the missing leaders", () -> {
      assertEquals(Progress.BUSY, mover.runRound(admin));
      return output
          .lines()
          .contains("waiting for a leader of inheriting-0, overriding-0, throttled-0");
    });
    assertEquals(TOPICS.size(), runningReassignments());
    for (String topic : TOPICS.keySet()) {
      Map<String, String> overrides = cluster.overridesOf(topic);
      assertEquals("0:0", overrides.get(THROTTLED_REPLICAS), topic);
      assertEquals("1", overrides.get(MIN_ISR), topic);
    }
    assertEquals("10000", throttleRateOfReceivingBroker());
  }

  @Test
  @Order(3)
  void restoresOriginalOverridesAfterCopiesHaveResumedAndFinished() throws Exception {
    leavingBroker.startAndAwaitClientPort();
    cluster.awaitBrokers(0, 1);
    runUntilSettled(moverFor(output, "drain 1"), admin);
    assertTrue(output.lines().contains("broker 1 is empty"), output.lines()::toString);
    for (String topic : TOPICS.keySet()) {
      assertEquals(TOPICS.get(topic), cluster.overridesOf(topic), topic);
    }
    assertNull(throttleRateOfReceivingBroker());
  }

  /**
   * A repair adds its replica back in this way. Cancelling that would leave one replica too few.
   */
  @Test
  @Order(4)
  void letsCopyThatOnlyAddsReplicaToDrainingBrokerFinish() throws Exception {
    DynamicConfigs configs = new DynamicConfigs(admin);
    cluster.createTopic("repaired", 0, Map.of(MIN_ISR, "1", THROTTLED_REPLICAS, "*"));
    fill("repaired");
    configs.set(DynamicConfigs.brokerResource(1), THROTTLE_RATE, "10000");
    admin
        .alterPartitionReassignments(Map.of(
            new TopicPartition("repaired", 0),
            Optional.of(new NewPartitionReassignment(List.of(0, 1)))))
        .all()
        .get();
    ReplicaMover mover = moverFor(output, "drain 1");

    assertEquals(Progress.BUSY, mover.runRound(admin));

    assertEquals(1, runningReassignments());
    admin.deleteTopics(List.of("repaired")).all().get();
    configs.delete(DynamicConfigs.brokerResource(1), THROTTLE_RATE);
    runUntilSettled(moverFor(new RecordedLog(), "drain 1"), admin);
  }

  @Test
  @Order(5)
  void unregistersRemovedBrokerOnceAfterItHasStopped() throws Exception {
    AtomicInteger requests = new AtomicInteger();
    Admin counting = adminThatCountsUnregistrations(requests);
    ReplicaMover mover = moverFor(output, "removed 1");
    assertEquals(Progress.BUSY, mover.runRound(counting));
    assertEquals(List.of("waiting for removed broker 1 to stop"), output.lines());
    assertEquals(0, requests.get());

    leavingBroker.stop();
    runUntilSettled(mover, counting);
    assertEquals(Progress.SETTLED, mover.runRound(counting));
    assertTrue(output.lines().contains("unregister broker 1"), output.lines()::toString);
    assertEquals(1, requests.get());

    // Kafka rejects the repeated request, because the broker has not registered again.
    mover.forgetUnregisteredBrokers();
    assertEquals(Progress.SETTLED, mover.runRound(counting));
    assertEquals(2, requests.get());
  }

  private static void fill(String topic) throws Exception {
    try (Producer<byte[], byte[]> producer = new KafkaProducer<>(
        Map.of("bootstrap.servers", cluster.addressOf(0)),
        new ByteArraySerializer(),
        new ByteArraySerializer())) {
      for (int record = 0; record < RECORDS; record++) {
        producer.send(new ProducerRecord<>(topic, new byte[RECORD_BYTES])).get();
      }
    }
  }

  /** Returns a new mover, which knows nothing of earlier movers, as after a restart. */
  private static ReplicaMover moverFor(RecordedLog output, String... lines) {
    DesiredState state = new DesiredState(List.of(lines));
    return new ReplicaMover(state, new PlacementGoals(state), output.log());
  }

  private static void runUntilSettled(ReplicaMover mover, Admin client) throws Exception {
    Polling.until("the mover has settled", () -> mover.runRound(client) == Progress.SETTLED);
  }

  private static int runningReassignments() throws Exception {
    return admin.listPartitionReassignments().reassignments().get().size();
  }

  private static String throttleRateOfReceivingBroker() throws Exception {
    ConfigResource broker = DynamicConfigs.brokerResource(0);
    return new DynamicConfigs(admin).fetchOverrides(List.of(broker)).get(broker).get(THROTTLE_RATE);
  }

  /**
   * Returns a client that forwards every call to the cluster. Only the client can count these
   * requests, because a repeated request changes nothing in the cluster and is not logged.
   */
  private static Admin adminThatCountsUnregistrations(AtomicInteger requests) {
    return (Admin) Proxy.newProxyInstance(
        Admin.class.getClassLoader(), new Class<?>[] {Admin.class}, (proxy, method, arguments) -> {
          if (method.getName().equals("unregisterBroker")) {
            requests.incrementAndGet();
          }
          return method.invoke(admin, arguments);
        });
  }
}
