package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Golden;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.files.Manifests;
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
  private static final String GROUP = "lint/foreign";
  private static final OptionCatalogues CATALOGUES = new OptionCatalogues();

  @TestFactory
  Stream<DynamicTest> findingsMatchGoldenFile() throws IOException {
    return CaseFiles.cases(GROUP).stream()
        .map(directory -> dynamicTest(directory.getFileName().toString(), () -> check(directory)));
  }

  private static void check(Path directory) throws IOException {
    String said =
        findings(directory).stream().map(line -> line + "\n").collect(Collectors.joining());
    Golden.check(directory.resolveSibling(directory.getFileName() + ".txt"), said);
  }

  private static List<String> findings(Path directory) {
    Findings faults = new Findings();
    List<String> said = new ArrayList<>();
    for (ManifestSet set : Manifests.read(directory, "", faults)) {
      ManifestModel observation = ManifestModel.of(set, LintContext.NONE, CATALOGUES);
      for (ObjectFinding hit :
          Bundles.check(ListedRule.all(), new LintInput(observation, List.of()))) {
        said.add(hit.finding().toString());
      }
    }
    faults.sorted().forEach(fault -> said.add(fault.toString()));
    return said;
  }
}
