package io.github.kafkak3s.provision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.brokers.rehearse.LiveTraffic;
import io.github.kafkak3s.brokers.rehearse.Rehearsal.Traffic;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.GeneratedCluster;
import io.github.kafkak3s.loopback.LoopbackClient;
import io.github.kafkak3s.loopback.Reproduces;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Kills a Kafka node and the provisioner at each stage of scaling from one node to three, while
 * clients keep producing.
 */
@Tag("all-releases")
class InterruptedGrowthAllReleasesTest {
  private static final int OLD_RECORDS = 100_000;
  private static final String THROTTLE_RATE_CONFIG = "leader.replication.throttled.rate";

  /** The maximum time that a failover may take, in milliseconds. */
  private static final long MAX_FAILOVER_MILLIS = 20_000;

  @Reproduces(
      value = {},
      from = "4.1")
  void scaleUpSurvivesKillingKafka0AtEachStep(String release) throws Exception {
    scaleUpWhileKilling("kafka-0", release);
  }

  @Reproduces(
      value = {},
      from = "4.1")
  void scaleUpSurvivesKillingKafka1AtEachStep(String release) throws Exception {
    scaleUpWhileKilling("kafka-1", release);
  }

  @Reproduces(
      value = {},
      from = "4.1")
  void scaleUpSurvivesKillingKafka2AtEachStep(String release) throws Exception {
    scaleUpWhileKilling("kafka-2", release);
  }

  /**
   * Reproduces a Kafka bug. A node that has followed a static quorum without a voter list remembers
   * the leader's ID, but not its address. After a restart, it exits on the leader's first response.
   */
  @Test
  void nodeThatRestartsBeforeQuorumIsDynamicJoinsOnlyWithAgent() throws Exception {
    String release = SampleBundles.RELEASE;
    String three = yaml(release, 3);
    try (GeneratedCluster cluster = GeneratedCluster.forScaleUp(release, yaml(release, 1), three)) {
      cluster.formatAndStartAll();
      LoopbackClient client = cluster.connectWithConfig(cluster.plaintextClientConfig(9092));
      client.createTopic("old", 1, 1);
      client.produce("old", 100);
      cluster.switchKafkaYaml(three);
      cluster.startNewPods(List.of("kafka-1"));
      BareNode added =
          cluster.node("kafka-1").awaitLog("Unable to register the broker").kill();

      CompletableFuture<String> program = CompletableFuture.supplyAsync(cluster::runProvisioner);
      BareNode.ProcessResult exit = added.start().awaitExit();
      assertTrue(exit.failedWith("Expected to be Follower"), exit::toString);

      added
          .configureJvm("-Dkafka-k3s.recovery=true " + added.agentJvmOption())
          .start()
          .awaitLog("Removed the leader");
      client.awaitQuorum(2, 2);
      cluster.startNewPods(List.of("kafka-2"));
      program.join();
      assertEquals(Set.of(0, 1, 2), client.awaitQuorum(3, 3).voters());
      assertEquals(100, client.consume("old", "readers", 100));
    }
  }

  /** Uses small fetches, because a throttle does not limit the first fetch after a restart. */
  private static String yaml(String release, int nodes) {
    return GrowingClusters.yaml(release, nodes) + "  config: {replica.fetch.max.bytes: 16384}\n";
  }

  private static void scaleUpWhileKilling(String victim, String release) throws Exception {
    String three = yaml(release, 3);
    String firstAdded = victim.equals("kafka-2") ? "kafka-2" : "kafka-1";
    String lastAdded = victim.equals("kafka-2") ? "kafka-1" : "kafka-2";
    try (GeneratedCluster cluster = GeneratedCluster.forScaleUp(release, yaml(release, 1), three)) {
      cluster.formatAndStartAll();
      LoopbackClient client = cluster.connectWithConfig(cluster.plaintextClientConfig(9092));
      client.createTopic("old", 12, 1, "leader.replication.throttled.replicas=*");
      client.produce("old", OLD_RECORDS);
      client.setBrokerConfig(0, THROTTLE_RATE_CONFIG, "5000");
      LiveTraffic traffic = cluster.startTraffic("live", cluster.plaintextClientConfig(9092));

      cluster.switchKafkaYaml(three);
      cluster.startNewPods(List.of(firstAdded));
      killAndRestartNodeAndProvisioner("while a new node starts", victim, cluster, traffic);

      // Delay the third pod, so the quorum has two voters and needs both.
      CompletableFuture<String> program = CompletableFuture.supplyAsync(cluster::runProvisioner);
      client.awaitQuorum(2, 2);
      killAndRestartNodeAndProvisioner("while two controllers vote", victim, cluster, traffic);
      cluster.startNewPods(List.of(lastAdded));
      client.awaitQuorum(3, 3);

      while (client.partitions("old").stream().noneMatch(old -> old.replicas().size() == 3)) {
        Thread.sleep(100);
      }
      killAndRestartNodeAndProvisioner("while replicas are copied", victim, cluster, traffic);
      client.awaitQuorum(3, 3);

      traffic.awaitReplicasAndVotersInSync(60_000);
      if (!victim.equals("kafka-0")) {
        cluster.node("kafka-0").stop();
        killAndRestartNodeAndProvisioner("while kafka-0 restarts", victim, cluster, traffic);
        cluster.node("kafka-0").start();
        client.awaitQuorum(3, 3);
      }
      assertTrue(
          client.partitions("old").stream().anyMatch(old -> old.inSync().size() < 3),
          "the replicas caught up too early");

      client.setBrokerConfig(0, THROTTLE_RATE_CONFIG, "100000000");
      program.join();
      killAndRestartNodeAndProvisioner("at the end", victim, cluster, traffic);
      assertEquals(Set.of(0, 1, 2), client.awaitQuorum(3, 3).voters());
      for (LoopbackClient.Partition partition : client.partitions("old")) {
        assertEquals(Set.of(0, 1, 2), partition.replicas());
      }
      assertEquals("2", client.topicConfigs("old").get("min.insync.replicas").value());
      assertEquals(OLD_RECORDS, client.consume("old", "readers", OLD_RECORDS));
      Traffic seen = GrowingClusters.stopTrafficAndAssertNoRecordsLost(traffic);
      System.out.printf("Kafka %s: acknowledged %s, lost 0%n", release, seen.acknowledged());
    }
  }

  /** Kills a node and the provisioner, restarts both, and prints the impact on writes. */
  private static void killAndRestartNodeAndProvisioner(
      String when, String pod, GeneratedCluster cluster, LiveTraffic traffic) throws Exception {
    traffic.awaitWrites();
    traffic.takeLongestGapMillis();
    cluster.killProvisioner();
    cluster.node(pod).kill();
    boolean continues = traffic.tryAwaitWrites(MAX_FAILOVER_MILLIS);
    long pause = traffic.takeLongestGapMillis();
    cluster.node(pod).start();
    traffic.awaitWrites();
    System.out.printf(
        "%s is killed %s: writes %s%n",
        pod, when, continues ? "pause for " + pause + " ms" : "wait until it is back");
  }
}
