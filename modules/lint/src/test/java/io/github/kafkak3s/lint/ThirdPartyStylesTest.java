package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.GoldenFiles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestReader;
import io.github.kafkak3s.manifests.files.ManifestSet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Golden tests for manifests in common third-party styles. The findings for each directory under
 * {@code lint/foreign} must match {@code <name>.txt} next to it. Review every new line before you
 * commit it.
 */
class ThirdPartyStylesTest {
  private static final String CASES_DIRECTORY = "lint/foreign";
  private static final OptionCatalogues CATALOGUES = new OptionCatalogues();

  @TestFactory
  Stream<DynamicTest> findingsMatchGoldenFile() throws IOException {
    return CaseFiles.cases(CASES_DIRECTORY).stream()
        .map(directory -> dynamicTest(
            directory.getFileName().toString(), () -> assertMatchesGoldenFile(directory)));
  }

  private static void assertMatchesGoldenFile(Path directory) throws IOException {
    String said =
        lintDirectory(directory).stream().map(line -> line + "\n").collect(Collectors.joining());
    GoldenFiles.assertFileMatches(directory.resolveSibling(directory.getFileName() + ".txt"), said);
  }

  private static List<String> lintDirectory(Path directory) {
    Findings faults = new Findings();
    List<String> said = new ArrayList<>();
    for (ManifestSet set : ManifestReader.readBundles(directory, "", faults)) {
      ManifestModel observation = ManifestModel.of(set, LintContext.NONE, CATALOGUES);
      for (ObjectFinding hit :
          Bundles.runRules(RegisteredRule.all(), new LintInput(observation, List.of()))) {
        said.add(hit.finding().toString());
      }
    }
    faults.sorted().forEach(fault -> said.add(fault.toString()));
    return said;
  }
}
