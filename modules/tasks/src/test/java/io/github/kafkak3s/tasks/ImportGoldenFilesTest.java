package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.GoldenFiles;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.operations.importer.ImportResult;
import io.github.kafkak3s.operations.importer.ImportedCluster;
import io.github.kafkak3s.operations.importer.comparison.DifferenceSummary;
import io.github.kafkak3s.tasks.init.ImportTask;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Tests importing manifests in many styles: the project's original manifests, the lint test cases
 * and Strimzi resources. The expected output is in {@code import/<style>[-<cluster>].yaml}, where
 * the lines that start with {@code #>} are the summary.
 */
class ImportGoldenFilesTest {
  @TestFactory
  Stream<DynamicTest> importsEveryStyleWithoutLintErrors() throws IOException {
    List<Path> styles = new ArrayList<>(CaseFiles.cases("lint/foreign"));
    styles.addAll(CaseFiles.cases("import"));
    styles.add(CaseFiles.groupDirectory("lint/hand-written").resolve("manifests"));
    return styles.stream()
        .map(style -> dynamicTest(
            style.getFileName().toString(), () -> assertImportMatchesGoldenFile(style)));
  }

  private static void assertImportMatchesGoldenFile(Path style) throws IOException {
    ProjectPaths paths = new ProjectPaths(style.getParent(), style.getParent());
    ImportTask task = new ImportTask(new SilentLog(), paths, style.resolveSibling("kafka.yaml"));
    ImportTask.ReadResult found = task.readClusters(style);
    assertEquals(List.of(), found.errors());
    for (ImportedCluster cluster : found.clusters()) {
      String suffix = found.clusters().size() == 1 ? "" : "-" + cluster.namespace();
      ImportResult result = task.importCluster(cluster, style);
      assertTrue(result.isCompared());
      assertEquals(List.of(), result.addedAccess());
      String text = result.kafkaYaml()
          + DifferenceSummary.format(result.differences()).stream()
              .collect(Collectors.joining("\n#> ", "\n#> ", "\n"));
      GoldenFiles.assertFileMatches(
          CaseFiles.groupDirectory("import").resolve(style.getFileName() + suffix + ".yaml"), text);
      List<Finding> errors = task.linter().apply(text).stream()
          .filter(finding -> finding.severity() == Severity.ERROR)
          .toList();
      assertEquals(List.of(), errors);
      // All passwords and keys in the test manifests start with "copied-", so this assertion checks
      // that no secret was imported.
      assertFalse(text.contains("copied-"), text);
    }
  }
}
