package io.github.kafkak3s.compiler.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.PropertiesLines;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.BareNodes;
import io.github.kafkak3s.loopback.GeneratedCluster;
import io.github.kafkak3s.loopback.LoopbackClient;
import io.github.kafkak3s.loopback.Reproduces;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/**
 * Tests reusing the volumes of another Kafka installation. First, the old installation's nodes
 * write data, using different host names, listeners and directories. Then nodes generated from a
 * kafka.yaml start on the same disks.
 */
@Tag("all-releases")
class TakenOverAllReleasesTest {
  private static final List<String> DIRECTORY_IDS =
      List.of("dGFrZW5vdmVyZGlzazAwMA", "dGFrZW5vdmVyZGlzazAwMQ", "dGFrZW5vdmVyZGlzazAwMg");

  /**
   * Since version 32, Bitnami's Helm chart uses a dynamic quorum, which stores the controllers'
   * addresses on the disks.
   */
  @Reproduces("KK0016")
  void reusesBitnamiVolumes(String release) throws Exception {
    boolean isDynamic =
        Reproduces.AffectedReleasesProvider.compareToMinorVersion(release, "4.0") >= 0;
    assertReusesVolumes(release, isDynamic, "data");
  }

  @Reproduces("KK0016")
  void reusesStrimziVolumes(String release) throws Exception {
    assertReusesVolumes(release, false, "kafka-log<id>");
  }

  private static void assertReusesVolumes(String release, boolean isDynamic, String logDir)
      throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      List<BareNode> old = populateOldCluster(nodes, isDynamic, logDir);
      // Keep the old host names resolvable, because the voters of a dynamic quorum use the
      // addresses stored on their disks until they register new addresses.
      List<String> known = isDynamic ? List.of("kafka-0", "kafka-1", "kafka-2") : List.of();
      try (GeneratedCluster cluster =
          GeneratedCluster.of(release, kafkaYaml(release, logDir), known)) {
        for (int id = 0; id < 3; id++) {
          Files.move(volumePathOf(nodes, id), cluster.volumeDirectory(podNameOf(id)));
        }
        cluster.formatAndStartAll();
        LoopbackClient client = cluster.connectWithConfig(cluster.plaintextClientConfig(9092));
        client.setTimeoutSeconds(150);
        client.awaitQuorum(3, 3);
        assertEquals(BareNodes.CLUSTER_ID, client.clusterId());
        assertEquals(new LoopbackClient.Topic(3, 3), client.describeTopic("orders"));
        assertEquals(100, client.consume("orders", "new", 100));
        assertEquals(10, client.produce("orders", 10));
        assertEquals(
            10,
            client.consume("orders", "billing", 10),
            "the group resumes from its committed offset");
        BareNode.stop(cluster.nodesByPodName().values());
        for (int id = 0; id < 3; id++) {
          Files.move(cluster.volumeDirectory(podNameOf(id)), volumePathOf(nodes, id));
        }
      }
      if (isDynamic) {
        return;
      }
      // Roll back: the old nodes must start with the data written in the meantime.
      for (BareNode node : old) {
        node.start();
      }
      LoopbackClient client = clientWithLongTimeout(nodes);
      client.awaitQuorum(3, 3);
      assertEquals(10, client.produce("orders", 10));
      assertEquals(10, client.consume("orders", "billing", 10));
    }
  }

  /**
   * If the metadata logs are empty but the brokers still have data, the controllers form a new
   * cluster, and the brokers delete their old data.
   */
  @Reproduces("KK0016")
  void newClusterDeletesOldRecords(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      List<BareNode> old = populateOldCluster(nodes, false, "data");
      for (int id = 0; id < 3; id++) {
        Path metadata = old.get(id).dataDirectory().resolve("__cluster_metadata-0");
        Files.move(metadata, nodes.workingDirectory().resolve("lost-" + id));
        assertTrue(hasRecords(old.get(id)));
        old.get(id).start();
      }
      nodes.startClient(0, 1, 2).awaitQuorum(3, 3);
      for (BareNode node : old) {
        node.awaitLog("stray");
        assertFalse(hasRecords(node));
      }
    }
  }

  private static boolean hasRecords(BareNode node) {
    return IntStream.range(0, 3)
        .allMatch(partition -> Files.exists(node.dataDirectory().resolve("orders-" + partition)));
  }

  /** Starts three nodes, produces and consumes 100 records, and stops the nodes. */
  private static List<BareNode> populateOldCluster(
      BareNodes nodes, boolean isDynamic, String logDir) throws Exception {
    List<BareNode> old = new ArrayList<>();
    for (int id = 0; id < 3; id++) {
      PropertiesLines options = nodes
          .combinedNodeConfig(id, 0, 1, 2)
          .with(
              "log.dirs",
              volumePathOf(nodes, id)
                  .resolve(logDir.replace("<id>", Integer.toString(id)))
                  .toString())
          .with("default.replication.factor", "3");
      if (isDynamic) {
        options = options
            .without("controller.quorum.voters")
            .with("controller.quorum.bootstrap.servers", "kafka-0:9093,kafka-1:9093,kafka-2:9093")
            .with(
                "advertised.listeners",
                options.get("advertised.listeners") + ",CONTROLLER://kafka-" + id + ":9093");
      }
      old.add(nodes.createNode(id, options));
    }
    String voters = String.join(
        ",",
        IntStream.range(0, 3)
            .mapToObj(id -> id + "@kafka-" + id + ":9093:" + DIRECTORY_IDS.get(id))
            .toList());
    for (BareNode node : old) {
      if (isDynamic) {
        node.format("--initial-controllers", voters);
      } else {
        node.format();
      }
      node.start();
    }
    LoopbackClient client = clientWithLongTimeout(nodes);
    client.awaitQuorum(3, 3);
    client.createTopic("orders", 3, 3);
    assertEquals(100, client.produce("orders", 100));
    assertEquals(100, client.consume("orders", "billing", 100));
    BareNode.stop(old);
    return old;
  }

  private static String kafkaYaml(String release, String logDir) {
    return """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: shop-kafka, namespace: shop}
        spec:
          version: %s
          clusterId: %s
          bootstrap: false
          nodePools:
            controller:
              replicas: 3
              runAsUser: 1001
              storage: {size: 8Gi, logDir: %s}
        """.formatted(release, BareNodes.CLUSTER_ID, logDir);
  }

  /**
   * Returns a client with a long timeout, since controllers are slow to reconnect at new addresses.
   */
  private static LoopbackClient clientWithLongTimeout(BareNodes nodes) throws Exception {
    LoopbackClient client = nodes.startClient(0, 1, 2);
    client.setTimeoutSeconds(150);
    return client;
  }

  private static String podNameOf(int id) {
    return "shop-kafka-controller-" + id;
  }

  private static Path volumePathOf(BareNodes nodes, int id) {
    return nodes.workingDirectory().resolve("volume-" + id);
  }
}
