package io.github.kafkak3s.brokers.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.brokers.local.LocalSettings.Addressing;
import io.github.kafkak3s.brokers.local.PodHandle.State;
import io.github.kafkak3s.manifests.ManifestModel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that local pods of each topology become ready, stop on SIGTERM and restart. */
@Requires(Requirement.LINUX)
@Tag("all-releases")
class LocalClusterAllReleasesTest {
  @TempDir
  Path directory;

  @ParameterizedTest(name = "{0} on Kafka {1}")
  @CsvSource({
    "smallest, 4.4.0",
    "confluent-image, 4.0.2",
    "dedicated, 4.3.1",
    "every-field, 4.2.2",
    "kafka-3.9, 3.9.2",
    "mixed-roles, 4.3.1",
    "single, 4.3.1",
    "zones-and-disks, 4.1.2"
  })
  void generatedBundlesBecomeReady(String name, String release) throws Exception {
    assertStartsAndRestarts(LocalBundles.loadGolden(name), release, Addressing.OWN_ADDRESSES);
  }

  @ParameterizedTest(name = "{0} on Kafka {1}")
  @CsvSource({"environment, 4.0.2", "file, 4.0.2", "script, 4.0.2"})
  void handWrittenBundlesBecomeReady(String name, String release) throws Exception {
    assertStartsAndRestarts(LocalBundles.loadHandWritten(name), release, Addressing.OWN_ADDRESSES);
  }

  @ParameterizedTest(name = "{0} on Kafka {1}")
  @CsvSource({"dedicated, 4.3.1", "outside, 4.3.1", "smallest, 3.9.2"})
  void podsOnSharedAddressBecomeReady(String name, String release) throws Exception {
    assertStartsAndRestarts(LocalBundles.loadGolden(name), release, Addressing.OWN_PORTS);
  }

  private void assertStartsAndRestarts(ManifestModel bundle, String release, Addressing addressing)
      throws Exception {
    try (LocalCluster cluster = LocalCluster.prepare(
        bundle,
        bundle.clusters().get(0),
        LocalBundles.jars(release),
        new LocalSettings(directory, addressing, Optional.empty(), false))) {
      LocalBundles.startAndAwaitReady(cluster);
      List<LocalPod> pods = cluster.pods();
      LocalPod last = pods.get(pods.size() - 1);
      last.terminate();
      LocalBundles.await(last, State.DOWN);
      assertCleanShutdown(last);
      assertEquals(Optional.empty(), last.start());
      LocalBundles.awaitReady(last);
    }
  }

  /**
   * Asserts that the pod exited with code 143, the code for SIGTERM. If the signal arrived during
   * startup, the shutdown hook in {@code kafka.Kafka} may have failed, in which case code 1 is
   * expected.
   */
  private static void assertCleanShutdown(LocalPod pod) throws Exception {
    String log = Files.readString(pod.log());
    int expected = log.contains("Halting Kafka.") ? 1 : 143;
    assertEquals(Optional.of(expected), pod.exitCode(), log);
  }
}
