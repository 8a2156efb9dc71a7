package io.github.kafkak3s.operations.runbook;

import static io.github.kafkak3s.operations.runbook.UpgradeCommands.featuresCommand;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.PropertiesLines;
import io.github.kafkak3s.brokers.local.BareNodeEnvironment;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.core.kafka.FeatureUpgrade;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.BareNodes;
import io.github.kafkak3s.loopback.LoopbackClient;
import io.github.kafkak3s.loopback.LoopbackKubectl;
import io.github.kafkak3s.loopback.Reproduces;
import io.github.kafkak3s.loopback.Runbook;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;

/**
 * Runs the runbooks' commands exactly as they appear in the documentation. Each test ends on the
 * given release; upgrade tests start on the previous minor version.
 */
@Tag("all-releases")
public class RunbookAllReleasesTest {
  private static final String UPGRADE_RUNBOOK = "docs/kafka-upgrades.md";
  private static final String DISK_RUNBOOK = "docs/replace-a-disk.md";
  private static final String VOTER_RUNBOOK = "docs/replace-a-voter.md";
  private static final Pattern LOST_VOTER_ROW =
      Pattern.compile("(?m)^2\\s+(\\S+)\\s.*\\sFollower\\s*$");

  /**
   * Creates three nodes like those in the smallest bundle, with longer timeouts for busy machines.
   */
  private static List<BareNode> createThreeNodes(BareNodes nodes) throws Exception {
    List<BareNode> three = new ArrayList<>();
    for (int id = 0; id < 3; id++) {
      three.add(nodes.createNode(id, nodeConfig(nodes, id)));
    }
    return three;
  }

  private static PropertiesLines nodeConfig(BareNodes nodes, int id) {
    return nodes
        .combinedNodeConfig(id, 0, 1, 2)
        .with("controller.quorum.election.timeout.ms", "5000")
        .with("controller.quorum.fetch.timeout.ms", "10000")
        .with("broker.session.timeout.ms", "18000")
        .with("auto.create.topics.enable", "false")
        .with("default.replication.factor", "3")
        .with("min.insync.replicas", "2");
  }

  private static void startAndAwaitClientPorts(List<BareNode> nodes) throws Exception {
    for (BareNode node : nodes) {
      node.start();
    }
    for (BareNode node : nodes) {
      node.awaitPort(BareNodes.CLIENT_PORT);
    }
  }

  private static String minorVersion(String release) {
    return release.substring(0, release.lastIndexOf('.'));
  }

  /** Returns the tested release of the previous minor version. */
  private static String previousRelease(String release) {
    return SampleBundles.RELEASES.get(SampleBundles.RELEASES.indexOf(release) - 1);
  }

  private static void awaitFullIsr(LoopbackKubectl kubectl) throws Exception {
    String lacking = Runbook.of(DISK_RUNBOOK).findBlock("--under-replicated-partitions");
    Polling.until(() -> kubectl.run(lacking), output -> !output.contains("Partition: "));
  }

  @Reproduces(value = "KK9516", from = "4.0")
  void survivesUpgradeThenDiskLossThenRestart(String release) throws Exception {
    LoopbackKubectl.assumeToolsAvailable(release);
    try (BareNodes nodes = BareNodes.of(previousRelease(release))) {
      List<BareNode> three = createThreeNodes(nodes);
      for (BareNode node : three) {
        node.format();
      }
      startAndAwaitClientPorts(three);
      LoopbackClient client = clientWithLongTimeouts(nodes);
      client.awaitQuorum(3, 3);
      createTopicAndProduce(client, "orders", 100);

      BareNodeEnvironment newer = nodes.machine().withRelease(release);
      for (int id = 2; id >= 0; id--) {
        three.get(id).stop();
        createTopicAndProduce(client, "without-" + id, 10);
        three.get(id).switchRelease(newer).startAndAwaitClientPort();
        client.awaitQuorum(3, 3);
      }
      LoopbackKubectl kubectl = new LoopbackKubectl(newer);
      awaitFullIsr(kubectl);
      Runbook upgrades = Runbook.of(UPGRADE_RUNBOOK);
      String said = kubectl.run(featuresCommand(
          upgrades, new FeatureUpgrade(Map.of(), minorVersion(release)).toolArguments()));
      assertTrue(said.contains("metadata.version was upgraded"), said);
      assertEquals("0", finalizedFeatureLevel(kubectl, "kraft.version"));
      assertTrue(
          finalizedFeatureLevel(kubectl, "metadata.version").startsWith(minorVersion(release)));

      three.get(2).kill().wipeDisk().format().startAndAwaitClientPort();
      client.awaitQuorum(3, 3);
      assertFalse(describeQuorum(kubectl).contains("Observer"));
      awaitFullIsr(kubectl);

      three.get(0).stop();
      createTopicAndProduce(client, "later", 10);
      assertEquals(100, client.consume("orders", "all", 100));
      for (int id = 0; id < 3; id++) {
        assertEquals(10, client.consume("without-" + id, "all", 10));
      }
    }
  }

  @Reproduces(value = "KK2103", from = "4.1")
  void dynamicQuorumNeedsVoterReaddedAfterDiskLoss(String release) throws Exception {
    LoopbackKubectl.assumeToolsAvailable(release);
    try (BareNodes nodes = BareNodes.of(release)) {
      List<BareNode> three = createThreeNodes(nodes);
      for (BareNode node : three) {
        node.format("--release-version", minorVersion(previousRelease(release)));
      }
      startAndAwaitClientPorts(three);
      LoopbackClient client = clientWithLongTimeouts(nodes);
      client.awaitQuorum(3, 3);
      createTopicAndProduce(client, "orders", 100);
      LoopbackKubectl kubectl = new LoopbackKubectl(nodes.machine());
      Runbook upgrades = Runbook.of(UPGRADE_RUNBOOK);
      String upgrade =
          featuresCommand(upgrades, "upgrade --release-version " + minorVersion(release));
      // Voters report their supported versions some seconds after they start.
      retryOnError(kubectl, upgrade, "not all of the voters support it");
      assertEquals("1", finalizedFeatureLevel(kubectl, "kraft.version"));

      // Let a leader resign, because an empty node exits while the others still follow its ID.
      three.get(2).stop().wipeDisk().format().startAndAwaitClientPort();
      awaitFullIsr(kubectl);
      String twice = describeQuorum(kubectl);
      assertTrue(twice.contains("Observer"), twice);
      Matcher lost = LOST_VOTER_ROW.matcher(twice);
      assertTrue(lost.find(), twice);
      kubectl.mountPropertiesFile(
          "kafka-2",
          nodeConfig(nodes, 2).with("listeners", "PLAINTEXT://:9092,CONTROLLER://:9093"));
      Runbook disk = Runbook.of(VOTER_RUNBOOK);
      runWithRetries(kubectl, disk.findBlock("remove-controller", "DIRECTORY_ID", lost.group(1)));
      String said = runWithRetries(kubectl, disk.findBlock("add-controller"));
      assertTrue(said.contains("CONTROLLER://kafka-2.kafka.kafka.svc.cluster.local:9093"), said);
      assertEquals(Set.of(0, 1, 2), client.awaitQuorum(3, 3).voters());

      three.get(0).stop();
      createTopicAndProduce(client, "later", 10);
      assertEquals(100, client.consume("orders", "all", 100));
    }
  }

  /** Retries a command while the controllers elect a leader, as the runbook instructs. */
  static String runWithRetries(LoopbackKubectl kubectl, String command) throws Exception {
    return retryOnError(kubectl, command, "NotLeaderOrFollowerException");
  }

  private static String retryOnError(LoopbackKubectl kubectl, String command, String error)
      throws Exception {
    BareNode.ProcessResult ended = kubectl.tryRun(command);
    for (int i = 0; i < 10 && ended.output().contains(error); i++) {
      Thread.sleep(2_000);
      ended = kubectl.tryRun(command);
    }
    assertEquals(0, ended.exitCode(), ended::toString);
    return ended.output();
  }

  private static LoopbackClient clientWithLongTimeouts(BareNodes nodes) throws Exception {
    LoopbackClient client = nodes.startClient(0, 1, 2);
    client.setTimeoutSeconds(150);
    client.setClientConfigs(
        "default.api.timeout.ms=120000",
        "request.timeout.ms=20000",
        "delivery.timeout.ms=120000",
        "max.block.ms=120000");
    return client;
  }

  /** Creates a topic with the cluster defaults and produces to it with acks=all. */
  private static void createTopicAndProduce(LoopbackClient client, String topic, int records)
      throws Exception {
    assertEquals(3, client.createTopic(topic).replicationFactor());
    assertEquals(records, client.produce(topic, records));
  }

  private static String describeQuorum(LoopbackKubectl kubectl) throws Exception {
    return kubectl.run(Runbook.of(VOTER_RUNBOOK).findBlock("describe --replication"));
  }

  private static String finalizedFeatureLevel(LoopbackKubectl kubectl, String feature)
      throws Exception {
    String all = kubectl.run(Runbook.of(UPGRADE_RUNBOOK).findBlock("9092 describe\n"));
    Matcher level = Pattern.compile(
            "Feature: " + Pattern.quote(feature) + "\\s.*FinalizedVersionLevel: (\\S+)")
        .matcher(all);
    assertTrue(level.find(), all);
    return level.group(1);
  }

  @Reproduces(value = "KK9510", from = "4.1")
  void documentedCommandChangesMinIsrImmediately(String release) throws Exception {
    LoopbackKubectl.assumeToolsAvailable(release);
    try (BareNodes nodes = BareNodes.of(release)) {
      BareNode node =
          nodes.createNode(0, nodes.combinedNodeConfig(0, 0).with("min.insync.replicas", "1"));
      node.format().startAndAwaitClientPort();
      LoopbackClient client = nodes.startClient(0);
      client.createTopic("orders", 1, 1);
      node.stop()
          .configure(node.options().with("min.insync.replicas", "2"))
          .startAndAwaitClientPort();
      assertEquals("1", client.topicConfigs("orders").get("min.insync.replicas").value());
      String command = Runbook.of("docs/rules/KK9510-min-isr-change-ignored.md")
          .findBlock("kafka-configs.sh", "mvn kafka-k3s:generate -Dkafka-k3s.accept=KK9510\n", "");
      new LoopbackKubectl(nodes.machine()).run(command);
      assertEquals("2", client.topicConfigs("orders").get("min.insync.replicas").value());
    }
  }

  @Reproduces({"KK9505", "KK9508"})
  void oldTopicKeepsItsOnlyReplicaAndGoesOfflineWithItsBroker(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      nodes.createNode(0, nodes.combinedNodeConfig(0, 0)).format().startAndAwaitClientPort();
      BareNode second =
          nodes.createNode(1, nodes.brokerConfig(1, 0)).format().startAndAwaitClientPort();
      LoopbackClient client = nodes.startClient(0);
      client.awaitQuorum(1, 2);
      client.createTopic("orders", 2, 1);
      assertEquals(100, client.produce("orders", 100));
      second.stop();
      // Kafka does not add replicas or move partitions by itself, so the partition on the departed
      // broker is offline.
      List<LoopbackClient.Partition> onSecond = client.partitions("orders").stream()
          .filter(partition -> partition.replicas().equals(Set.of(1)))
          .toList();
      assertEquals(1, onSecond.size());
      assertEquals(-1, onSecond.get(0).leader());
    }
  }
}
