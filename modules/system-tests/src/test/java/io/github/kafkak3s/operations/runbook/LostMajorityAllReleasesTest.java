package io.github.kafkak3s.operations.runbook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.GeneratedCluster;
import io.github.kafkak3s.loopback.InitContainer;
import io.github.kafkak3s.loopback.LoopbackClient;
import io.github.kafkak3s.loopback.LoopbackKubectl;
import io.github.kafkak3s.loopback.Reproduces;
import io.github.kafkak3s.loopback.Runbook;
import io.github.kafkak3s.provision.GrowingClusters;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;

/**
 * Tests recovery after two of three controllers lose their disks. The surviving controller can
 * restore a static quorum, which is why new clusters use one. A dynamic quorum needs the directory
 * IDs of the lost disks.
 */
@Tag("all-releases")
class LostMajorityAllReleasesTest {
  private static final int RECORDS = 1000;
  private static final List<String> PODS_WITH_LOST_DISK = List.of("kafka-1", "kafka-2");
  private static final Pattern DIRECTORY_ID = Pattern.compile("directoryId=([^)]+)\\)");

  private static LoopbackClient startAndProduceRecords(GeneratedCluster cluster) throws Exception {
    cluster.formatAndStartAll();
    LoopbackClient client = cluster.connectWithConfig(cluster.plaintextClientConfig(9092));
    client.createTopic("old");
    assertEquals(RECORDS, client.produce("old", RECORDS));
    return client;
  }

  private static void loseDisks(GeneratedCluster cluster) throws Exception {
    for (String pod : PODS_WITH_LOST_DISK) {
      cluster.node(pod).kill();
    }
    for (String pod : PODS_WITH_LOST_DISK) {
      cluster.node(pod).wipeDisk();
    }
  }

  private static void assertFullyRecovered(LoopbackClient client) throws Exception {
    assertEquals(Set.of(0, 1, 2), client.awaitQuorum(3, 3).voters());
    assertEquals(RECORDS, client.consume("old", "readers", RECORDS));
  }

  /**
   * Before Kafka 4.1, the recovery lists the pods that lost their disks in the {@code reformat}
   * field of kafka.yaml, one pod at a time.
   */
  @Reproduces({})
  void staticQuorumRecoversWithFirstReplacedDisk(String release) throws Exception {
    if (Reproduces.AffectedReleasesProvider.compareToMinorVersion(release, "4.1") >= 0) {
      return; // FormingAllReleasesTest covers this scenario for Kafka 4.1 and later.
    }
    String forming = GrowingClusters.yaml(release, 3).replace("false", "true");
    try (GeneratedCluster cluster = GeneratedCluster.of(release, forming)) {
      LoopbackClient client = startAndProduceRecords(cluster);
      loseDisks(cluster);
      for (String pod : PODS_WITH_LOST_DISK) {
        cluster.switchKafkaYaml(GrowingClusters.yaml(release, 3) + "  reformat: [" + pod + "]\n");
        cluster.startNewPods(List.of(pod));
        GeneratedCluster.awaitReady(cluster.node(pod));
        assertEquals(1, client.partitions("old").size());
      }
      assertFullyRecovered(client);
    }
  }

  /**
   * Runs only on Kafka 4.2 and later, because earlier releases need extra runbook commands for the
   * second disk.
   */
  @Reproduces(
      value = {},
      from = "4.2")
  void dynamicQuorumNeedsDirectoryIdOfLostDisk(String release) throws Exception {
    String three = GrowingClusters.yaml(release, 3);
    try (GeneratedCluster cluster =
        GeneratedCluster.forScaleUp(release, GrowingClusters.yaml(release, 1), three)) {
      final LoopbackClient client = startAndProduceRecords(cluster);
      cluster.switchKafkaYaml(three);
      CompletableFuture<String> program = CompletableFuture.supplyAsync(cluster::runProvisioner);
      cluster.startNewPods(PODS_WITH_LOST_DISK);
      program.join();
      client.awaitQuorum(3, 3);

      loseDisks(cluster);
      InitContainer init = cluster.startInitContainer("kafka-1");
      init.awaitLastLine("waits until the others have a leader");
      Files.createFile(cluster.node("kafka-1").dataDirectory().resolve("may-format"));
      assertEquals(0, init.awaitExit().exitCode());
      BareNode first = cluster.node("kafka-1").start().awaitLog("sent a voter key");
      Thread.sleep(30_000);
      assertFalse(first.acceptsConnections(9092));

      Runbook page = Runbook.withAgent("docs/replace-a-disk.md");
      LoopbackKubectl kubectl = cluster.kubectl();
      Path log =
          Files.writeString(cluster.volumeDirectory("kafka-1").resolveSibling("log"), first.log());
      Matcher lost = DIRECTORY_ID.matcher(kubectl.run(page.findBlock(
          "sent a voter key", "kubectl -n kafka logs kafka-1 -c kafka", "cat " + log)));
      assertTrue(lost.find());
      kubectl.run(page.findBlock(
          "sed -i",
          "DIRECTORY_ID",
          lost.group(1),
          "/var/lib/kafka/data/kraft",
          first.dataDirectory().toString(),
          "kubectl -n kafka delete pod kafka-1",
          ""));
      first.stop().start();
      cluster.startNewPods(List.of("kafka-2"));
      assertFullyRecovered(client);
    }
  }
}
