package io.github.kafkak3s.provision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.brokers.rehearse.LiveTraffic;
import io.github.kafkak3s.loopback.GeneratedCluster;
import io.github.kafkak3s.loopback.LoopbackClient;
import io.github.kafkak3s.loopback.Reproduces;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;

/** Tests the claims of the failure proof on real brokers, also after the settings have changed. */
@Requires(Requirement.LINUX)
@Tag("all-releases")
class ReplicationChangesAllReleasesTest {
  private static final String MIN_ISR = "min.insync.replicas";

  private static String yaml(String release, String fields) {
    return GrowingClusters.yaml(release, 3).replace("false", "true")
        + ("agent: false\n" + fields).indent(2);
  }

  @Reproduces({})
  void restartAndLostDiskLoseRecordsOnlyWithMinimumOfOne(String release) throws Exception {
    String topics = """
        topics:
          weak: {replicationFactor: 2, config: {min.insync.replicas: 1}}
          defaults: {partitions: 3}
        """;
    try (GeneratedCluster cluster = GeneratedCluster.of(release, yaml(release, topics))) {
      cluster.formatAndStartAll();
      cluster.runProvisioner();
      LoopbackClient client = cluster.connectWithConfig(cluster.plaintextClientConfig(9092));
      LoopbackClient.Partition weak = client.partitions("weak").get(0);
      int follower =
          weak.replicas().stream().filter(id -> id != weak.leader()).findFirst().orElseThrow();
      String leader = "kafka-" + weak.leader();

      cluster.node("kafka-" + follower).stop();
      assertEquals(30, client.produce("weak", 30));
      assertEquals(30, client.produce("defaults", 30));
      cluster.node(leader).kill().wipeDisk();
      GeneratedCluster.awaitReady(cluster.node("kafka-" + follower).start());
      cluster.startNewPods(List.of(leader));
      Polling.until(() -> client.partitions("weak").get(0).inSync(), inSync -> inSync.size() == 2);

      assertEquals(30, client.consumeAll("defaults", "readers", 30));
      assertEquals(1, client.produce("weak", 1));
      client.setTimeoutSeconds(15);
      assertEquals(1, client.consumeAll("weak", "others", 31), "only the record after the loss");
    }
  }

  /** The commit restarts every broker while the provisioner adds the replicas. */
  @Reproduces({})
  void raisedDefaultsReachExistingTopicsWithoutStoppingWrites(String release) throws Exception {
    String fields =
        "config: {default.replication.factor: %s, min.insync.replicas: %s}\ntopics: {orders: {partitions: 3}}";
    try (GeneratedCluster cluster =
        GeneratedCluster.of(release, yaml(release, fields.formatted(2, 1)))) {
      cluster.formatAndStartAll();
      cluster.runProvisioner();
      Path config = cluster.plaintextClientConfig(9092);
      LoopbackClient client = cluster.connectWithConfig(config);
      client.createTopic("undeclared");
      LiveTraffic traffic = cluster.startTraffic("orders", config);
      assertEquals(2, client.describeTopic("orders").replicationFactor());

      cluster.switchKafkaYaml(yaml(release, fields.formatted(3, 2)));
      CompletableFuture<String> provisioner =
          CompletableFuture.supplyAsync(cluster::runProvisioner);
      cluster.runRollingUpdate(traffic);
      provisioner.join();

      long pause = traffic.takeLongestGapMillis();
      for (String topic : List.of("orders", "undeclared")) {
        client.partitions(topic).forEach(each -> assertEquals(Set.of(0, 1, 2), each.replicas()));
        assertEquals("2", client.topicConfigs(topic).get(MIN_ISR).value());
      }
      // A rolling update waits for writes while each broker is down, so a stop would fail the test.
      cluster.runRollingUpdate(traffic);
      System.out.printf(
          "Longest write pause: %s ms in the change, %s ms in a plain rolling update%n",
          pause, traffic.takeLongestGapMillis());
      GrowingClusters.stopTrafficAndAssertNoRecordsLost(traffic);
    }
  }

  @Reproduces({})
  void newZonesReachExistingTopics(String release) throws Exception {
    String file = """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka}
        spec:
          version: %s
          agent: false
          nodePools:
            kafka: {replicas: 1, firstNodeId: 0, storage: {size: 10Gi}, zone: a}
            more: {replicas: 2, roles: [broker], firstNodeId: 1, storage: {size: 10Gi}, zone: b}
          config: {default.replication.factor: 2}
          podDisruptionBudget: 1
          topics: {orders: {partitions: 6}}
        """.formatted(release);
    try (GeneratedCluster cluster =
        GeneratedCluster.of(release, file.replaceAll(", zone: .", ""))) {
      cluster.formatAndStartAll();
      cluster.runProvisioner();
      LoopbackClient client = cluster.connectWithConfig(cluster.plaintextClientConfig(9092));
      client.produce("orders", 60);
      assertTrue(
          client.partitions("orders").stream().anyMatch(each -> !each.replicas().contains(0)));

      cluster.switchKafkaYaml(file);
      cluster.runProvisioner();

      for (LoopbackClient.Partition each : client.partitions("orders")) {
        assertTrue(each.replicas().size() == 2 && each.inSync().contains(0), each::toString);
      }
      assertEquals(60, client.consumeAll("orders", "readers", 60));
    }
  }
}
