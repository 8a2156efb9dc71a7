package io.github.kafkak3s.power;

import static io.github.kafkak3s.power.PoweredCluster.TOPIC;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.loopback.LoopbackClient.Partition;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Future;

/**
 * The scenarios with a dedicated controller. It stays up while the brokers fail one by one, so the
 * test decides which broker Kafka waits for: broker 2. Broker 0 lags, and is the first replica of a
 * partition, so a plain unclean election would lose records.
 */
final class PowerCutCases {
  static final String CONTROLLER = "kafka-controller-0";

  static final String DEDICATED = """
      nodePools:
        controller: {roles: [controller], replicas: 1, firstNodeId: 100, storage: {size: 1Gi}}
        kafka: {roles: [broker], replicas: 3, firstNodeId: 0, storage: {size: 1Gi, volumes: 2}}
      """;

  /** The same cluster without most of Kafka's JMX beans, which the agent must not need. */
  static final String WITH_CUSTOM_REPORTER =
      DEDICATED + "config: {metric.reporters: " + SilentReporter.class.getName() + "}";

  private PowerCutCases() {}

  /** Broker 2 has also the only replica of a partition, which must not keep it from starting. */
  static void lastLeaderLosesItsDisks(PoweredCluster cluster) throws Exception {
    cluster.client().createTopic("single", 3, 1);
    cutPowerWithBrokerTwoLast(cluster);
    cluster.emptyDisks("kafka-2");

    cluster.boot(CONTROLLER, "kafka-2");

    cluster.node("kafka-2").awaitLog("its offline partitions have a leader on another broker");
    cluster.boot("kafka-0");
    cluster.node("kafka-2").awaitLog("cannot prove that a running replica has all records");
    cluster.awaitPartitions(each -> each.leader() < 0);
    cluster.boot("kafka-1");

    cluster.awaitInSync(0, 1, 2);
    cluster.assertNoRecordLost();
    assertTrue(
        cluster.node("kafka-2").log().contains("Elected broker 1 as the leader of " + TOPIC));
    Polling.until(
        "the preferred leaders are restored",
        () -> cluster.client().partitions(TOPIC).stream()
            .map(each -> each.replicas().iterator().next())
            .sorted()
            .toList()
            .equals(List.of(0, 1, 2)));
  }

  /** Without eligible leader replicas, even a clean shutdown leaves only the last broker's ISR. */
  static void lastBrokerLosesOneDiskAfterCleanShutdown(PoweredCluster cluster) throws Exception {
    cluster.write();
    for (String pod : List.of("kafka-0", "kafka-1", "kafka-2", CONTROLLER)) {
      cluster.node(pod).stop();
    }
    Path lost = cluster.logDirectories("kafka-2").stream()
        .filter(directory -> Files.exists(directory.resolve(TOPIC + "-0")))
        .findFirst()
        .orElseThrow();
    PoweredCluster.emptyDisk(lost);

    cluster.boot(CONTROLLER, "kafka-0", "kafka-1", "kafka-2");

    cluster.awaitInSync(0, 1, 2);
    cluster.assertNoRecordLost();
  }

  static void lastLeaderStaysOff(PoweredCluster cluster) throws Exception {
    cutPowerWithBrokerTwoLast(cluster);

    cluster.boot(CONTROLLER, "kafka-0", "kafka-1");

    cluster.awaitInSync(0, 1);
    cluster.assertNoRecordLost();
    cluster.boot("kafka-2");
    cluster.awaitInSync(0, 1, 2);
  }

  /** The only remaining disk is not erased, and its replicas lead. */
  static void twoBrokersLoseTheirDisks(PoweredCluster cluster) throws Exception {
    cutPowerWithBrokerTwoLast(cluster);
    cluster.emptyDisks("kafka-0");
    cluster.emptyDisks("kafka-2");

    cluster.boot(CONTROLLER, "kafka-0", "kafka-1", "kafka-2");

    cluster.awaitInSync(0, 1, 2);
    cluster.assertNoRecordLost();
  }

  /** The absent broker may have the only copy of acknowledged records, so nothing is elected. */
  static void lastLeaderStaysOffWithoutSyncing(PoweredCluster cluster) throws Exception {
    cutPowerWithBrokerTwoLast(cluster);

    cluster.boot(CONTROLLER, "kafka-0", "kafka-1");
    cluster.node("kafka-0").awaitLog("cannot prove that a running replica has all records");
    assertEquals(
        List.of(-1, -1, -1),
        cluster.client().partitions(TOPIC).stream().map(Partition::leader).toList());
    cluster.requestElections("kafka-0");

    cluster.awaitInSync(0, 1);
    assertEquals(10, cluster.client().produce(TOPIC, 10));
  }

  /** After a power cut, a coordinator can be back before the partitions of its transactions. */
  static void transactionEndsWhilePartitionIsOffline(PoweredCluster cluster) throws Exception {
    Path signal = cluster.node(CONTROLLER).directory().resolve("transaction-open");
    Path otherSignal = signal.resolveSibling("other-transaction-open");
    Future<String> commit = cluster.administerUntil(
        () -> Files.exists(signal), "create late 2", "commit-when-offline late " + signal);
    // The marker of a deleted topic must not block its producer forever.
    Future<String> deletion = cluster.administerUntil(
        () -> Files.exists(otherSignal),
        "create deleted 2",
        "commit-when-offline deleted " + otherSignal,
        "delete deleted",
        "await-transaction deleted");
    cluster.node("kafka-2").stop();
    commit.get();
    deletion.get();

    cluster.boot("kafka-2");
    cluster.node("kafka-2").awaitLog("Kafka Server started");
    cluster.awaitInSync(0, 1, 2);
    for (String pod : List.of("kafka-0", "kafka-1")) {
      assertFalse(
          cluster
              .node(pod)
              .log()
              .lines()
              .anyMatch(line -> line.contains("likely deleted already") && line.contains("late-0")),
          "Kafka has skipped a marker");
      assertFalse(
          cluster.node(pod).log().contains("Kafka may skip"),
          "The agent has not found Kafka's classes");
    }
    Polling.until("the marker follows the record", () -> cluster.sumEndOffsets("late") == 2);
  }

  private static void cutPowerWithBrokerTwoLast(PoweredCluster cluster) throws Exception {
    cluster.write();
    cluster.cutPower("kafka-0");
    cluster.awaitInSync(1, 2);
    cluster.write();
    cluster.cutPower("kafka-1");
    cluster.awaitInSync(2);
    cluster.cutPower("kafka-2", CONTROLLER);
  }
}
