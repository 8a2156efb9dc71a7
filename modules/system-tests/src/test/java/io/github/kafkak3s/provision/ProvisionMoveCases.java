package io.github.kafkak3s.provision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.PropertiesLines;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.BareNodes;
import io.github.kafkak3s.program.admin.DynamicConfigs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.DynamicTest;

/**
 * Test cases in which the provisioner moves replicas between four real brokers. The last broker has
 * two disks. The cases share the brokers and run in order.
 */
final class ProvisionMoveCases {
  private static final String MAIN = "io.github.kafkak3s.provision.Provision";
  private static final String ORDERS_TOPIC_LINE = "topic orders partitions=4 replicas=3";

  /** Declares a topic with fewer replicas than the cluster's {@code min.insync.replicas}. */
  private static final String CACHE_TOPIC_LINE = "topic cache partitions=4 replicas=1";

  /**
   * A replication throttle that is low enough for a replica to still be copying when the test takes
   * its next step.
   */
  private static final String SLOW_THROTTLE_LINE = "throttle 10000";

  private static final int RECORDS_PER_PARTITION = 30;
  private static final int RECORD_BYTES = 100_000;
  private static final int TIMEOUT_SECONDS = 180;

  private final BareNodes nodes;
  private final List<BareNode> brokers = new ArrayList<>();
  private final Admin admin;
  private final Producer<byte[], byte[]> producer;
  private int runs;

  private ProvisionMoveCases(BareNodes nodes) {
    this.nodes = nodes;
    // Send one request at a time. If a new partition rejects the first batch but accepts the
    // second, the first can never be retried in order.
    Map<String, Object> client =
        Map.of("max.in.flight.requests.per.connection", "1", "bootstrap.servers", address(0));
    this.admin = Admin.create(client);
    this.producer =
        new KafkaProducer<>(client, new ByteArraySerializer(), new ByteArraySerializer());
  }

  /** Returns the cases for a Kafka release; the brokers run until the stream is closed. */
  static Stream<DynamicTest> casesFor(String release) throws Exception {
    ProvisionMoveCases cases = new ProvisionMoveCases(BareNodes.of(release));
    return Stream.of(
            dynamicTest(
                "leaves an undeclared new broker empty",
                cases::movesNothingToBrokerThatIsNotDeclaredAsAdded),
            dynamicTest(
                "fills an added broker although it is killed", cases::movesReplicasToAddedBroker),
            dynamicTest("keeps a later manual placement", cases::keepsManualPlacement),
            dynamicTest("keeps the throttles of other tools", cases::keepsThrottlesOfOtherTools),
            dynamicTest(
                "cancels the copies of a reverted drain", cases::cancelsMovesWhenDrainIsReverted),
            dynamicTest("keeps a draining broker empty", cases::keepsDrainingBrokerEmpty),
            dynamicTest(
                "refills a broker after its drain is reverted",
                cases::refillsDrainedBrokerAfterRevert),
            dynamicTest("lowers and raises a replication factor", cases::changesReplicationFactor),
            dynamicTest(
                "throttles only the replicas that are still copying",
                cases::releasesThrottleOfFinishedReplica),
            dynamicTest(
                "reports a broker that was removed too early",
                cases::reportsBrokerRemovedBeforeItWasDrained),
            dynamicTest("unregisters a drained and removed broker", cases::unregistersBroker))
        .onClose(cases::close);
  }

  private void movesNothingToBrokerThatIsNotDeclaredAsAdded() throws Exception {
    for (int id = 0; id < 4; id++) {
      PropertiesLines options = (id == 0
              ? nodes.combinedNodeConfig(0, 0)
              : nodes.brokerConfig(id, 0))
          .with("advertised.listeners", "PLAINTEXT://" + address(id));
      if (id == 3) {
        options = options.with(
            "log.dirs", options.get("log.dirs") + "," + nodes.workingDirectory() + "/second");
      }
      brokers.add(nodes.createNode(id, options).format().start());
    }
    Polling.until(
        "all brokers are registered",
        () -> admin.describeCluster().nodes().get().size() == 4);
    admin
        .createTopics(List.of(
            new NewTopic(
                "orders",
                Map.of(
                    0,
                    List.of(0, 1, 2),
                    1,
                    List.of(1, 2, 0),
                    2,
                    List.of(2, 0, 1),
                    3,
                    List.of(0, 2, 1))),
            new NewTopic(
                "cache", Map.of(0, List.of(0), 1, List.of(1), 2, List.of(2), 3, List.of(1)))))
        .all()
        .get();
    List<Future<RecordMetadata>> writes = new ArrayList<>();
    for (int record = 0; record < 4 * RECORDS_PER_PARTITION; record++) {
      for (String topic : List.of("orders", "cache")) {
        writes.add(
            producer.send(new ProducerRecord<>(topic, record % 4, null, new byte[RECORD_BYTES])));
      }
    }
    for (Future<RecordMetadata> write : writes) {
      write.get();
    }
    assertFalse(
        startProvisioner(ORDERS_TOPIC_LINE, CACHE_TOPIC_LINE).awaitExit(0).contains("move "));
  }

  private void movesReplicasToAddedBroker() throws Exception {
    startProvisioner(ORDERS_TOPIC_LINE, CACHE_TOPIC_LINE, "added 3", SLOW_THROTTLE_LINE)
        .killAfterLogLine("move ");
    startProvisioner(
            List.of("--apply"), ORDERS_TOPIC_LINE, CACHE_TOPIC_LINE, "added 3", SLOW_THROTTLE_LINE)
        .awaitExit(0);
    assertCacheTopicIsWritableDuringMove();
    // The temporary min.insync.replicas override must be removed even from an undeclared topic.
    startProvisioner(ORDERS_TOPIC_LINE, "added 3").awaitExit(0);
    assertBalanced();
    assertNoThrottlesOrMarkers();
    Polling.until(
        "orders has its preferred leaders",
        () -> partitions("orders").stream()
            .allMatch(each -> each.replicas().get(0).equals(each.leader())));
  }

  private void assertCacheTopicIsWritableDuringMove() throws Exception {
    TopicPartition moving =
        admin.listPartitionReassignments().reassignments().get().keySet().stream()
            .filter(each -> each.topic().equals("cache"))
            .findFirst()
            .orElseThrow();
    producer
        .send(new ProducerRecord<>("cache", moving.partition(), null, new byte[1]))
        .get(30, TimeUnit.SECONDS);
    assertEquals(1, partitions("cache").get(moving.partition()).isr().size());
  }

  private void keepsManualPlacement() throws Exception {
    TopicPartitionInfo partition = partitions("orders").stream()
        .filter(each -> each.replicas().stream().anyMatch(broker -> broker.id() == 3))
        .findFirst()
        .orElseThrow();
    admin
        .alterPartitionReassignments(Map.of(
            new TopicPartition("orders", partition.partition()),
            Optional.of(new NewPartitionReassignment(List.of(0, 1, 2)))))
        .all()
        .get();
    assertFalse(startProvisioner(ORDERS_TOPIC_LINE, CACHE_TOPIC_LINE, "added 3")
        .awaitExit(0)
        .contains("move "));
    assertEquals(2, replicaCounts("orders").get(3));
  }

  private void keepsThrottlesOfOtherTools() throws Exception {
    DynamicConfigs configs = new DynamicConfigs(admin);
    ConfigResource topic = DynamicConfigs.topicResource("orders");
    String name = "follower.replication.throttled.replicas";
    for (String replicas : List.of("*", "0:1")) {
      configs.set(topic, name, replicas);
      startProvisioner(ORDERS_TOPIC_LINE, CACHE_TOPIC_LINE).awaitExit(0);
      assertEquals(
          Map.of(name, replicas), configs.fetchOverrides(List.of(topic)).get(topic));
    }
    configs.delete(topic, name);
  }

  private void cancelsMovesWhenDrainIsReverted() throws Exception {
    startProvisioner(ORDERS_TOPIC_LINE, CACHE_TOPIC_LINE, "drain 3", SLOW_THROTTLE_LINE)
        .killAfterLogLine("move ");
    // Keep the low throttle, or the copies could finish before they are cancelled.
    startProvisioner(ORDERS_TOPIC_LINE, CACHE_TOPIC_LINE, SLOW_THROTTLE_LINE)
        .killAfterLogLine("cancel the copy of ");
    startProvisioner(ORDERS_TOPIC_LINE, CACHE_TOPIC_LINE).awaitExit(0);
    assertBalanced();
    assertNoThrottlesOrMarkers();
  }

  private void keepsDrainingBrokerEmpty() throws Exception {
    ProvisionerProcess run = startProvisioner(
        List.of("--watch=" + nodes.workingDirectory().resolve("report"), "--interval-ms=1000"),
        ORDERS_TOPIC_LINE,
        CACHE_TOPIC_LINE,
        "drain 3");
    run.awaitLine("The cluster matches the declared state.");
    assertEquals(Set.of(0, 1, 2), replicaCounts("orders", "cache").keySet());
    admin
        .createTopics(List.of(new NewTopic("late", Map.of(0, List.of(3)))))
        .all()
        .get();
    run.awaitLine("move late-0 from [3]");
    Polling.until(
        "the replicas of late have moved",
        () -> !replicaCounts("late").containsKey(3)
            && overrides(new ConfigResource(ConfigResource.Type.TOPIC, "late")).isEmpty());
    run.kill();
    admin.deleteTopics(List.of("late")).all().get();
  }

  /**
   * Tests that a drained broker gets replicas again even though the desired state has no
   * {@code added} line, as is the case after {@code git revert}.
   */
  private void refillsDrainedBrokerAfterRevert() throws Exception {
    startProvisioner(ORDERS_TOPIC_LINE, CACHE_TOPIC_LINE).awaitExit(0);
    assertEquals(3, replicaCounts("orders").get(3));
    assertEquals(1, replicaCounts("cache").get(3));
    assertNoThrottlesOrMarkers();
  }

  private void changesReplicationFactor() throws Exception {
    String lower = "topic orders partitions=4 replicas=2";
    String refused = startProvisioner(lower, CACHE_TOPIC_LINE).awaitExit(2);
    assertTrue(refused.contains("Topic orders has the replication factor 3, but 2 is"), refused);
    startProvisioner(lower, "shrink orders", CACHE_TOPIC_LINE).awaitExit(0);
    partitions("orders").forEach(each -> assertEquals(2, each.replicas().size()));
    startProvisioner(ORDERS_TOPIC_LINE, CACHE_TOPIC_LINE).awaitExit(0);
    partitions("orders").forEach(each -> assertEquals(3, each.isr().size()));
  }

  /** Partition 0 is empty, so its new replica is in sync long before that of partition 1. */
  private void releasesThrottleOfFinishedReplica() throws Exception {
    admin
        .createTopics(List.of(new NewTopic("uneven", Map.of(0, List.of(0), 1, List.of(0)))))
        .all()
        .get();
    for (int record = 0; record < 3 * RECORDS_PER_PARTITION; record++) {
      producer
          .send(new ProducerRecord<>("uneven", 1, null, new byte[RECORD_BYTES]))
          .get();
    }
    String uneven = "topic uneven partitions=2 replicas=2";
    ProvisionerProcess run =
        startProvisioner(ORDERS_TOPIC_LINE, CACHE_TOPIC_LINE, uneven, SLOW_THROTTLE_LINE);
    run.awaitLine("move uneven-1");
    Polling.until(
        "uneven is throttled",
        () -> overrides(DynamicConfigs.topicResource("uneven")).stream()
            .anyMatch(entry -> entry.name().equals("follower.replication.throttled.replicas")
                && entry.value().matches("1:[0-9]")));
    assertEquals(2, partitions("uneven").get(0).isr().size());
    assertEquals(1, partitions("uneven").get(1).isr().size());
    run.kill();
    startProvisioner(ORDERS_TOPIC_LINE, CACHE_TOPIC_LINE, uneven).awaitExit(0);
    Polling.until(
        "uneven has no overrides",
        () -> overrides(DynamicConfigs.topicResource("uneven")).isEmpty());
    admin.deleteTopics(List.of("uneven")).all().get();
  }

  private void reportsBrokerRemovedBeforeItWasDrained() throws Exception {
    brokers.get(3).stop();
    String log =
        startProvisioner(ORDERS_TOPIC_LINE, CACHE_TOPIC_LINE, "removed 3").awaitExit(1);
    assertTrue(log.contains("Only a removed broker has the records of cache-"), log);
    assertFalse(log.contains("unregister broker"), log);
    assertEquals(Map.of(0, 4, 1, 4, 2, 4), replicaCounts("orders"));
  }

  private void unregistersBroker() throws Exception {
    brokers.get(3).startAndAwaitClientPort();
    assertTrue(startProvisioner(ORDERS_TOPIC_LINE, CACHE_TOPIC_LINE, "drain 3")
        .awaitExit(0)
        .contains("broker 3 is empty"));
    brokers.get(3).stop();
    assertTrue(startProvisioner(ORDERS_TOPIC_LINE, CACHE_TOPIC_LINE, "removed 3")
        .awaitExit(0)
        .contains("unregister broker 3"));
    assertFalse(startProvisioner(ORDERS_TOPIC_LINE, CACHE_TOPIC_LINE, "removed 3")
        .awaitExit(0)
        .contains("unregister broker"));
    for (String topic : List.of("orders", "cache")) {
      for (int number = 0; number < 4; number++) {
        TopicPartition id = new TopicPartition(topic, number);
        long end = admin
            .listOffsets(Map.of(id, OffsetSpec.latest()))
            .partitionResult(id)
            .get()
            .offset();
        assertTrue(end >= RECORDS_PER_PARTITION, id + " ends at " + end);
      }
    }
  }

  private void assertBalanced() throws Exception {
    assertEquals(Map.of(0, 3, 1, 3, 2, 3, 3, 3), replicaCounts("orders"));
    assertEquals(Map.of(0, 1, 1, 1, 2, 1, 3, 1), replicaCounts("cache"));
  }

  private void assertNoThrottlesOrMarkers() throws Exception {
    List<ConfigResource> resources = new ArrayList<>();
    for (int id = 0; id < 4; id++) {
      resources.add(new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(id)));
    }
    resources.add(new ConfigResource(ConfigResource.Type.TOPIC, "orders"));
    resources.add(new ConfigResource(ConfigResource.Type.TOPIC, "cache"));
    for (ConfigResource resource : resources) {
      Polling.until("the overrides are removed", () -> overrides(resource).isEmpty());
    }
  }

  private List<ConfigEntry> overrides(ConfigResource resource) throws Exception {
    Config config = admin.describeConfigs(List.of(resource)).all().get().get(resource);
    return config.entries().stream()
        .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_BROKER_CONFIG
            || entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
        .toList();
  }

  private List<TopicPartitionInfo> partitions(String topic) throws Exception {
    return admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions();
  }

  private Map<Integer, Integer> replicaCounts(String... topics) throws Exception {
    Map<Integer, Integer> counts = new TreeMap<>();
    for (String topic : topics) {
      for (TopicPartitionInfo partition : partitions(topic)) {
        for (Node broker : partition.replicas()) {
          counts.merge(broker.id(), 1, Integer::sum);
        }
      }
    }
    return counts;
  }

  private String address(int broker) {
    return nodes.address(broker) + ":" + BareNodes.CLIENT_PORT;
  }

  private ProvisionerProcess startProvisioner(String... state) throws IOException {
    return startProvisioner(List.of(), state);
  }

  /** Starts the provisioner as a process, with the client jars of the release. */
  private ProvisionerProcess startProvisioner(List<String> options, String... state)
      throws IOException {
    Path directory = Files.createDirectory(nodes.workingDirectory().resolve("provision-" + runs));
    runs++;
    List<String> lines = new ArrayList<>(List.of(state));
    lines.add("default min.insync.replicas=2");
    List<String> arguments = new ArrayList<>(options);
    arguments.add(Files.write(directory.resolve("cluster.state"), lines).toString());
    arguments.add(
        Files.writeString(directory.resolve("client.properties"), "bootstrap.servers=" + address(0))
            .toString());
    Path log = directory.resolve("log");
    List<String> command = nodes.machine().buildCommandLine("-Xmx64m", MAIN, arguments);
    return new ProvisionerProcess(nodes.machine().launch(command, directory, Map.of(), log), log);
  }

  private void close() {
    producer.close();
    admin.close();
    try {
      nodes.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A running provisioner. */
  private record ProvisionerProcess(Process process, Path log) {
    void awaitLine(String text) throws Exception {
      long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
      while (!Files.readString(log).contains(text)) {
        assertTrue(process.isAlive() && System.nanoTime() < end, Files.readString(log));
        Thread.sleep(100);
      }
    }

    void killAfterLogLine(String text) throws Exception {
      awaitLine(text);
      kill();
    }

    void kill() throws InterruptedException {
      process.destroyForcibly().waitFor();
    }

    /** Waits for the process to exit with the expected code, and returns its log. */
    String awaitExit(int exit) throws Exception {
      boolean hasEnded = process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      kill();
      String output = Files.readString(log);
      assertTrue(hasEnded, output);
      assertEquals(exit, process.exitValue(), output);
      return output;
    }
  }
}
