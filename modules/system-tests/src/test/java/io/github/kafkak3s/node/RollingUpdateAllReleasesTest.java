package io.github.kafkak3s.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.brokers.local.LocalBundles;
import io.github.kafkak3s.brokers.rehearse.LiveTraffic;
import io.github.kafkak3s.brokers.rehearse.Rehearsal.Traffic;
import io.github.kafkak3s.compiler.GoldenBundles;
import io.github.kafkak3s.loopback.LoopbackClient;
import io.github.kafkak3s.loopback.Reproduces;
import io.github.kafkak3s.loopback.RollingUpdateCluster;
import io.github.kafkak3s.manifests.ManifestModel;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;

/**
 * Starts a rolling update while a broker that lost its disk is still catching up and a client
 * produces with acks=all. It compares the generated readiness probe with a plain TCP probe.
 */
@Tag("all-releases")
class RollingUpdateAllReleasesTest {
  /** Matches the exec handler of the generated readiness probe. */
  private static final String IN_SYNC_PROBE_YAML = "readinessProbe:\n +exec:\n(?: {14}.*\n)+";

  /**
   * A replication throttle, in bytes per second, that practically stops a replica from catching up.
   */
  private static final int SLOW_THROTTLE = 1_000;

  private static final int FAST_THROTTLE = 100_000_000;
  private static final int SECONDS = 60;

  @Reproduces({})
  void brokerIsReadyOnlyWhenReplicasAreInSync(String release) throws Exception {
    ReadinessScenario.assertReadinessWaitsForReplicas(release);
  }

  @Reproduces({})
  void readinessFollowsTheCluster(String release) throws Exception {
    new LiveReadinessTest().assertReadinessFollowsTheCluster(release);
  }

  @Reproduces("KK7003")
  void writesStopWithTcpReadinessProbe(String release) throws Exception {
    Path bundle = Path.of("target", "test-bundles", "port-probe").toAbsolutePath();
    ManifestModel byPort = LocalBundles.loadWithChange(
        CaseFiles.readFiles(GoldenBundles.compileToDirectory("smallest")),
        bundle,
        text -> text.replaceAll(
            IN_SYNC_PROBE_YAML,
            "readinessProbe:\n            tcpSocket:\n              port: replication\n"));
    assertEquals(1, smallestIsrDuringUpdate(byPort, release, false));
  }

  @Reproduces({})
  void writesContinueWithInSyncReadinessProbe(String release) throws Exception {
    assertEquals(2, smallestIsrDuringUpdate(LocalBundles.loadGolden("smallest"), release, true));
  }

  @Reproduces({})
  void writesContinueOnASecuredCluster(String release) throws Exception {
    assertEquals(2, smallestIsrDuringUpdate(LocalBundles.loadGolden("secured"), release, true));
  }

  /**
   * Runs a rolling update and returns the smallest ISR size that any partition has while a pod is
   * down.
   *
   * @param waitsForLaggingBroker whether the update waits for the lagging broker. If true, the
   *     replication throttle is lifted after a minute. If false, it is lifted when the last pod
   *     goes down.
   */
  private static int smallestIsrDuringUpdate(
      ManifestModel bundle, String release, boolean waitsForLaggingBroker) throws Exception {
    try (RollingUpdateCluster cluster = RollingUpdateCluster.startFromBundle(bundle, release);
        LiveTraffic traffic = cluster.startTraffic("live")) {
      cluster.fillTopic("live", 12);
      cluster.throttleReplication(SLOW_THROTTLE, "live");
      cluster.restartWithEmptyDisk(cluster.pods().get(2));
      LoopbackClient client = cluster.client();
      client.awaitQuorum(3, 3);
      traffic.awaitWrites();
      traffic.takeLongestGapMillis();
      AtomicInteger fewest = new AtomicInteger(3);
      AtomicInteger downs = new AtomicInteger();
      CompletableFuture<Void> copying = waitsForLaggingBroker
          ? cluster.changeThrottleRateAfter(SECONDS, FAST_THROTTLE)
          : CompletableFuture.completedFuture(null);
      RollingUpdateCluster.runRollingUpdate(
          cluster.pods(), waitsForLaggingBroker ? 10_000 : 30_000, () -> {
            for (LoopbackClient.Partition partition : client.partitions("live")) {
              fewest.accumulateAndGet(partition.inSync().size(), Math::min);
            }
            if (!waitsForLaggingBroker
                && downs.incrementAndGet() == cluster.pods().size()) {
              cluster.throttleReplication(FAST_THROTTLE);
            }
          });
      copying.join();
      traffic.awaitWrites();
      if (waitsForLaggingBroker) {
        traffic.assertPausedAtMost(LiveTraffic.HANDOVER_PAUSE);
      }
      Traffic seen = traffic.stopAndVerify();
      if (waitsForLaggingBroker) {
        assertEquals(0, seen.failed(), seen::toString);
      }
      assertEquals(0, seen.lost());
      return fewest.get();
    }
  }
}
