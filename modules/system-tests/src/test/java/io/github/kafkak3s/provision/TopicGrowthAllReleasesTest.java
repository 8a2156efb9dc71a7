package io.github.kafkak3s.provision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.Tmpfs;
import io.github.kafkak3s.loopback.GeneratedCluster;
import io.github.kafkak3s.loopback.LoopbackClient;
import io.github.kafkak3s.loopback.Reproduces;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;

/** Tests increasing the {@code replicationFactor} of declared topics in a running cluster. */
@Requires({Requirement.LINUX, Requirement.TMPFS})
@Tag("all-releases")
class TopicGrowthAllReleasesTest {
  private static final int RECORDS = 300_000;

  private static String yaml(String release, int replicas) {
    return GrowingClusters.yaml(release, 3).replace("false", "true") + """
          topics:
            large: {replicationFactor: %1$s, partitions: 1}
            small: {replicationFactor: %1$s}
        """.formatted(replicas);
  }

  private static int replicationFactorOf(LoopbackClient client, String topic) throws Exception {
    return client.describeTopic(topic).replicationFactor();
  }

  @Reproduces({})
  void reassignmentWaitsUntilDiskIsLargeEnough(String release) throws Exception {
    try (GeneratedCluster cluster = GeneratedCluster.of(release, yaml(release, 1));
        Tmpfs disks = new Tmpfs()) {
      // At least one of these disks must receive a new replica, wherever the first replica is.
      disks.mount(cluster.volumeDirectory("kafka-1"), 12);
      disks.mount(cluster.volumeDirectory("kafka-2"), 12);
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
      disks.resizeAll(512);
      program.join();
      assertEquals(Set.of(0, 1, 2), client.partitions("large").get(0).inSync());
      cluster.node("kafka-0").kill();
      assertEquals(RECORDS, client.consume("large", "readers", RECORDS));
    }
  }
}
