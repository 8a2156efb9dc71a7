package io.github.kafkak3s.compiler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Classpath;
import io.github.kafkak3s.DocumentationExamples;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.KafkaRelease;
import io.github.kafkak3s.core.kafka.KafkaReleases;
import io.github.kafkak3s.manifests.bundle.Bundle;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Provides the generated manifest bundles for the tests that run real Kafka, compiled from
 * {@code src/test/resources/samples/<case>.yaml}. Manifest validation tests also get the golden
 * bundles and the example project's bundle.
 */
public final class SampleBundles {
  /** The Kafka release that the kafka.yaml files of the test cases specify. */
  public static final String RELEASE = "4.3.1";

  static final List<String> CASE_NAMES =
      List.of("one-combined", "three-combined", "dedicated-3-3", "jbod");

  /** The Kafka releases whose jars are resolved by {@code tools/testing}. */
  public static final List<String> RELEASES = KafkaReleases.all().stream()
      .map(KafkaRelease::version)
      .filter(version -> Classpath.exists("kafka-" + version))
      .toList();

  private SampleBundles() {}

  /** Returns the releases in {@code -Dkafka-k3s.releases}, or all releases by default. */
  public static Stream<String> selectedReleases() {
    String selected = System.getProperty("kafka-k3s.releases", "");
    return RELEASES.stream()
        .filter(release -> selected.isEmpty() || List.of(selected.split(",")).contains(release));
  }

  /** Returns the bundle directory of a case. */
  public static Path bundle(String caseName) throws IOException {
    return bundle(caseName, RELEASE);
  }

  /** Returns the bundle directory of a case, compiled for the given release. */
  public static Path bundle(String caseName, String release) throws IOException {
    Path base = CaseFiles.forkDirectory("test-bundles").resolve(caseName + "-" + release);
    return compileBundle(base, Map.of("kafka.yaml", kafkaYaml(caseName, release)));
  }

  private static Path compileBundle(Path base, Map<String, String> files) throws IOException {
    CaseFiles.replaceContents(base, files);
    Path file = base.resolve("kafka.yaml");
    Findings findings = new Findings();
    Optional<Compilation> compilation = KafkaCompiler.compile(base, file, findings);
    assertEquals(List.of(), findings.sorted());
    Bundle bundle = compilation.orElseThrow().bundles().get(0);
    Path directory = base.resolve(bundle.directory());
    CaseFiles.replaceContents(directory, bundle.files());
    return directory;
  }

  /**
   * Returns the directories of all bundles: those of the test cases, the golden bundles, the
   * example project's bundle, and the bundle compiled from the documentation on ecosystem tools.
   */
  public static Stream<Path> allBundleDirectories() throws IOException {
    List<Path> directories = new ArrayList<>();
    for (String caseName : CASE_NAMES) {
      directories.add(bundle(caseName));
    }
    for (Path golden : CaseFiles.cases(GoldenBundles.GROUP)) {
      String name = golden.getFileName().toString();
      Path deploy = CaseFiles.forkDirectory("test-bundles").resolve("golden").resolve(name);
      CaseFiles.replaceContents(
          deploy, CaseFiles.readFiles(GoldenBundles.compileToDirectory(name)));
      directories.addAll(directoriesIn(deploy));
    }
    directories.addAll(directoriesIn(CaseFiles.repositoryRoot().resolve("example-project/deploy")));
    directories.add(ecosystemToolsBundle());
    return directories.stream();
  }

  public static Path ecosystemToolsBundle() throws IOException {
    return compileBundle(
        CaseFiles.forkDirectory("test-bundles").resolve("companions"),
        DocumentationExamples.readEcosystemExamples());
  }

  private static List<Path> directoriesIn(Path deploy) {
    try (Stream<Path> entries = Files.list(deploy)) {
      return entries.filter(Files::isDirectory).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the kafka.yaml of a case for a release. */
  static String kafkaYaml(String caseName, String release) throws IOException {
    return Files.readString(CaseFiles.groupDirectory("samples").resolve(caseName + ".yaml"))
        .replace(RELEASE, release);
  }
}
