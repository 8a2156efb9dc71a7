package io.github.kafkak3s.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.brokers.rehearse.LiveTraffic;
import io.github.kafkak3s.brokers.rehearse.Rehearsal.Traffic;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.GeneratedCluster;
import io.github.kafkak3s.loopback.InitContainer;
import io.github.kafkak3s.loopback.LoopbackClient;
import io.github.kafkak3s.loopback.Reproduces;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;

/**
 * Tests that the bundle's format script is all that a cluster needs to form, and that a controller
 * needs to recover from a disk loss. Each test prints its timings.
 */
@Tag("all-releases")
public class FormingAllReleasesTest {
  private static final List<String> THREE_PODS = List.of("kafka-0", "kafka-1", "kafka-2");

  private static String yaml(String release, int nodes) {
    return """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka, namespace: kafka}
        spec:
          version: %s
          nodePools: {kafka: {replicas: %s, storage: {size: 10Gi}}}
        """.formatted(release, nodes);
  }

  /** Formats the disks of the given pods in parallel and starts their Kafka nodes. */
  private static void formatAndStartPods(GeneratedCluster cluster, List<String> pods)
      throws Exception {
    List<InitContainer> inits = new ArrayList<>();
    for (String pod : pods) {
      inits.add(cluster.startInitContainer(pod));
    }
    formatAndStartPods(cluster, pods, inits);
  }

  private static void formatAndStartPods(
      GeneratedCluster cluster, List<String> pods, List<InitContainer> inits) {
    List<CompletableFuture<Void>> started = new ArrayList<>();
    for (int i = 0; i < pods.size(); i++) {
      BareNode node = cluster.node(pods.get(i));
      InitContainer init = inits.get(i);
      started.add(CompletableFuture.runAsync(() -> {
        try {
          BareNode.ProcessResult ended = init.awaitExit();
          assertEquals(0, ended.exitCode(), ended::toString);
          node.start();
        } catch (Exception e) {
          throw new IllegalStateException(e);
        }
      }));
    }
    CompletableFuture.allOf(started.toArray(CompletableFuture[]::new)).join();
  }

  private static void printElapsedTime(String label, long begin) {
    System.out.printf("  %s: %d s%n", label, (System.nanoTime() - begin) / 1_000_000_000);
  }

  /** Kills a running node, empties its disk and restarts its pod. */
  private static void replaceDisk(
      GeneratedCluster cluster, LiveTraffic traffic, String pod, String label) throws Exception {
    traffic.takeLongestGapMillis();
    cluster.node(pod).kill().wipeDisk();
    long begin = System.nanoTime();
    formatAndStartPods(cluster, List.of(pod));
    printElapsedTime(label + " has lost its disk, until it is formatted", begin);
    awaitRecovery(cluster, traffic, List.of(pod), label + " has lost its disk", begin);
  }

  private static void awaitRecovery(
      GeneratedCluster cluster, LiveTraffic traffic, List<String> pods, String label, long begin)
      throws Exception {
    for (String pod : pods) {
      GeneratedCluster.awaitReady(cluster.node(pod));
    }
    traffic.awaitWrites();
    traffic.awaitReplicasAndVotersInSync(120_000);
    printElapsedTime(
        label + ", until all is in sync; longest pause " + traffic.takeLongestGapMillis() + " ms",
        begin);
  }

  private static String activeControllerPod(GeneratedCluster cluster) throws Exception {
    LoopbackClient client = cluster.connectWithConfig(cluster.plaintextClientConfig(9092));
    return "kafka-" + client.awaitQuorum(THREE_PODS.size(), THREE_PODS.size()).leader();
  }

  private static void assertNothingLost(LiveTraffic traffic) {
    Traffic all = traffic.stopAndVerify();
    System.out.println(all);
    assertEquals(0, all.lost());
  }

  @Reproduces(
      value = {},
      from = "4.1")
  void formsAndRecoversFromDiskLoss(String release) throws Exception {
    System.out.println("Kafka " + release);
    try (GeneratedCluster cluster = GeneratedCluster.of(release, yaml(release, 3))) {
      long begin = System.nanoTime();
      formatAndStartPods(cluster, THREE_PODS);
      LiveTraffic traffic = cluster.startTraffic("live", cluster.plaintextClientConfig(9092));
      printElapsedTime("first start, until clients write", begin);
      traffic.awaitReplicasAndVotersInSync(60_000);
      String leader = activeControllerPod(cluster);
      List<String> others = new ArrayList<>(THREE_PODS);
      others.remove(leader);
      replaceDisk(cluster, traffic, others.get(0), "a follower");
      replaceDisk(cluster, traffic, activeControllerPod(cluster), "the active controller");

      // While the third voter is down, the controller that lost its disk cannot determine which
      // metadata was committed, so it must wait.
      traffic.takeLongestGapMillis();
      String away = others.get(1);
      String lost = others.get(0);
      cluster.node(away).kill();
      cluster.node(lost).kill().wipeDisk();
      InitContainer init = cluster.startInitContainer(lost);
      init.awaitLastLine("has an empty disk, and waits until the others have a leader");
      Thread.sleep(10_000);
      assertTrue(init.isRunning(), init.log());
      begin = System.nanoTime();
      cluster.node(away).start();
      formatAndStartPods(cluster, List.of(lost), List.of(init));
      awaitRecovery(cluster, traffic, others, "the third voter is back", begin);
      assertNothingLost(traffic);
    }
  }

  /**
   * This test starts no broker, because dedicated controllers must be able to query the quorum
   * without a broker relaying the request.
   */
  @Reproduces(
      value = {},
      from = "4.1")
  void controllersWithOldMetadataVersionRecoverFromDiskLoss(String release) throws Exception {
    String old = yaml(release, 3)
            .replace(
                "{kafka: {",
                "{brokers: {roles: [broker], replicas: 1, firstNodeId: 10, storage: {size: 10Gi}}, kafka: {roles: [controller], firstNodeId: 0, ")
        + "  metadataVersion: \"3.6\"\n  tls: {secret: kafka-tls}\n";
    try (GeneratedCluster cluster = GeneratedCluster.of(release, old)) {
      formatAndStartPods(cluster, THREE_PODS);
      GeneratedCluster.awaitReady(cluster.node("kafka-0"));
      GeneratedCluster.awaitReady(cluster.node("kafka-1"));
      cluster.node("kafka-2").kill().wipeDisk();
      BareNode.ProcessResult ended = cluster.startInitContainer("kafka-2").awaitExit();
      assertEquals(0, ended.exitCode(), ended::toString);
      assertTrue(ended.output().contains("the other controllers run and have all metadata"));
    }
  }

  /**
   * Before a controller formats a new disk, it waits for the quorum leader to append a metadata
   * record. In this test the leader is idle, and appends nothing until a topic is created.
   */
  @Reproduces(
      value = {},
      from = "4.1")
  void formatWaitsForNewTopicWhenLeaderIsIdle(String release) throws Exception {
    String idle = yaml(release, 3) + "  config: {metadata.max.idle.interval.ms: 0}\n";
    try (GeneratedCluster cluster = GeneratedCluster.of(release, idle)) {
      formatAndStartPods(cluster, THREE_PODS);
      String pod = activeControllerPod(cluster).equals("kafka-0") ? "kafka-1" : "kafka-0";
      cluster.node(pod).stop().wipeDisk();
      InitContainer init = cluster.startInitContainer(pod);
      init.awaitLastLine("waits until the leader appends a record, .* or for a new topic");
      LoopbackClient client = cluster.connectWithConfig(cluster.plaintextClientConfig(9092));
      client.createTopic("new", 1, 2);
      formatAndStartPods(cluster, List.of(pod), List.of(init));
      assertEquals(Set.of(0, 1, 2), client.awaitQuorum(3, 3).voters());
    }
  }

  /** Simulates pods that start one after another, with an init container killed midway. */
  @Reproduces(
      value = {},
      from = "4.1")
  void formsWhenInitContainerIsKilled(String release) throws Exception {
    System.out.println("Kafka " + release);
    try (GeneratedCluster cluster = GeneratedCluster.of(release, yaml(release, 3))) {
      List<InitContainer> inits = new ArrayList<>();
      for (String pod : THREE_PODS) {
        if (!inits.isEmpty()) {
          inits.get(inits.size() - 1).awaitLastLine("waits until all controllers answer");
        }
        inits.add(cluster.startInitContainer(pod));
      }
      inits.get(1).awaitLastLine("formats its disk: all controllers have empty disks");
      inits.get(1).kill();
      long begin = System.nanoTime();
      inits.set(1, cluster.startInitContainer(THREE_PODS.get(1)));
      formatAndStartPods(cluster, THREE_PODS, inits);
      LiveTraffic traffic = cluster.startTraffic("live", cluster.plaintextClientConfig(9092));
      printElapsedTime("one is killed when it may format its disk, until clients write", begin);
      assertNothingLost(traffic);
    }
  }

  /**
   * After two of three disks are lost, formatting requires manual approval. After all disks are
   * lost, the controllers form a new cluster.
   */
  @Reproduces(
      value = {},
      from = "4.1")
  void recoversFromLostMajorityAfterManualApproval(String release) throws Exception {
    System.out.println("Kafka " + release);
    try (GeneratedCluster cluster = GeneratedCluster.of(release, yaml(release, 3))) {
      formatAndStartPods(cluster, THREE_PODS);
      LiveTraffic traffic = cluster.startTraffic("live", cluster.plaintextClientConfig(9092));
      traffic.awaitReplicasAndVotersInSync(60_000);
      String leader = activeControllerPod(cluster);
      List<String> lost = new ArrayList<>(THREE_PODS);
      lost.remove(leader);
      for (String pod : lost) {
        cluster.node(pod).kill();
      }
      List<InitContainer> inits = new ArrayList<>();
      for (String pod : lost) {
        cluster.node(pod).wipeDisk();
        inits.add(cluster.startInitContainer(pod));
      }
      for (InitContainer init : inits) {
        init.awaitLastLine("waits until the others have a leader");
      }
      Thread.sleep(20_000);
      assertTrue(inits.stream().allMatch(InitContainer::isRunning));
      long begin = System.nanoTime();
      Files.createFile(cluster.node(lost.get(0)).dataDirectory().resolve("may-format"));
      formatAndStartPods(cluster, lost, inits);
      awaitRecovery(cluster, traffic, lost, "two lost disks, after one touch", begin);
      assertNothingLost(traffic);

      for (String pod : THREE_PODS) {
        cluster.node(pod).kill();
      }
      for (String pod : THREE_PODS) {
        cluster.node(pod).wipeDisk();
      }
      begin = System.nanoTime();
      formatAndStartPods(cluster, THREE_PODS);
      cluster.startTraffic("later", cluster.plaintextClientConfig(9092)).close();
      printElapsedTime("all disks are lost, until clients write to a new cluster", begin);
    }
  }

  /**
   * A scaled-up cluster needs its own recovery test: its quorum identifies voters by directory ID,
   * and the config of its first Kafka node lists no other voter.
   */
  @Reproduces(
      value = {},
      from = "4.1")
  void scaledUpClusterRecoversFromDiskLoss(String release) throws Exception {
    System.out.println("Kafka " + release);
    String three = yaml(release, 3);
    try (GeneratedCluster cluster = GeneratedCluster.forScaleUp(release, yaml(release, 1), three)) {
      formatAndStartPods(cluster, List.of("kafka-0"));
      LiveTraffic traffic = cluster.startTraffic("live", cluster.plaintextClientConfig(9092));
      cluster.switchKafkaYaml(three);
      CompletableFuture<String> program = CompletableFuture.supplyAsync(cluster::runProvisioner);
      formatAndStartPods(cluster, List.of("kafka-1", "kafka-2"));
      program.join();
      traffic.awaitReplicasAndVotersInSync(120_000);
      for (String pod : List.of("kafka-0", "kafka-1")) {
        replaceDisk(cluster, traffic, pod, pod);
        LoopbackClient client = cluster.connectWithConfig(cluster.plaintextClientConfig(9092));
        assertEquals(Set.of(0, 1, 2), client.awaitQuorum(3, 3).voters());
      }
      assertNothingLost(traffic);
    }
  }

  @Reproduces({})
  void formsWithoutAgent(String release) throws Exception {
    try (GeneratedCluster cluster =
        GeneratedCluster.of(release, yaml(release, 1) + "  agent: false\n")) {
      assertFalse(cluster.bundle().files().toString().contains("io.github.kafkak3s"));
      formatAndStartPods(cluster, List.of("kafka-0"));
      GeneratedCluster.awaitReady(cluster.node("kafka-0"));

      LoopbackClient client = cluster.connectWithConfig(cluster.plaintextClientConfig(9092));
      client.createTopic("orders", 1, 1);
      assertEquals(10, client.produce("orders", 10));
      assertEquals(10, client.consume("orders", "billing", 10));
    }
  }
}
