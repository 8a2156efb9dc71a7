package io.github.kafkak3s.brokers.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.brokers.local.LocalSettings.Addressing;
import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.UserRules;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.bundle.Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that the cluster from each imported kafka.yaml forms, becomes ready and provisions its
 * topics and users. Use {@code -Dkafka-k3s.imported=strimzi} to run only the files with that name
 * prefix.
 */
@Requires(Requirement.LINUX)
@Tag("all-releases")
class ImportedAllReleasesTest {
  private static final long TIMEOUT_SECONDS = 300;

  @TempDir
  Path directory;

  static List<String> names() throws IOException {
    try (Stream<Path> files = Files.list(CaseFiles.groupDirectory("import"))) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(".yaml"))
          .filter(name -> name.startsWith(System.getProperty("kafka-k3s.imported", "")))
          .sorted()
          .toList();
    }
  }

  /** Returns the tested Kafka release with the same minor version as the given kafka.yaml. */
  private static String testedReleaseFor(Path file) throws IOException {
    String version = "  version: ";
    String line = Files.readAllLines(file).stream()
        .filter(each -> each.startsWith(version))
        .map(each -> each.substring(version.length(), each.lastIndexOf('.') + 1))
        .findFirst()
        .orElseThrow();
    return SampleBundles.RELEASES.stream()
        .filter(each -> each.startsWith(line))
        .findFirst()
        .orElseThrow();
  }

  @ParameterizedTest
  @MethodSource("names")
  void importedClusterBecomesReady(String name) throws Exception {
    Path file = CaseFiles.groupDirectory("import").resolve(name);
    Findings findings = new Findings();
    Optional<Compilation> compilation = KafkaCompiler.compile(file.getParent(), file, findings);
    // The manifests of an imported cluster can have ACLs for topics that they do not declare.
    List<Finding> unexpected = findings.sorted().stream()
        .filter(finding -> !finding.rule().equals(UserRules.MISSING_TOPIC))
        .toList();
    assertEquals(List.of(), unexpected);
    Bundle bundle = compilation.orElseThrow().bundles().get(0);
    CaseFiles.replaceContents(directory.resolve("deploy"), bundle.files());
    ManifestModel observed = LocalBundles.loadModel(directory.resolve("deploy"));
    try (LocalCluster cluster = LocalCluster.prepare(
        observed,
        observed.clusters().get(0),
        LocalBundles.jars(testedReleaseFor(file)),
        new LocalSettings(
            directory.resolve("run"), Addressing.OWN_ADDRESSES, Optional.empty(), false))) {
      LocalBundles.startAndAwaitReady(cluster);
      Optional<Provisioner> provisioner = Provisioner.start(observed, cluster);
      if (provisioner.isPresent()) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (!provisioner.get().isDone() && System.nanoTime() < end) {
          Thread.sleep(100);
        }
        assertFalse(provisioner.get().stopAndGetChanges().isEmpty());
      }
    }
  }
}
