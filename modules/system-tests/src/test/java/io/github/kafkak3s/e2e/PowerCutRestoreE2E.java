package io.github.kafkak3s.e2e;

import static io.github.kafkak3s.e2e.Lab.KAFKA_NODES;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Cuts the power during a restore, and again as soon as it is complete. The cluster does not sync,
 * so the restore must do that itself.
 */
@OnCluster
@Tag(Lab.TAG)
class PowerCutRestoreE2E {
  @RegisterExtension
  @Order(1)
  static final TestCluster testCluster = TestCluster.named("power-restore");

  @RegisterExtension
  @Order(2)
  static final Lab lab = new Lab(testCluster);

  private static final List<String> TOPICS = List.of("orders", "payments", "customers");
  private static final BackupFixture backups = new BackupFixture(testCluster);

  @Test
  void restoresAllRecordsAndOffsetsDespitePowerCuts() throws Throwable {
    backups.runScenario(() -> {
      lab.onClientNode(backups::startStorage);
      backups.deploy("""
          nodePools:
            kafka: {replicas: 3, config: {log.flush.interval.messages: 1000000000}, %s}
          """.formatted(TestCluster.SMALL_POOL_FIELDS));
      String writer = backups.startWriter(TOPICS);
      String written = backups.podLog(writer);
      Instant before = backups.backUp("kafka-0", "kafka-1", "kafka-2");
      testCluster.namespace().kubectl("delete", "pod", writer);
      backups.runKafkaTopics("--delete --topic '" + String.join("|", TOPICS) + "'");
      KAFKA_NODES.forEach(
          node -> lab.runOnNode(node, "sync -f /var/lib/rancher/k3s /var/lib/kubelet"));
      testCluster.project().addSpecFields("restore: {before: %s}".formatted(before));
      testCluster.deploy();

      String log = backups.awaitRestoreLog("Replicating");
      lab.cutPower();
      assertFalse(log.contains("The restore is complete"), "the power was cut too late");
      lab.boot(KAFKA_NODES);
      System.out.println(log + backups.awaitRestoreLog("The restore is complete"));
      lab.cutPower();
      lab.boot(KAFKA_NODES);

      Wait.until(
          "all partitions have their replicas",
          () ->
              backups.runKafkaTopics("--describe --under-replicated-partitions").isBlank());
      backups.assertNoRecordsLost("power cuts during and after a restore", written, TOPICS);
      assertFalse(
          backups
              .runKafkaTopics("--describe --topic 'orders|__consumer_offsets'")
              .matches("(?s).*flush.messages=1\\b.*"),
          "the restore has left its overrides behind");
    });
  }
}
