package io.github.kafkak3s.brokers.local;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.brokers.local.LocalSettings.Addressing;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.manifests.ManifestModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests certificate reloading on real brokers, because it depends on an internal Kafka class. */
@Tag("slow")
class ReloadedCertificateTest {
  @TempDir
  Path directory;

  /**
   * Returns the oldest and newest Kafka release, unless releases are selected with a property such
   * as {@code -Dkafka-k3s.releases=3.9.2,4.0.2}.
   */
  static Stream<String> releases() {
    List<String> all = SampleBundles.RELEASES;
    String ends = all.get(0) + "," + all.get(all.size() - 1);
    return Stream.of(System.getProperty("kafka-k3s.releases", ends).split(","));
  }

  @ParameterizedTest
  @MethodSource("releases")
  void brokerReloadsKeyAfterEachChange(String release) throws Exception {
    ManifestModel bundle = LocalBundles.loadModel(SampleBundles.bundle("metrics", release));
    try (LocalCluster cluster = LocalCluster.prepare(
        bundle,
        bundle.clusters().get(0),
        LocalBundles.jars(release),
        new LocalSettings(directory, Addressing.OWN_PORTS, Optional.empty(), true))) {
      LocalBundles.startAndAwaitReady(cluster);
      Path state = findFile("secrets.state");
      assertTrue(Files.readString(state).contains("New connections use the certificate in "));
      Path key = findFile("tls.key");
      String text = Files.readString(key);
      Files.writeString(key, "no key");
      awaitTextInFile(state, "is refused: tls.key is not a PKCS#8 key");
      Files.writeString(key, text + "\n");
      awaitTextInFile(state, "New connections use the certificate in ");
    }
  }

  private Path findFile(String name) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(file -> file.endsWith(name)).findFirst().orElseThrow();
    }
  }

  private static void awaitTextInFile(Path file, String text)
      throws IOException, InterruptedException {
    Polling.until(() -> Files.readString(file), content -> content.contains(text));
  }
}
