package io.github.kafkak3s.lint.rules.options;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.PropertiesLines;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.BareNodes;
import io.github.kafkak3s.loopback.LoopbackClient;
import io.github.kafkak3s.loopback.Reproduces;
import java.io.DataOutputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/** Reproduces format and startup failures of a single node caused by its config, disk or heap. */
@Tag("all-releases")
public class StartAllReleasesTest {
  private static final String PROTOCOL_MAP = "listener.security.protocol.map";

  /** Returns a minimal working config. Each test breaks one part of it. */
  private static PropertiesLines validConfig(BareNodes nodes) {
    return nodes
        .combinedNodeConfig(0, 0)
        .with("offsets.topic.replication.factor", "1")
        .with("transaction.state.log.replication.factor", "1")
        .with("transaction.state.log.min.isr", "1");
  }

  private static void assertStartFails(BareNodes nodes, PropertiesLines options, String message)
      throws Exception {
    BareNode.ProcessResult ended = nodes.createNode(0, options).start().awaitExit();
    assertTrue(ended.failedWith(message), () -> "expected: " + message + "\n" + ended);
  }

  private static String idMismatchMessage(BareNodes nodes) {
    return nodes.isAtLeast("4.4")
        ? "`node.id` and `broker.id` must be set to the same value"
        : "You must set `node.id` to the same value as `broker.id`";
  }

  @Reproduces("KK3001")
  void placeholdersAreNotExpanded(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      assertStartFails(
          nodes,
          validConfig(nodes).with("node.id", "${KAFKA_NODE_ID}"),
          "Not a number of type INT");
      assertStartFails(
          nodes,
          validConfig(nodes).with("advertised.listeners", "PLAINTEXT://${HOSTNAME}:9092"),
          "Unable to parse PLAINTEXT://${HOSTNAME}:9092 to a broker endpoint");
      assertStartFails(
          nodes,
          validConfig(nodes).with("controller.quorum.voters", "${VOTERS}"),
          "Each entry should be in the form");
    }
  }

  @Reproduces("KK3001")
  void shellVariablesInAddressesAreNotExpanded(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      assertStartFails(
          nodes,
          validConfig(nodes).with("advertised.listeners", "PLAINTEXT://$HOSTNAME:9092"),
          "Unable to parse PLAINTEXT://$HOSTNAME:9092 to a broker endpoint");
      assertStartFails(
          nodes,
          validConfig(nodes).with("controller.quorum.voters", "0@$CONTROLLER:9093"),
          // Kafka 3.9 accepts the voter entry, reading the host as CONTROLLER, and then fails
          // because the disk is not formatted.
          nodes.isAtLeast("4.0")
              ? "Failed to parse host name from entry 0@$CONTROLLER:9093"
              : "No readable meta.properties files found.");
    }
  }

  @Reproduces("KK3009")
  void listenersNeedACommaBetweenThem(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      assertStartFails(
          nodes,
          validConfig(nodes).with("listeners", "PLAINTEXT://:9092 CONTROLLER://:9093"),
          "No security protocol defined for listener PLAINTEXT://:9092 CONTROLLER");
    }
  }

  @Reproduces("KK3002")
  void startFailsWithoutProcessRoles(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      assertStartFails(
          nodes,
          validConfig(nodes).without("process.roles"),
          nodes.isAtLeast("4.0")
              ? "Missing required configuration \"process.roles\" which has no default value"
              : "No security protocol defined for listener CONTROLLER");
    }
  }

  @Reproduces({"KK3003", "KK4008"})
  void brokerIdIsAnAliasAndBothMustAgree(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      PropertiesLines nameless = validConfig(nodes).without("node.id");
      assertEquals(
          0,
          nodes
              .createNode(0, nameless.with("broker.id", "0"))
              .tryFormat(BareNodes.CLUSTER_ID)
              .exitCode());
      assertStartFails(
          nodes,
          nameless,
          nodes.isAtLeast("4.0")
              ? "Missing required configuration \"node.id\""
              : "Missing configuration `node.id` which is required");
      assertStartFails(nodes, validConfig(nodes).with("broker.id", "1"), idMismatchMessage(nodes));
    }
  }

  @Reproduces({"KK3004", "KK4002"})
  void startFailsOnUnformattedDisk(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      assertStartFails(nodes, validConfig(nodes), "No readable meta.properties files found.");
    }
  }

  @Reproduces("KK3005")
  void protocolMapDefaultAppliesOnlyWhenUnset(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      PropertiesLines derived = validConfig(nodes).without(PROTOCOL_MAP);
      assertEquals(
          0, nodes.createNode(0, derived).tryFormat(BareNodes.CLUSTER_ID).exitCode());
      assertStartFails(
          nodes,
          derived.with(PROTOCOL_MAP, "PLAINTEXT:PLAINTEXT"),
          "No security protocol defined for listener CONTROLLER");
      assertStartFails(
          nodes,
          derived
              .with("listeners", "INTERNAL://:9092,CONTROLLER://:9093")
              .with("advertised.listeners", "INTERNAL://kafka-0:9092"),
          "No security protocol defined for listener INTERNAL");
    }
  }

  @Reproduces("KK3009")
  void invalidValuesFailAtStartup(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      assertStartFails(
          nodes,
          validConfig(nodes).with("num.partitions", "many"),
          "Invalid value many for configuration num.partitions: Not a number of type INT");
      PropertiesLines small = validConfig(nodes).with("log.segment.bytes", "1024");
      if (nodes.isAtLeast("4.0")) {
        assertStartFails(nodes, small, "Invalid value 1024 for configuration log.segment.bytes");
      } else {
        assertEquals(
            0, nodes.createNode(0, small).tryFormat(BareNodes.CLUSTER_ID).exitCode());
      }
    }
  }

  @Reproduces(
      value = {"KK3010", "KK3019"},
      from = "4.0")
  void zooKeeperConfigFailsAtStartup(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      assertStartFails(
          nodes,
          new PropertiesLines(List.of("broker.id=0", "zookeeper.connect=zookeeper:2181")),
          "Missing required configuration \"process.roles\"");
    }
  }

  @Reproduces("KK3012")
  void brokerIdMustMatchNodeId(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      assertStartFails(
          nodes, validConfig(nodes).withLineAppended("broker.id=7"), idMismatchMessage(nodes));
    }
  }

  @Reproduces("KK3018")
  void fetchesMustNotWaitLongerThanReplicasMayLag(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      assertStartFails(
          nodes,
          validConfig(nodes).with("replica.lag.time.max.ms", "400"),
          "replica.fetch.wait.max.ms should always be less than or equal to replica.lag.time.max.ms");
    }
  }

  @Reproduces("KK3020")
  void requestQueueMustFitLargestRequest(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      assertStartFails(
          nodes,
          validConfig(nodes).withLineAppended("queued.max.request.bytes=52428800"),
          "queued.max.request.bytes must be larger or equal to socket.request.max.bytes");
    }
  }

  @Reproduces("KK3020")
  void tieredStorageRequiresStorageManagerClass(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      BareNode.ProcessResult ended = nodes
          .createNode(
              0, validConfig(nodes).withLineAppended("remote.log.storage.system.enable=true"))
          .format()
          .start()
          .awaitExit();
      assertTrue(ended.failedWith("RemoteLogManager.createRemoteStorageManager"), ended::toString);
    }
  }

  @Reproduces("KK3020")
  void inconsistentTieredStorageSettingsFailAtStartup(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      PropertiesLines tiered = validConfig(nodes)
          .withLineAppended("remote.log.storage.system.enable=true")
          .withLineAppended("remote.log.storage.manager.class.name=com.example.Segments");
      nodes.createNode(0, tiered).format();
      assertStartFails(
          nodes,
          tiered.withLineAppended("remote.log.metadata.manager.listener.name=CONTROLLER"),
          "Should be set as a listener name within valid broker listener name list");
      assertStartFails(
          nodes,
          tiered
              .withLineAppended("log.retention.bytes=4000")
              .withLineAppended("log.local.retention.bytes=5000"),
          "Value must not be more than retention.bytes property value: 4000");
    }
  }

  @Reproduces("KK3020")
  void saslListenerRequiresLoginModule(String release) throws Exception {
    String module = "org.apache.kafka.common.security.plain.PlainLoginModule required "
        + "username=\"kafka\" password=\"secret\" user_kafka=\"secret\"";
    try (BareNodes nodes = BareNodes.of(release)) {
      PropertiesLines sasl = validConfig(nodes)
          .with(PROTOCOL_MAP, "PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT")
          .with("inter.broker.listener.name", "PLAINTEXT")
          .with("sasl.enabled.mechanisms", "PLAIN")
          .with("sasl.mechanism.inter.broker.protocol", "PLAIN");
      nodes.createNode(0, sasl).format();
      assertStartFails(
          nodes,
          sasl.with("sasl.jaas.config", module + ";"),
          "Could not find a 'KafkaServer' or 'plaintext.KafkaServer' entry");
      assertStartFails(
          nodes,
          sasl.with("listener.name.plaintext.plain.sasl.jaas.config", module),
          "JAAS config entry not terminated by semi-colon");
    }
  }

  @Reproduces("KK4009")
  void controllerRequiresControllerListener(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      assertStartFails(
          nodes,
          validConfig(nodes).with("listeners", nodes.formatListener("PLAINTEXT", 0)),
          "controller.listener.names must contain at least one value appearing in the 'listeners' "
              + "configuration when running the KRaft controller role");
    }
  }

  @Reproduces("KK5002")
  void wildcardAddressCannotBeAdvertised(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      assertStartFails(
          nodes,
          validConfig(nodes).with("advertised.listeners", "PLAINTEXT://0.0.0.0:9092"),
          "advertised.listeners cannot use the nonroutable meta-address 0.0.0.0");
    }
  }

  @Reproduces("KK5012")
  void listenersMustNotClash(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      assertStartFails(
          nodes,
          validConfig(nodes).with("listeners", "PLAINTEXT://:9093,CONTROLLER://:9093"),
          "Each listener must have a different port");
      assertStartFails(
          nodes,
          validConfig(nodes).with("inter.broker.listener.name", "REPLICATION"),
          "Listener with name REPLICATION defined in inter.broker.listener.name not found in "
              + "listener.security.protocol.map");
      assertStartFails(
          nodes,
          validConfig(nodes).with("inter.broker.listener.name", "CONTROLLER"),
          "inter.broker.listener.name must be a listener name defined in advertised.listeners");
    }
  }

  @Reproduces("KK6003")
  void lostAndFoundDirectoryStopsBroker(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      BareNode node = nodes.createNode(0, validConfig(nodes)).format();
      Files.createDirectory(node.dataDirectory().resolve("lost+found"));
      BareNode.ProcessResult ended = node.start().awaitExit();
      assertTrue(ended.exitCode() != 0);
      assertTrue(
          ended.output().contains("lost+found' is not in the form of topic-partition"),
          ended::toString);
    }
  }

  @Reproduces("KK7010")
  void logCleanerBufferMustFitInHeap(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      BareNode node = nodes
          .createNode(0, validConfig(nodes).without("log.cleaner.dedupe.buffer.size"))
          .format();
      BareNode.ProcessResult ended = node.start("-Xmx128m").awaitExit();
      assertTrue(ended.failedWith("java.lang.OutOfMemoryError: Java heap space"), ended::toString);
    }
  }

  @Reproduces("KK7025")
  void requestAboveTheHeapEndsBrokerUnlessTheLimitRejectsIt(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      BareNode node = nodes.createNode(0, validConfig(nodes)).format();
      announceLargeRequest(node);
      node.awaitLog("Invalid receive (size = ");
      assertTrue(node.isRunning());

      node.stop().configure(validConfig(nodes).with("socket.request.max.bytes", "629145600"));
      announceLargeRequest(node);
      BareNode.ProcessResult ended = node.awaitExit();
      assertTrue(ended.failedWith("java.lang.OutOfMemoryError: Java heap space"), ended::toString);
    }
  }

  /** Starts a broker with a heap of 384 MiB, and sends the size of a request of 500 MiB. */
  private static void announceLargeRequest(BareNode node) throws Exception {
    Path options = Files.writeString(
        node.directory().resolve("jvm-options"), "-Xmx384m -XX:+ExitOnOutOfMemoryError");
    node.start("@" + options).awaitPort(BareNodes.CLIENT_PORT);
    try (Socket socket = new Socket(node.address(), BareNodes.CLIENT_PORT)) {
      new DataOutputStream(socket.getOutputStream()).writeInt(500 << 20);
    }
  }

  @Reproduces({"KK3009", "KK3020"})
  void connectionOverridesNeedSingleAddresses(String release) throws Exception {
    String overrides = "max.connections.per.ip.overrides";
    try (BareNodes nodes = BareNodes.of(release)) {
      PropertiesLines valid = validConfig(nodes).with(overrides, "10.42.0.1:5000,10.42.1.1:5000");
      BareNode node = nodes.createNode(0, valid).format();
      node.start().awaitLog("Kafka Server started").stop();

      assertStartFails(
          nodes, valid.with(overrides, "10.42.0.0/16:5000"), "contains invalid addresses");
      assertStartFails(nodes, valid.with(overrides, "shop.invalid:5000"), "UnknownHostException");
    }
  }

  @Reproduces("KK3020")
  void connectionLimitOfZeroAlsoRefusesBrokers(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      PropertiesLines config = BareNodes.withShortRegistrationTimeout(validConfig(nodes))
          .with("max.connections.per.ip", "0")
          .with("max.connections.per.ip.overrides", "192.0.2.1:100");
      BareNode.ProcessResult ended =
          nodes.createNode(0, config).format().start().awaitExit();

      assertTrue(
          ended.failedWith("unable to register with the controller quorum"), ended::toString);
      assertTrue(ended.output().contains("Rejected connection from"), ended::toString);
    }
  }

  @Reproduces("KK2102")
  void controllerMustBeAVoter(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      assertStartFails(
          nodes,
          validConfig(nodes).with("controller.quorum.voters", BareNodes.formatVoters(1, 2, 3)),
          "If process.roles contains the 'controller' role, the node id 0 must be included in the "
              + "set of voters");
    }
  }

  @Reproduces({"KK2102", "KK2107", "KK2115"})
  void brokerMustNotBeAVoter(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      assertStartFails(
          nodes, nodes.brokerConfig(0, 0, 1, 2), "must not be included in the set of voters");
    }
  }

  @Reproduces("KK2111")
  void anyClusterIdIsAcceptedEvenEmpty(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      BareNode node = nodes.createNode(0, validConfig(nodes));
      for (String id : List.of("", "my-cluster")) {
        assertEquals(0, node.tryFormat(id).exitCode());
        node.startAndAwaitClientPort();
        assertEquals(id, nodes.startClient(0).clusterId());
        node.kill().wipeDisk();
      }
    }
  }

  @Reproduces("KK2112")
  void formattedDiskRejectsDifferentClusterId(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      BareNode node = nodes.createNode(0, validConfig(nodes)).format();
      assertEquals(0, node.tryFormat(BareNodes.CLUSTER_ID, "--ignore-formatted").exitCode());
      BareNode.ProcessResult other = node.tryFormat("MkU3OEVBNTcwNTJENDM2Qg", "--ignore-formatted");
      assertTrue(other.failedWith("MkU3OEVBNTcwNTJENDM2Qg"), other::toString);
    }
  }

  @Reproduces("KK2113")
  void formatFlagsMustMatchQuorumType(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      PropertiesLines dynamic = validConfig(nodes)
          .without("controller.quorum.voters")
          .with("controller.quorum.bootstrap.servers", "kafka-0:9093");
      BareNode.ProcessResult noWord = nodes.createNode(0, dynamic).tryFormat(BareNodes.CLUSTER_ID);
      assertTrue(noWord.failedWith("--no-initial-controllers"), noWord::toString);
      PropertiesLines both =
          validConfig(nodes).with("controller.quorum.bootstrap.servers", "kafka-0:9093");
      BareNode node = nodes.createNode(0, both);
      BareNode.ProcessResult word = node.tryFormat(BareNodes.CLUSTER_ID, "--standalone");
      assertTrue(word.failedWith("controller.quorum.voters"), word::toString);
      assertFalse(Files.exists(node.dataDirectory().resolve("meta.properties")));
      BareNode.ProcessResult nobody =
          node.tryFormat(BareNodes.CLUSTER_ID, "--no-initial-controllers");
      assertEquals(0, nobody.exitCode(), nobody::toString);
    }
  }

  @Reproduces("KK2120")
  void twoProcessesCannotShareDisk(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      BareNode first = nodes.createNode(0, validConfig(nodes)).format().startAndAwaitClientPort();
      PropertiesLines twin = validConfig(nodes)
          .with(
              "listeners",
              nodes.formatListener("PLAINTEXT", 1) + "," + nodes.formatListener("CONTROLLER", 1));
      BareNode.ProcessResult ended = nodes.createNode(1, twin).start().awaitExit();
      // Check only for a failure, because it varies between runs which process fails. The broker
      // locks the directory only after the controller has written to its log.
      assertTrue(ended.exitCode() != 0, ended::toString);
      String said = ended.output() + first.log();
      assertTrue(
          said.contains("Failed to acquire lock")
              || said.contains("CorruptRecordException")
              || !first.isRunning(),
          said);
    }
  }

  @Reproduces("KK8014")
  void zooKeeperAuthorizerFailsAtStartup(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      BareNode node = nodes
          .createNode(
              0,
              validConfig(nodes)
                  .with("authorizer.class.name", "kafka.security.authorizer.AclAuthorizer"))
          .format();
      BareNode.ProcessResult ended = node.start().awaitExit();
      assertTrue(
          ended.failedWith(
              nodes.isAtLeast("4.0")
                  ? "java.lang.ClassNotFoundException: kafka.security.authorizer.AclAuthorizer"
                  : "because \"connectString\" is null"),
          ended::toString);
    }
  }

  /** Follows the steps on the page of KK6010 after a mount has hidden the metadata log. */
  @Reproduces("KK6010")
  void renamingStrayDirectoriesRecoversRecordsAfterTheMetadataLogWasHidden(String release)
      throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      BareNode node = nodes.createNode(0, validConfig(nodes)).format().startAndAwaitClientPort();
      try (LoopbackClient client = nodes.startClient(0)) {
        client.createTopic("orders", 1, 1);
        assertEquals(1000, client.produce("orders", 1000));
      }
      node.stop();
      Path metadata = node.dataDirectory().resolve("__cluster_metadata-0");
      Path hidden = Files.move(metadata, nodes.workingDirectory().resolve("hidden"));
      Files.createDirectory(metadata);
      node.start().awaitLog("Kafka Server started").stop();
      Path partition = node.dataDirectory().resolve("orders-0");
      assertFalse(Files.exists(partition));

      try (Stream<Path> entries = Files.list(node.dataDirectory())) {
        Files.move(
            entries
                .filter(entry -> entry.getFileName().toString().matches("orders-0\\..*-stray"))
                .findFirst()
                .orElseThrow(),
            partition);
      }
      Files.move(metadata, nodes.workingDirectory().resolve("empty-dir"));
      Files.move(hidden, metadata);
      node.startAndAwaitClientPort();
      try (LoopbackClient client = nodes.startClient(0)) {
        assertEquals(1000, client.consume("orders", "reader", 1000));
      }
    }
  }
}
