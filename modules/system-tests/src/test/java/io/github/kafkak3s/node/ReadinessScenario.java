package io.github.kafkak3s.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.brokers.local.LocalBundles;
import io.github.kafkak3s.brokers.local.LocalPod;
import io.github.kafkak3s.brokers.local.PodHandle.State;
import io.github.kafkak3s.loopback.LoopbackClient;
import io.github.kafkak3s.loopback.RollingUpdateCluster;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The readiness scenario, which runs on one Kafka release and on all releases. */
final class ReadinessScenario {
  private ReadinessScenario() {}

  /**
   * Checks readiness after a disk loss, with one broker permanently down, and after a full restart.
   */
  static void assertReadinessWaitsForReplicas(String release) throws Exception {
    try (RollingUpdateCluster cluster =
        RollingUpdateCluster.startFromBundle(LocalBundles.loadGolden("smallest"), release)) {
      LoopbackClient client = cluster.client();
      client.createTopic("orders", 2, 3);
      cluster.fillTopic("orders", 8);
      cluster.throttleReplication(1_000, "orders");
      LocalPod last = cluster.pod("kafka-2");
      last.kill();
      // Wait until the killed broker has left the ISR, which takes a few seconds, because the
      // throttle does not apply to in-sync replicas.
      awaitInSync(client, Set.of(0, 1));
      cluster.restartWithEmptyDisk(last);
      String words = awaitProbeMessage(last);
      assertTrue(words.matches("kafka-2 copies [12] of 2 partitions"), words);
      assertEquals(State.STARTING, last.state());
      cluster.throttleReplication(100_000_000);
      LocalBundles.await(last, State.READY);
      assertInSync(client, Set.of(0, 1, 2));

      // With one broker permanently down, the other brokers must still become ready.
      cluster.pod("kafka-1").kill();
      RollingUpdateCluster.runRollingUpdate(List.of(cluster.pod("kafka-0"), last), 0, () -> {});
      assertInSync(client, Set.of(0, 2));

      for (LocalPod pod : cluster.pods()) {
        pod.kill();
      }
      for (LocalPod pod : cluster.pods()) {
        assertEquals(Optional.empty(), pod.start());
      }
      for (LocalPod pod : cluster.pods()) {
        LocalBundles.await(pod, State.READY);
      }
      assertInSync(client, Set.of(0, 1, 2));
    }
  }

  private static String awaitProbeMessage(LocalPod pod) throws Exception {
    for (int i = 0; i < 600; i++) {
      Optional<String> words =
          pod.lastErrors().stream().filter(line -> line.contains("copies")).findFirst();
      if (words.isPresent()) {
        return words.get();
      }
      assertTrue(pod.state() != State.READY, "ready before its replicas are in sync");
      Thread.sleep(100);
    }
    throw new AssertionError(pod.lastErrors());
  }

  private static void awaitInSync(LoopbackClient client, Set<Integer> brokers) throws Exception {
    for (int i = 0; i < 300; i++) {
      if (client.partitions("orders").stream()
          .allMatch(partition -> partition.inSync().equals(brokers))) {
        return;
      }
      Thread.sleep(100);
    }
    assertInSync(client, brokers);
  }

  private static void assertInSync(LoopbackClient client, Set<Integer> brokers) throws Exception {
    for (LoopbackClient.Partition partition : client.partitions("orders")) {
      assertEquals(brokers, partition.inSync());
    }
  }
}
