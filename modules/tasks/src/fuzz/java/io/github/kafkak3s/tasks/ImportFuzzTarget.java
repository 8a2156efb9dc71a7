package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Choices;
import io.github.kafkak3s.EdgeCaseValues;
import io.github.kafkak3s.TextMutator;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.operations.importer.ImportResult;
import io.github.kafkak3s.operations.importer.ImportedCluster;
import io.github.kafkak3s.tasks.init.ImportTask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks that importing arbitrary manifests produces a kafka.yaml that grants no new access, is
 * valid YAML and has no control characters.
 */
final class ImportFuzzTarget {
  private final LintFuzzTarget manifests = new LintFuzzTarget();
  private final List<String> strimzi = new ArrayList<>();
  private final TextMutator mutator;
  private final Path parent;

  /**
   * Loads the project's test cases as the corpus.
   *
   * @param parent an empty working directory
   */
  ImportFuzzTarget(Path parent) throws IOException {
    this.parent = parent;
    for (String name : List.of("strimzi-pools", "strimzi-zookeeper")) {
      strimzi.add(
          Files.readString(CaseFiles.groupDirectory("import").resolve(name).resolve("kafka.yaml")));
    }
    mutator = new TextMutator(strimzi, EdgeCaseValues.VALUES);
  }

  /** Imports the manifests generated from a fuzz input and checks the result. */
  void importManifests(byte[] bytes) throws IOException {
    Path input = parent.resolve("manifests");
    writeManifests(bytes, input);
    assertImportProducesValidYaml(input);
    try (Stream<Path> files = Files.walk(input)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  /**
   * Writes the manifests generated from a fuzz input. Half of all inputs produce Strimzi resources.
   */
  void writeManifests(byte[] bytes, Path directory) throws IOException {
    Choices choices = new Choices(bytes);
    if (choices.nextIntBelow(2) == 0) {
      manifests.writeManifests(bytes, directory);
      return;
    }
    Files.createDirectories(directory);
    String text = mutator.mutate(choices.pick(strimzi), choices);
    Files.write(
        directory.resolve("kafka.yaml"),
        ManifestInputGenerator.encodeWithOccasionalCorruption(text, choices));
  }

  private static void assertImportProducesValidYaml(Path manifests) throws IOException {
    ProjectPaths paths = new ProjectPaths(manifests.getParent(), manifests.getParent());
    ImportTask task = new ImportTask(
        new SilentLog(), paths, manifests.resolveSibling("made-of-" + manifests.getFileName()));
    for (ImportedCluster cluster : task.readClusters(manifests).clusters()) {
      ImportResult result = task.importCluster(cluster, manifests);
      String text = result.kafkaYaml();
      assertEquals(List.of(), result.addedAccess(), text);
      Findings faults = new Findings();
      assertTrue(
          YamlReader.readSingleDocument("kafka.yaml", text, YamlLimits.KAFKA_YAML, faults)
                  .isPresent()
              && !faults.hasErrors(),
          () -> manifests + " " + faults.sorted() + "\n" + text);
      assertTrue(text.chars().allMatch(c -> c == '\n' || !Character.isISOControl(c)), text);
    }
  }
}
