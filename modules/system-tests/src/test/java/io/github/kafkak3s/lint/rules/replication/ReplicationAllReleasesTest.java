package io.github.kafkak3s.lint.rules.replication;

import static io.github.kafkak3s.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.PropertiesLines;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.BareNodes;
import io.github.kafkak3s.loopback.LoopbackClient;
import io.github.kafkak3s.loopback.Reproduces;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;

/**
 * Reproduces the effects of replication and topic settings that Kafka accepts without a warning.
 */
@Tag("all-releases")
public class ReplicationAllReleasesTest {
  /** Starts two brokers and a controller (node 2), all with the given extra config lines. */
  private static List<BareNode> startTwoBrokers(BareNodes nodes, String... lines) throws Exception {
    nodes
        .createNode(2, withExtraLines(nodes.controllerConfig(2, 2), lines))
        .format()
        .start();
    List<BareNode> brokers = List.of(
        nodes
            .createNode(0, withExtraLines(nodes.brokerConfig(0, 2), lines))
            .format()
            .start(),
        nodes
            .createNode(1, withExtraLines(nodes.brokerConfig(1, 2), lines))
            .format()
            .start());
    for (BareNode broker : brokers) {
      broker.awaitPort(BareNodes.CLIENT_PORT);
    }
    return brokers;
  }

  private static BareNode startSingleNode(BareNodes nodes, String... lines) throws Exception {
    return nodes
        .createNode(0, withExtraLines(nodes.combinedNodeConfig(0, 0), lines))
        .format()
        .startAndAwaitClientPort();
  }

  private static PropertiesLines withExtraLines(PropertiesLines options, String... lines) {
    PropertiesLines all = options;
    for (String line : lines) {
      all = all.withLineAppended(line);
    }
    return all;
  }

  private static int findFollowerId(LoopbackClient client, String topic) throws Exception {
    return 1 - client.partitions(topic).get(0).leader();
  }

  private static void awaitIsr(LoopbackClient client, String topic, Set<Integer> expected)
      throws Exception {
    Polling.until(() -> client.partitions(topic).get(0).inSync(), expected::equals);
  }

  @Reproduces("KK3501")
  void minIsrEqualToReplicationFactorStopsWrites(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      List<BareNode> brokers =
          startTwoBrokers(nodes, "default.replication.factor=2", "min.insync.replicas=2");
      LoopbackClient client = nodes.startClient(0, 1);
      assertEquals(2, client.createTopic("orders").replicationFactor());
      assertEquals(5, client.produce("orders", 5));
      int follower = findFollowerId(client, "orders");
      brokers.get(follower).kill();
      awaitIsr(client, "orders", Set.of(1 - follower));
      client.setClientConfigs("retries=0", "enable.idempotence=false");
      assertContains("NotEnoughReplicasException", client.expectFailure("produce", "orders", "1"));
    }
  }

  @Reproduces("KK3502")
  void minIsrIsCappedAtReplicationFactor(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      startSingleNode(nodes, "default.replication.factor=1", "min.insync.replicas=2");
      LoopbackClient client = nodes.startClient(0);
      assertEquals(1, client.createTopic("orders").replicationFactor());
      assertEquals("2", client.topicConfigs("orders").get("min.insync.replicas").value());
      assertEquals(5, client.produce("orders", 5));
    }
  }

  @Reproduces("KK3503")
  void singleReplicaIsOfflineWhenBrokerIsDown(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      List<BareNode> brokers = startTwoBrokers(nodes);
      LoopbackClient client = nodes.startClient(0, 1);
      assertEquals(1, client.createTopic("orders").replicationFactor());
      int leader = client.partitions("orders").get(0).leader();
      brokers.get(leader).kill();
      LoopbackClient other = nodes.startClient(1 - leader);
      assertContains("TimeoutException", other.expectFailure("produce", "orders", "1"));
      assertEquals(-1, other.partitions("orders").get(0).leader());
    }
  }

  @Reproduces("KK3504")
  void defaultMinIsrAcknowledgesWritesWithOneReplica(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      List<BareNode> brokers = startTwoBrokers(nodes, "default.replication.factor=2");
      LoopbackClient client = nodes.startClient(0, 1);
      client.createTopic("orders");
      assertEquals(5, client.produce("orders", 5));
      int follower = findFollowerId(client, "orders");
      brokers.get(follower).kill();
      awaitIsr(client, "orders", Set.of(1 - follower));
      assertEquals(5, client.produce("orders", 5));
    }
  }

  @Reproduces("KK3505")
  void transactionsStopAfterOneBrokerFailure(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      List<BareNode> brokers = startTwoBrokers(
          nodes,
          "default.replication.factor=2",
          "offsets.topic.replication.factor=2",
          "transaction.state.log.replication.factor=2");
      LoopbackClient client = nodes.startClient(0, 1);
      client.createTopic("orders");
      assertEquals(5, client.produceInTransaction("orders", 5));
      int follower = findFollowerId(client, "__transaction_state");
      brokers.get(follower).kill();
      awaitIsr(client, "__transaction_state", Set.of(1 - follower));
      assertEquals(5, client.produce("orders", 5));
      assertContains("TimeoutException", client.expectFailure("transact", "orders", "5"));
    }
  }

  @Reproduces("KK3506")
  void controllerConfigDeterminesTopicDefaults(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      nodes.createNode(2, nodes.controllerConfig(2, 2)).format().start();
      for (int broker = 0; broker < 2; broker++) {
        nodes
            .createNode(
                broker,
                nodes
                    .brokerConfig(broker, 2)
                    .with("default.replication.factor", "2")
                    .with("min.insync.replicas", "2"))
            .format()
            .start();
      }
      LoopbackClient client = nodes.startClient(0, 1);
      client.awaitQuorum(1, 2);
      assertEquals(1, client.createTopic("requested").replicationFactor());
      client.produce("used", 1);
      assertEquals(2, client.describeTopic("used").replicationFactor());
      assertEquals(
          nodes.isAtLeast("4.1") ? "1" : "2",
          client.topicConfigs("used").get("min.insync.replicas").value());
    }
  }

  @Reproduces(value = "KK3507", from = "4.1")
  void minIsrFromFirstStartPersists(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      BareNode node = startSingleNode(nodes, "min.insync.replicas=2");
      nodes.startClient(0).createTopic("orders", 1, 1);
      node.kill()
          .configure(node.options().with("min.insync.replicas", "1"))
          .startAndAwaitClientPort();
      LoopbackClient client = nodes.startClient(0);
      LoopbackClient.ConfigValue option = client.topicConfigs("orders").get("min.insync.replicas");
      assertEquals(new LoopbackClient.ConfigValue("2", "DYNAMIC_DEFAULT_BROKER_CONFIG"), option);
      assertContains(
          "min.insync.replicas",
          client.expectFailure("alter-broker", "0", "min.insync.replicas", "1"));
    }
  }

  @Reproduces("KK3014")
  void uncleanElectionLosesAcknowledgedRecords(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      List<BareNode> brokers = startTwoBrokers(
          nodes,
          "default.replication.factor=2",
          "offsets.topic.replication.factor=2",
          "unclean.leader.election.enable=true");
      LoopbackClient client = nodes.startClient(0, 1);
      client.createTopic("orders");
      client.produce("orders", 5);
      int stale = findFollowerId(client, "orders");
      brokers.get(stale).kill();
      awaitIsr(client, "orders", Set.of(1 - stale));
      assertEquals(10, client.produce("orders", 10));
      brokers.get(1 - stale).kill();
      brokers.get(stale).startAndAwaitClientPort();
      awaitIsr(client, "orders", Set.of(stale));
      brokers.get(1 - stale).startAndAwaitClientPort();
      awaitIsr(client, "orders", Set.of(0, 1));
      client.setTimeoutSeconds(15);
      assertEquals(5, client.consume("orders", "readers", 10));
    }
  }

  @Reproduces("KK3006")
  void replicationFactorAboveBrokerCountFails(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      BareNode node = startSingleNode(nodes, "default.replication.factor=3");
      LoopbackClient client = nodes.startClient(0);
      client.setTimeoutSeconds(5);
      assertContains("InvalidReplicationFactorException", client.expectFailure("create", "orders"));
      client.createTopic("small", 1, 1);
      client.produce("small", 5);
      assertEquals(0, client.consume("small", "readers", 5));
      assertContains("INVALID_REPLICATION_FACTOR", node.log());
      assertContains("TimeoutException", client.expectFailure("transact", "small", "5"));
    }
  }

  @Reproduces("KK3007")
  void produceFailsWithoutTopicAutoCreation(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      startSingleNode(nodes, "auto.create.topics.enable=false");
      LoopbackClient client = nodes.startClient(0);
      assertContains("UnknownTopicOrPartitionException", client.expectFailure("reach", "orders"));
      assertContains("not present in metadata", client.expectFailure("produce", "orders", "1"));
      assertContains("UnknownTopicOrPartitionException", client.expectFailure("reach", "orders"));
    }
  }

  @Reproduces({"KK3008", "KK3011", "KK3012"})
  void misspelledMisplacedAndOverriddenLinesAreIgnored(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      startSingleNode(
          nodes,
          "min.insync.replica=2",
          "retention.ms=3600000",
          "log.dir=/nowhere",
          "num.partitions=12",
          "num.partitions=3");
      LoopbackClient client = nodes.startClient(0);
      assertEquals(3, client.createTopic("orders").partitions());
      var topic = client.topicConfigs("orders");
      assertEquals("1", topic.get("min.insync.replicas").value());
      assertEquals("604800000", topic.get("retention.ms").value());
    }
  }

  @Reproduces(value = "KK3010", from = "4.0")
  void removedOptionsAreIgnored(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      startSingleNode(
          nodes,
          "inter.broker.protocol.version=3.9",
          "log.message.timestamp.difference.max.ms=3600000");
      assertEquals(
          Long.toString(Long.MAX_VALUE),
          nodes
              .startClient(0)
              .brokerConfigs(0)
              .get("log.message.timestamp.before.max.ms")
              .value());
    }
  }

  @Reproduces("KK3013")
  void firstProducerAutoCreatesTopicWithDefaults(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      startSingleNode(nodes);
      LoopbackClient client = nodes.startClient(0);
      client.produce("orders", 1);
      assertEquals(new LoopbackClient.Topic(1, 1), client.describeTopic("orders"));
      assertContains(
          "TopicExistsException", client.expectFailure("create-as", "orders", "12", "1"));
    }
  }

  @Reproduces("KK3017")
  void oversizedRequestClosesConnection(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      BareNode node =
          startSingleNode(nodes, "socket.request.max.bytes=100000", "message.max.bytes=1000000");
      LoopbackClient client = nodes.startClient(0);
      client.createTopic("orders", 1, 1);
      assertContains("TimeoutException", client.expectFailure("produce-large", "orders", "200000"));
      assertContains("InvalidReceiveException", node.log());
    }
  }

  @Reproduces("KK3018")
  void brokerIsFencedWhenSessionIsShorterThanHeartbeat(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      BareNode controller = nodes.createNode(
          1, nodes.controllerConfig(1, 1).with("broker.session.timeout.ms", "1500"));
      controller.format().start();
      nodes
          .createNode(0, nodes.brokerConfig(0, 1).with("broker.heartbeat.interval.ms", "4000"))
          .format()
          .start();
      controller.awaitLog("Fencing broker 0");
    }
  }

  @Reproduces("KK3018")
  void consumersFailWhenMinSessionTimeoutExceedsMax(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      startSingleNode(
          nodes,
          "offsets.topic.replication.factor=1",
          "group.min.session.timeout.ms=60000",
          "group.max.session.timeout.ms=50000");
      LoopbackClient client = nodes.startClient(0);
      client.createTopic("orders", 1, 1);
      assertContains(
          "InvalidSessionTimeoutException",
          client.expectFailure("consume", "orders", "readers", "1"));
    }
  }

  @Reproduces("KK3509")
  void withoutRacksSomeReplicasShareAZone(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      // Assume that brokers 1 and 2 share a zone. Without broker.rack, Kafka puts both replicas of
      // some partition on them.
      assertTrue(
          createTopicAndGetPlacement(nodes, "", "", "").contains(Set.of(1, 2)),
          "no partition on 1 and 2 alone");
    }
  }

  @Reproduces("KK3510")
  void onlyBrokerInRackHoldsEveryPartition(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      List<Set<Integer>> placed = createTopicAndGetPlacement(nodes, "a", "b", "b");
      assertEquals(12, placed.stream().filter(each -> each.contains(0)).count());
      assertTrue(placed.stream().filter(each -> each.contains(1)).count() < 12);
    }
  }

  /**
   * Creates a topic with 12 partitions and two replicas on three brokers with the given racks, and
   * returns the brokers of each partition.
   */
  private static List<Set<Integer>> createTopicAndGetPlacement(BareNodes nodes, String... racks)
      throws Exception {
    List<BareNode> all = new ArrayList<>();
    for (int id = 0; id < 3; id++) {
      PropertiesLines options = nodes.combinedNodeConfig(id, 0, 1, 2);
      all.add(nodes
          .createNode(id, racks[id].isEmpty() ? options : options.with("broker.rack", racks[id]))
          .format());
    }
    for (BareNode node : all) {
      node.start();
    }
    for (BareNode node : all) {
      node.awaitPort(BareNodes.CLIENT_PORT);
    }
    LoopbackClient client = nodes.startClient(0, 1, 2);
    client.createTopic("orders", 12, 2);
    return client.partitions("orders").stream()
        .map(LoopbackClient.Partition::replicas)
        .toList();
  }

  @Reproduces("KK5002")
  void replicationFailsWithUnresolvableAdvertisedHost(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      nodes.createNode(2, nodes.controllerConfig(2, 2)).format().start();
      String lag = "replica.lag.time.max.ms";
      BareNode found = nodes
          .createNode(0, nodes.brokerConfig(0, 2).with(lag, "3000"))
          .format()
          .start();
      nodes
          .createNode(
              1,
              nodes
                  .brokerConfig(1, 2)
                  .with(lag, "3000")
                  .with("advertised.listeners", "PLAINTEXT://broker:9092"))
          .format()
          .startAndAwaitClientPort();
      found.awaitPort(BareNodes.CLIENT_PORT);
      LoopbackClient client = nodes.startClient(0);
      client.createTopic("orders", 2, 2);
      found.awaitLog("java.net.UnknownHostException: broker");
      for (int i = 0; i < 300; i++) {
        if (partitionsLedBy(client, 1).stream().allMatch(each -> each.inSync().equals(Set.of(1)))) {
          break;
        }
        Thread.sleep(100);
      }
      assertEquals(
          List.of(Set.of(1)),
          partitionsLedBy(client, 1).stream()
              .map(LoopbackClient.Partition::inSync)
              .toList());
    }
  }

  private static List<LoopbackClient.Partition> partitionsLedBy(LoopbackClient client, int broker)
      throws Exception {
    return client.partitions("orders").stream()
        .filter(each -> each.leader() == broker)
        .toList();
  }

  @Reproduces("KK5011")
  void produceFailsWhenBrokersAdvertiseSameAddress(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      nodes.createNode(2, nodes.controllerConfig(2, 2)).format().start();
      nodes.createNode(0, nodes.brokerConfig(0, 2)).format().startAndAwaitClientPort();
      nodes
          .createNode(
              1, nodes.brokerConfig(1, 2).with("advertised.listeners", "PLAINTEXT://kafka-0:9092"))
          .format()
          .start();
      LoopbackClient client = nodes.startClient(0);
      client.awaitQuorum(1, 2);
      client.createTopic("orders", 2, 1);
      assertContains("Exception", client.expectFailure("produce", "orders", "20"));
    }
  }

  @Reproduces("KK7004")
  void killedBrokerRecoversItsLogs(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      BareNode node = startSingleNode(nodes);
      nodes.startClient(0).produce("orders", 5);
      node.stop().startAndAwaitClientPort();
      assertContains("clean shutdown file was found", node.log());
      assertFalse(node.log().contains("no clean shutdown file was found"));
      node.kill().startAndAwaitClientPort();
      assertContains("no clean shutdown file was found", node.log());
    }
  }
}
