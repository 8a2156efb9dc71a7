package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.kafkak3s.brokers.local.KafkaJars;
import io.github.kafkak3s.brokers.local.LocalCluster;
import io.github.kafkak3s.brokers.local.LocalException;
import io.github.kafkak3s.brokers.local.LocalSettings;
import io.github.kafkak3s.brokers.local.LocalSettings.Addressing;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.files.ManifestSource;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Prepares the pods of mutated manifests as {@code rehearse} and {@code start} do, without starting
 * them. Checks that unsupported pods produce an error message and that nothing is written outside
 * the working directory.
 */
final class PodsFuzzTarget {
  private static final int MAX_PODS = 12;

  private final OptionCatalogues catalogues = new OptionCatalogues();
  private final ManifestInputGenerator inputs = new ManifestInputGenerator();
  private final Path parent;

  /**
   * Loads the manifests of the project's test cases as the corpus.
   *
   * @param parent an empty working directory
   */
  PodsFuzzTarget(Path parent) throws IOException {
    this.parent = parent;
  }

  /** Prepares the pods of each cluster. */
  void preparePods(byte[] bytes) throws IOException {
    ManifestInput input = inputs.generate(bytes);
    Path manifests = Files.createDirectories(parent.resolve("manifests"));
    LintFuzzTarget.writeManifests(input, manifests);
    Findings ignored = new Findings();
    for (ManifestSource source : ManifestSource.findBundles(manifests, "", ignored)) {
      ManifestSet set = source.readManifests(ignored);
      ManifestModel bundle = ManifestModel.of(set, input.context(), catalogues);
      for (KafkaCluster cluster : bundle.clusters()) {
        if (cluster.nodes().size() <= MAX_PODS) {
          prepareClusterPods(bundle, cluster, input.output());
        }
      }
    }
    deleteDirectory(manifests);
    assertEquals(
        List.of(), listWorkingDirectory(), "no files are left outside the working directory");
  }

  private void prepareClusterPods(ManifestModel bundle, KafkaCluster cluster, int choice)
      throws IOException {
    Path directory = parent.resolve("run");
    LocalSettings settings = new LocalSettings(
        directory,
        choice % 4 == 0 ? Addressing.OWN_PORTS : Addressing.OWN_ADDRESSES,
        Optional.empty(),
        choice % 8 == 0);
    KafkaJars jars = new KafkaJars(cluster.oldestRelease(), List.of(), parent, Optional.empty());
    try (LocalCluster local = LocalCluster.prepare(bundle, cluster, jars, settings)) {
      assertFalse(local.pods().isEmpty());
    } catch (LocalException e) {
      assertFalse(e.getMessage().isBlank());
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
    deleteDirectory(directory);
  }

  /** Writes the files generated from a fuzz input. */
  void writeManifests(byte[] bytes, Path directory) throws IOException {
    LintFuzzTarget.writeManifests(inputs.generate(bytes), directory);
  }

  private List<String> listWorkingDirectory() throws IOException {
    try (Stream<Path> entries = Files.list(parent)) {
      return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
    }
  }

  private static void deleteDirectory(Path directory) throws IOException {
    if (Files.exists(directory)) {

      try (Stream<Path> entries = Files.walk(directory)) {
        for (Path entry : entries.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(entry);
        }
      }
    }
  }
}
