package io.github.kafkak3s.provision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.GeneratedCluster;
import io.github.kafkak3s.loopback.LoopbackClient;
import io.github.kafkak3s.loopback.Reproduces;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;

/** Tests increasing the {@code replicationFactor} of declared topics in a running cluster. */
@Tag("all-releases")
class TopicGrowthAllReleasesTest {
  private static final int RECORDS = 300_000;

  private static String yaml(String release, int replicas) {
    return GrowthAllReleasesTest.yaml(release, 3).replace("false", "true")
        + """
          topics:
            large: {replicationFactor: %1$s, partitions: 1}
            small: {replicationFactor: %1$s}
        """.formatted(replicas);
  }

  /**
   * Mounts a tmpfs with the given options on each disk. Returns false if mounting is not permitted.
   */
  private static boolean mountTmpfs(List<Path> disks, String options) throws Exception {
    boolean may = true;
    for (Path disk : disks) {
      may &= runCommand("mount", "-t", "tmpfs", "-o", options, "tmpfs", disk.toString());
    }
    return may;
  }

  private static boolean runCommand(String... command) throws Exception {
    return new ProcessBuilder(command).inheritIO().start().waitFor() == 0;
  }

  private static int replicationFactorOf(LoopbackClient client, String topic) throws Exception {
    return client.describeTopic(topic).replicationFactor();
  }

  @Reproduces({})
  void reassignmentWaitsUntilDiskIsLargeEnough(String release) throws Exception {
    try (GeneratedCluster cluster = GeneratedCluster.of(release, yaml(release, 1))) {
      // At least one of these disks must receive a new replica, wherever the first replica is.
      List<Path> disks =
          List.of(cluster.volumeDirectory("kafka-1"), cluster.volumeDirectory("kafka-2"));
      for (Path disk : disks) {
        Files.createDirectories(disk);
      }
      assumeTrue(mountTmpfs(disks, "size=12m"), "needs the privilege to mount a tmpfs");
      try {
        cluster.formatAndStartAll();
        cluster.runProvisioner();
        LoopbackClient client = cluster.connectWithConfig(cluster.plaintextClientConfig(9092));
        client.produce("large", RECORDS);
        client.produce("small", 1);
        assertEquals(1, replicationFactorOf(client, "small"));
        // Only kafka-0 has room for another replica of the large topic.
        Set<Integer> allowed = new HashSet<>(client.partitions("large").get(0).replicas());
        allowed.add(0);

        cluster.switchKafkaYaml(yaml(release, 3));
        CompletableFuture<String> program = CompletableFuture.supplyAsync(cluster::runProvisioner);
        Polling.until(() -> replicationFactorOf(client, "small"), replicas -> replicas >= 3);
        Set<Integer> replicas = client.partitions("large").get(0).replicas();
        assertTrue(allowed.containsAll(replicas), () -> replicas + " is not within " + allowed);
        mountTmpfs(disks, "remount,size=512m");
        program.join();
        assertEquals(Set.of(0, 1, 2), client.partitions("large").get(0).inSync());
        cluster.node("kafka-0").kill();
        assertEquals(RECORDS, client.consume("large", "readers", RECORDS));
      } finally {
        cluster.nodesByPodName().values().forEach(BareNode::kill);
        for (Path disk : disks) {
          runCommand("umount", disk.toString());
        }
      }
    }
  }
}
