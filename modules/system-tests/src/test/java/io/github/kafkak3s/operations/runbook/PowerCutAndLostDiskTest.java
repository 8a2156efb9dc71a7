package io.github.kafkak3s.operations.runbook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.GeneratedCluster;
import io.github.kafkak3s.loopback.LoopbackClient;
import io.github.kafkak3s.loopback.LoopbackKubectl;
import io.github.kafkak3s.loopback.Runbook;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Follows the runbooks for unmodified Kafka, as {@code explain} prints them. All Kafka nodes are
 * killed, one stays off, and it later returns with an empty disk.
 */
@Tag("slow")
@Tag("long")
class PowerCutAndLostDiskTest {
  private static final String RELEASE = "4.3.1";
  private static final String POD = "kafka-2";
  private static final String TOPIC = "orders";
  private static final int RECORDS = 300;
  private static final String SAFE_TO_DELETE = "Every partition is in sync on another broker.";
  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka, namespace: kafka}
      spec:
        version: %s
        agent: false
        nodePools: {kafka: {replicas: 3, storage: {size: 10Gi}}}
        config: {offsets.topic.num.partitions: 1, group.initial.rebalance.delay.ms: 0}
      """.formatted(RELEASE);

  @Test
  void keepsAllRecords() throws Exception {
    try (GeneratedCluster cluster = GeneratedCluster.of(RELEASE, KAFKA_YAML)) {
      cluster.formatAndStartAll();
      cluster.switchKafkaYaml(KAFKA_YAML + "  bootstrap: false\n");
      LoopbackClient client = cluster.connectWithConfig(cluster.plaintextClientConfig(9092));
      client.setTimeoutSeconds(120);
      client.setClientConfigs("default.api.timeout.ms=90000");
      client.createTopic(TOPIC, 3, 3);
      assertEquals(RECORDS, client.produce(TOPIC, RECORDS));

      killAllWithAbsentNodeEligible(cluster, client);
      List<BareNode> survivors = List.of(cluster.node("kafka-0"), cluster.node("kafka-1"));
      for (BareNode node : survivors) {
        node.start();
      }
      for (BareNode node : survivors) {
        node.awaitLog("Kafka Server started");
      }
      electSurvivors(cluster);
      replaceDisk(cluster);

      assertEquals(RECORDS, client.consume(TOPIC, "billing", RECORDS));
    }
  }

  /**
   * Kills all nodes so that Kafka waits for the node that stays off. After a simultaneous kill, the
   * controller can fence that node first, and then elects a survivor by itself. With only two
   * replicas left in the ISR, both stay eligible in either order.
   */
  private static void killAllWithAbsentNodeEligible(
      GeneratedCluster cluster, LoopbackClient client) {
    cluster.node("kafka-0").kill();
    Polling.until(
        () -> client.partitions(TOPIC),
        partitions -> partitions.stream().allMatch(each -> each.inSync().equals(Set.of(1, 2))));
    cluster.node("kafka-1").kill();
    cluster.node(POD).kill();
  }

  private static void electSurvivors(GeneratedCluster cluster) throws Exception {
    LoopbackKubectl kubectl = cluster.kubectl();
    String check = cluster.runbook("docs/replace-a-disk.md", POD).findBlock(SAFE_TO_DELETE);
    String offline =
        Polling.until(() -> kubectl.run(check), output -> output.contains("Leader: none"));
    assertFalse(offline.contains(SAFE_TO_DELETE), offline);

    Runbook page = cluster.runbook("docs/power-cut.md", POD);
    kubectl.run(page.findBlock("--election-type unclean"));
    Polling.until(() -> kubectl.run(check), output -> output.contains(SAFE_TO_DELETE));
    String transactions = kubectl.run(page.findBlock("find-hanging"));
    assertTrue(transactions.contains("ProducerId"), transactions);
  }

  private static void replaceDisk(GeneratedCluster cluster) throws Exception {
    cluster.node(POD).wipeDisk();
    BareNode.ProcessResult refused = cluster.startInitContainer(POD).awaitExit();
    assertTrue(refused.failedWith("has an empty metadata disk"), refused::toString);

    String fields =
        Runbook.inLanguage("docs/replace-a-disk.md", "yaml").findBlock("reformat", "spec:\n", "");
    cluster.switchKafkaYaml(KAFKA_YAML + fields);
    cluster.startNewPods(List.of(POD));
    GeneratedCluster.awaitReady(cluster.node(POD));

    LoopbackKubectl kubectl = cluster.kubectl();
    String underReplicated =
        cluster.runbook("docs/replace-a-disk.md", POD).findBlock("--under-replicated-partitions");
    Polling.until(() -> kubectl.run(underReplicated), output -> !output.contains("Partition: "));
  }
}
