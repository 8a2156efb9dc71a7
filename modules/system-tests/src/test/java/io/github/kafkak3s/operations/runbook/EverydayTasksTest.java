package io.github.kafkak3s.operations.runbook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.loopback.GeneratedCluster;
import io.github.kafkak3s.loopback.LoopbackClient;
import io.github.kafkak3s.loopback.LoopbackKubectl;
import io.github.kafkak3s.loopback.Runbook;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Follows the pages about consumer groups and emptying a topic, as {@code explain} prints them for
 * a secured cluster.
 */
@Tag("slow")
class EverydayTasksTest {
  private static final String RELEASE = "4.3.1";
  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: bus, namespace: shop}
      spec:
        version: %s
        agent: false
        nodePools: {bus: {replicas: 1, storage: {size: 10Gi}}}
        tls: {secret: certificates}
        authentication: scram-sha-512
        config: {offsets.topic.num.partitions: 1, group.initial.rebalance.delay.ms: 0}
        users: {billing: {reads: ["*"], writes: ["*"]}}
        topics:
          orders: {partitions: 2}
          orders-eu: {}
          prices: {config: {cleanup.policy: compact}}
      """.formatted(RELEASE);
  private static final int RECORDS = 40;

  @Test
  void resetsOffsetsSkipsRecordAndEmptiesTopic() throws Exception {
    try (GeneratedCluster cluster = GeneratedCluster.of(RELEASE, KAFKA_YAML)) {
      cluster.formatAndStartAll();
      cluster.runProvisioner();
      LoopbackClient client =
          cluster.connectWithConfig(cluster.clientConfigFromSecret("bus-user-billing"));
      client.setTimeoutSeconds(60);
      client.produce("orders", RECORDS);
      client.produce("orders-eu", RECORDS);
      assertEquals(RECORDS, client.consume("orders", "billing", RECORDS));
      LoopbackKubectl kubectl = cluster.kubectl();

      Runbook groups = cluster.runbook("docs/consumer-groups.md", "bus-0");
      String function = groups.findBlock("kafka-consumer-groups");
      String describe = groups.findBlock("--describe");
      String reset = groups.findBlock("--to-earliest", "--dry-run", "--execute");
      assertEquals(
          0, totalLag(kubectl.run(function + groups.findBlock("--to-earliest") + describe)));
      // The reset rewinds both partitions, and the skip then moves only partition 0, to offset 5.
      assertEquals(
          RECORDS - 5,
          totalLag(kubectl.run(function + reset + groups.findBlock("--to-offset") + describe)));

      // No partition is offline, so this checks only the command's options and credentials.
      kubectl.run(
          cluster.runbook("docs/power-cut.md", "bus-0").findBlock("--election-type unclean"));

      Runbook emptying = cluster.runbook("docs/empty-a-topic.md", "bus-0");
      String steps = String.join("", emptying.blocks());
      assertEquals(RECORDS, sumOf("low_watermark: (\\d+)", kubectl.run(steps)));
      client.produce("orders", 1);
      assertEquals(1, client.consume("orders", "billing", 1));
      assertEquals(RECORDS, client.consume("orders-eu", "billing", RECORDS));
      String rejected =
          kubectl.tryRun(steps.replace("topic=orders", "topic=prices")).output();
      assertTrue(rejected.contains("PolicyViolationException"), rejected);
    }
  }

  private static int totalLag(String output) {
    return sumOf("billing +orders(?: +\\d+){3} +(\\d+)", output);
  }

  /** Adds up a number that the output has once for each of the two partitions. */
  private static int sumOf(String pattern, String output) {
    int[] numbers = Pattern.compile(pattern)
        .matcher(output)
        .results()
        .mapToInt(match -> Integer.parseInt(match.group(1)))
        .toArray();
    assertEquals(2, numbers.length, output);
    return IntStream.of(numbers).sum();
  }
}
