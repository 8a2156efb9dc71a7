package io.github.kafkak3s.provision;

import static io.github.kafkak3s.provision.GrowingClusters.stopTrafficAndAssertNoRecordsLost;
import static io.github.kafkak3s.provision.GrowingClusters.yaml;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.brokers.rehearse.LiveTraffic;
import io.github.kafkak3s.loopback.GeneratedCluster;
import io.github.kafkak3s.loopback.LoopbackClient;
import io.github.kafkak3s.loopback.LoopbackKubectl;
import io.github.kafkak3s.loopback.Reproduces;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;

/** Tests scaling a cluster while a client produces and consumes. */
@Tag("all-releases")
class GrowthAllReleasesTest {
  private static final List<String> TOPICS =
      List.of("old", "live", "__consumer_offsets", "__transaction_state");

  private static final String SECURITY_YAML = """
        tls: {secret: kafka-tls}
        authentication: scram-sha-512
        users: {ops: {superUser: true}}
      """;

  @Reproduces(
      value = {},
      from = "4.1")
  void scalesFromOneNodeToThree(String release) throws Exception {
    scaleUp(release, "", cluster -> cluster.plaintextClientConfig(9092));
  }

  @Reproduces(
      value = {},
      from = "4.1")
  void scalesSecuredClusterFromOneNodeToThree(String release) throws Exception {
    scaleUp(release, SECURITY_YAML, cluster -> cluster.clientConfigFromSecret("kafka-user-ops"));
  }

  /** Supplies the config file of a client with full permissions. */
  private interface ClientConfigSupplier {
    Path configFileFor(GeneratedCluster cluster) throws IOException;
  }

  private static void scaleUp(String release, String extraYaml, ClientConfigSupplier options)
      throws Exception {
    String three = yaml(release, 3) + extraYaml;
    try (GeneratedCluster cluster =
        GeneratedCluster.forScaleUp(release, yaml(release, 1) + extraYaml, three)) {
      cluster.formatAndStartAll();
      cluster.runProvisioner();
      LoopbackClient client = cluster.connectWithConfig(options.configFileFor(cluster));
      client.createTopic("old", 12, 1);
      client.produce("old", 1000);
      client.produceInTransaction("old", 10);
      assertEquals(1000, client.consume("old", "readers", 1000));
      LiveTraffic traffic = cluster.startTraffic("live", options.configFileFor(cluster));
      traffic.takeLongestGapMillis();

      cluster.switchKafkaYaml(three);
      CompletableFuture<String> program = CompletableFuture.supplyAsync(cluster::runProvisioner);
      cluster.startNewPods(List.of("kafka-1", "kafka-2"));
      for (String pod : List.of("kafka-1", "kafka-2")) {
        GeneratedCluster.awaitReady(cluster.node(pod));
      }
      traffic.assertPausedAtMost(LiveTraffic.HANDOVER_PAUSE);
      cluster.node("kafka-0").stop().start();
      GeneratedCluster.awaitReady(cluster.node("kafka-0"));
      traffic.awaitWrites();
      traffic.assertPausedAtMost(LiveTraffic.OUTAGE_PAUSE);
      program.join();
      traffic.awaitWrites();
      traffic.assertPausedAtMost(LiveTraffic.HANDOVER_PAUSE);

      client = cluster.connectWithConfig(options.configFileFor(cluster));
      assertEquals(Set.of(0, 1, 2), client.awaitQuorum(3, 3).voters());
      Map<Integer, Integer> firsts = new TreeMap<>();
      for (String topic : TOPICS) {
        for (LoopbackClient.Partition partition : client.partitions(topic)) {
          assertEquals(Set.of(0, 1, 2), partition.replicas(), topic);
          firsts.merge(partition.replicas().iterator().next(), 1, Integer::sum);
        }
        assertEquals("2", client.topicConfigs(topic).get("min.insync.replicas").value(), topic);
      }
      // Check that the preferred leaders, which are the first replica of each partition, are evenly
      // spread over the brokers.
      assertTrue(
          Collections.max(firsts.values()) - Collections.min(firsts.values()) <= 2,
          firsts::toString);
      String again = cluster.runProvisioner();
      assertEquals("The cluster matches the declared state.\n", again);

      cluster.node("kafka-0").kill();
      traffic.awaitWrites();
      traffic.assertPausedAtMost(LiveTraffic.OUTAGE_PAUSE);
      assertEquals(1000, client.consume("old", "others", 1000));
      stopTrafficAndAssertNoRecordsLost(traffic);
    }
  }

  /** Starts the new pods and, once they are ready, restarts the old pods, as Kubernetes does. */
  private static void rollOutNewPods(
      GeneratedCluster cluster, LiveTraffic traffic, int from, int to) throws Exception {
    for (int pod = from; pod < to; pod++) {
      cluster.formatDisk("kafka-" + pod);
      cluster.node("kafka-" + pod).start();
    }
    for (int pod = from; pod < to; pod++) {
      GeneratedCluster.awaitReady(cluster.node("kafka-" + pod));
    }
    for (int pod = from - 1; pod >= 0; pod--) {
      cluster.node("kafka-" + pod).stop().start();
      GeneratedCluster.awaitReady(cluster.node("kafka-" + pod));
      traffic.awaitWrites();
      traffic.awaitReplicasAndVotersInSync(30_000);
    }
  }

  @Reproduces(
      value = {},
      from = "4.1")
  void scalesFromThreeNodesToFive(String release) throws Exception {
    String three = yaml(release, 3).replace("bootstrap: false", "bootstrap: true");
    try (GeneratedCluster cluster = GeneratedCluster.forScaleUp(release, three, yaml(release, 5))) {
      cluster.formatAndStartAll();
      LiveTraffic traffic = cluster.startTraffic("live", cluster.plaintextClientConfig(9092));
      cluster.switchKafkaYaml(yaml(release, 5));
      CompletableFuture<String> program = CompletableFuture.supplyAsync(cluster::runProvisioner);
      rollOutNewPods(cluster, traffic, 3, 5);
      program.join();
      LoopbackClient client = cluster.connectWithConfig(cluster.plaintextClientConfig(9092));
      assertEquals(Set.of(0, 1, 2, 3, 4), client.awaitQuorum(5, 5).voters());
      cluster.node("kafka-0").kill();
      cluster.node("kafka-3").kill();
      assertEquals(3, client.createTopic("later").replicationFactor());
      // The quorum survives two failures, but a partition with replicas on both nodes does not.
      cluster.node("kafka-0").start();
      cluster.node("kafka-3").start();
      traffic.awaitWrites();
      stopTrafficAndAssertNoRecordsLost(traffic);
    }
  }

  /** Scales down with the command that {@code generate} prints, adapted to a local address. */
  @Reproduces(
      value = {},
      from = "4.1")
  void scalesBackFromFiveNodesToThree(String release) throws Exception {
    LoopbackKubectl.assumeToolsAvailable(release);
    String three = yaml(release, 3).replace("bootstrap: false", "bootstrap: true");
    try (GeneratedCluster cluster = GeneratedCluster.forScaleUp(release, three, yaml(release, 5))) {
      cluster.formatAndStartAll();
      LiveTraffic traffic = cluster.startTraffic("live", cluster.plaintextClientConfig(9092));
      cluster.switchKafkaYaml(yaml(release, 5));
      CompletableFuture<String> program = CompletableFuture.supplyAsync(cluster::runProvisioner);
      cluster.startNewPods(List.of("kafka-3", "kafka-4"));
      LoopbackClient client = cluster.connectWithConfig(cluster.plaintextClientConfig(9092));
      client.awaitQuorum(5, 5);
      program.join();

      cluster.switchKafkaYaml(yaml(release, 5) + "  drain: [kafka-3, kafka-4]\n");
      cluster.runProvisioner();
      cluster.switchKafkaYaml(yaml(release, 3));
      cluster.node("kafka-3").stop();
      cluster.node("kafka-4").stop();
      String tool =
          "kubectl -n kafka exec kafka-0 -c kafka -- /opt/kafka/bin/kafka-metadata-quorum.sh"
              + " --bootstrap-server kafka-0:9092 ";
      cluster
          .kubectl()
          .run("for id in 3 4; do " + tool
              + "remove-controller --controller-id $id --controller-directory-id $(" + tool
              + "describe --replication | awk \"\\$1 == $id {print \\$2}\"); done");
      assertEquals(Set.of(0, 1, 2), client.awaitQuorum(3, 3).voters());
      cluster.node("kafka-0").kill();
      assertEquals(3, client.createTopic("later").replicationFactor());
      stopTrafficAndAssertNoRecordsLost(traffic);
    }
  }

  /** Returns a kafka.yaml with dedicated controllers and brokers. */
  private static String dedicatedRolesYaml(
      String release, boolean bootstrap, int controllers, int brokers) {
    return yaml(release, 1)
        .replace("bootstrap: true", "bootstrap: " + bootstrap)
        .replace(
            "kafka: {replicas: 1, storage: {size: 10Gi}}",
            ("controllers: {roles: [controller], firstNodeId: 0, replicas: %s, storage: {size: 1Gi}},"
                    + " brokers: {roles: [broker], firstNodeId: 100, replicas: %s, storage: {size: 10Gi}}")
                .formatted(controllers, brokers));
  }

  @Reproduces(
      value = {},
      from = "4.1")
  void scalesDedicatedControllersToThree(String release) throws Exception {
    String three = dedicatedRolesYaml(release, false, 3, 3);
    try (GeneratedCluster cluster =
        GeneratedCluster.forScaleUp(release, dedicatedRolesYaml(release, true, 1, 3), three)) {
      cluster.formatAndStartAll();
      LiveTraffic traffic = cluster.startTraffic("live", cluster.plaintextClientConfig(9092));
      cluster.switchKafkaYaml(three);
      CompletableFuture<String> program = CompletableFuture.supplyAsync(cluster::runProvisioner);
      cluster.startNewPods(List.of("kafka-controllers-1", "kafka-controllers-2"));
      LoopbackClient client = cluster.connectWithConfig(cluster.plaintextClientConfig(9092));
      client.awaitQuorum(3, 3);
      program.join();
      cluster.runRollingUpdate(traffic);
      assertEquals(Set.of(0, 1, 2), client.awaitQuorum(3, 3).voters());
      cluster.node("kafka-controllers-0").kill();
      assertEquals(3, client.createTopic("later").replicationFactor());
      stopTrafficAndAssertNoRecordsLost(traffic);
    }
  }

  /**
   * Adding dedicated brokers does not change the controller quorum, so this test runs on every
   * Kafka release.
   */
  @Reproduces({})
  void scalesDedicatedBrokersToThree(String release) throws Exception {
    String three = dedicatedRolesYaml(release, false, 1, 3);
    try (GeneratedCluster cluster =
        GeneratedCluster.forScaleUp(release, dedicatedRolesYaml(release, true, 1, 1), three)) {
      cluster.formatAndStartAll();
      LoopbackClient client = cluster.connectWithConfig(cluster.plaintextClientConfig(9092));
      client.createTopic("old", 12, 1);
      client.produce("old", 1000);
      assertEquals(1000, client.consume("old", "readers", 1000));
      LiveTraffic traffic = cluster.startTraffic("live", cluster.plaintextClientConfig(9092));
      cluster.switchKafkaYaml(three);
      CompletableFuture<String> program = CompletableFuture.supplyAsync(cluster::runProvisioner);
      cluster.startNewPods(List.of("kafka-brokers-1", "kafka-brokers-2"));
      program.join();
      for (String topic : List.of("old", "live", "__consumer_offsets")) {
        for (LoopbackClient.Partition partition : client.partitions(topic)) {
          assertEquals(Set.of(100, 101, 102), partition.replicas(), topic);
        }
      }
      cluster.runRollingUpdate(traffic);
      cluster.node("kafka-brokers-0").kill();
      traffic.awaitWrites();
      assertEquals(1000, client.consume("old", "others", 1000));
      stopTrafficAndAssertNoRecordsLost(traffic);
    }
  }
}
