package io.github.kafkak3s.compiler.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.brokers.local.LocalBundles;
import io.github.kafkak3s.brokers.local.LocalCluster;
import io.github.kafkak3s.brokers.local.LocalPod;
import io.github.kafkak3s.brokers.local.LocalSettings;
import io.github.kafkak3s.brokers.local.LocalSettings.Addressing;
import io.github.kafkak3s.brokers.local.PodHandle.State;
import io.github.kafkak3s.brokers.local.TestKafkaJars;
import io.github.kafkak3s.compiler.GoldenBundles;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.loopback.LoopbackClient;
import io.github.kafkak3s.loopback.LoopbackClientMain;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.Workload;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests stopping and restarting all pods at once, as the {@code stopped} field does. */
@Requires(Requirement.LINUX)
@Tag("slow")
class StoppedClusterTest {
  private static final int RECORDS = 1000;

  @TempDir
  Path run;

  @Test
  void keepsRecordsAcrossFullStop() throws Exception {
    ManifestModel bundle =
        LocalBundles.loadModel(GoldenBundles.compileToDirectory("stopped").resolve("dev"));
    assertTrue(bundle.workloads().stream().map(Workload::object).allMatch(Workload::isStopped));
    LocalSettings settings =
        new LocalSettings(run, Addressing.OWN_ADDRESSES, Optional.empty(), false);
    try (LocalCluster cluster = LocalCluster.prepare(
        bundle, bundle.clusters().get(0), TestKafkaJars.of(SampleBundles.RELEASE), settings)) {
      assertEquals(3, cluster.pods().size(), "a stopped cluster is tried as it will run");
      LocalBundles.startAndAwaitReady(cluster);
      try (LoopbackClient client = connectClient(cluster)) {
        client.createTopic("orders", 12, 3);
        assertEquals(RECORDS, client.produce("orders", RECORDS));
        assertEquals(RECORDS, client.consume("orders", "readers", RECORDS));
      }
      for (LocalPod pod : cluster.pods()) {
        pod.terminate();
      }
      long grace = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
      for (LocalPod pod : cluster.pods()) {
        while (pod.state() != State.DOWN && System.nanoTime() < grace) {
          Thread.sleep(100);
        }
        // Kill the pod as the kubelet would, because the last pods may still be waiting for a
        // controller that has already stopped.
        pod.kill();
      }
      LocalBundles.startAndAwaitReady(cluster);
      try (LoopbackClient client = connectClient(cluster)) {
        assertEquals(RECORDS, client.consume("orders", "others", RECORDS));
        assertEquals(RECORDS, client.produce("orders", RECORDS));
      }
    }
  }

  private LoopbackClient connectClient(LocalCluster cluster) throws Exception {
    Path log = run.resolve("client.log");
    LoopbackClient client = new LoopbackClient(
        cluster.startChild(
            LoopbackClientMain.class.getName(),
            "128m",
            List.of(cluster.bootstrapServers().get("CLIENT"), ""),
            log),
        log);
    client.awaitQuorum(3, 3);
    return client;
  }
}
