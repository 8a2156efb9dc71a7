package io.github.kafkak3s.operations.runbook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.brokers.rehearse.LiveTraffic;
import io.github.kafkak3s.loopback.GeneratedCluster;
import io.github.kafkak3s.loopback.LoopbackClient;
import io.github.kafkak3s.loopback.LoopbackKubectl;
import io.github.kafkak3s.loopback.Reproduces;
import io.github.kafkak3s.loopback.Runbook;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;

/**
 * Tests the disk replacement runbook, as printed by {@code explain}, while a client produces. The
 * test simulates the steps that Kubernetes would perform.
 */
@Tag("all-releases")
class LostDiskAllReleasesTest {
  private static final String POD = "orders-1";
  private static final int RECORDS = 1000;
  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: orders, namespace: shop}
      spec:
        version: %s
        nodePools: {orders: {replicas: 3, storage: {size: 10Gi}}}
      """;

  private static final String SECURITY_YAML = """
        tls: {secret: certificates}
        authentication: scram-sha-512
        users: {ops: {superUser: true}}
      """;

  @Reproduces(
      value = {},
      from = "4.1")
  void replacesLostDisk(String release) throws Exception {
    try (GeneratedCluster cluster =
        GeneratedCluster.forScaleUp(release, yaml(release), yaml(release))) {
      runDiskReplacement(cluster, release, "", cluster.plaintextClientConfig(9092));
    }
  }

  @Reproduces(
      value = {},
      from = "4.1")
  void replacesLostDiskWithTls(String release) throws Exception {
    try (GeneratedCluster cluster = GeneratedCluster.forScaleUp(
        release, yaml(release) + SECURITY_YAML, yaml(release) + SECURITY_YAML)) {
      runDiskReplacement(
          cluster, release, SECURITY_YAML, cluster.clientConfigFromSecret("orders-user-ops"));
    }
  }

  private static String yaml(String release) {
    return KAFKA_YAML.formatted(release);
  }

  private static void runDiskReplacement(
      GeneratedCluster cluster, String release, String extraYaml, Path options) throws Exception {
    cluster.formatAndStartAll();
    cluster.runProvisioner();
    LoopbackClient client = cluster.connectWithConfig(options);
    client.createTopic("old");
    assertEquals(RECORDS, client.produce("old", RECORDS));
    final LiveTraffic traffic = cluster.startTraffic("live", options);
    Runbook page = cluster.runbook("docs/replace-a-disk.md", POD);
    LoopbackKubectl kubectl = cluster.kubectl();
    long begin = System.nanoTime();
    assertEquals(
        "kubectl -n shop annotate pvc data-orders-1 kafka-k3s/delete=yes\n"
            + "kubectl -n shop delete pvc data-orders-1 --wait=false\nkubectl -n shop delete pod orders-1\n",
        page.findBlock("delete pvc"));
    loseDisk(cluster, page, kubectl);
    traffic.awaitWrites();
    System.out.printf(
        "%s %s: %d s, longest pause %d ms%n",
        release,
        extraYaml.isEmpty() ? "plain" : "TLS",
        (System.nanoTime() - begin) / 1_000_000_000,
        traffic.takeLongestGapMillis());

    // Convert to a dynamic quorum, which identifies voters by directory ID.
    kubectl.run(UpgradeCommands.featuresCommand(
        cluster.runbook("docs/kafka-upgrades.md", POD), "upgrade --feature kraft.version=1"));
    loseDisk(cluster, page, kubectl);
    assertFalse(client.awaitQuorum(3, 3).observers().contains(1));
    traffic.awaitWrites();
    assertEquals(RECORDS, client.consume("old", "readers", RECORDS));
  }

  private static void loseDisk(GeneratedCluster cluster, Runbook page, LoopbackKubectl kubectl)
      throws Exception {
    cluster.node(POD).kill().wipeDisk();
    cluster.startNewPods(List.of(POD));
    GeneratedCluster.awaitReady(cluster.node(POD));
    awaitInSync(kubectl, page);
  }

  private static void awaitInSync(LoopbackKubectl kubectl, Runbook page) throws Exception {
    String lacking = page.findBlock("--under-replicated-partitions");
    Polling.until(() -> kubectl.run(lacking), output -> !output.contains("Partition: "));
  }
}
