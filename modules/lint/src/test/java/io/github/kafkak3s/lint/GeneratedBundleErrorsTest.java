package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.manifests.LintContext;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Tests that certain findings are errors in generated bundles, even though they are only warnings
 * in hand-written manifests. {@code lint/refused.txt} lists the cases that {@code generate} must
 * keep rejecting. New cases do not have to be added to that list.
 */
class GeneratedBundleErrorsTest {
  @Test
  void listedCasesRemainErrorsInGeneratedBundles() throws IOException {
    List<String> accepted = new ArrayList<>();
    for (String line :
        Files.readAllLines(CaseFiles.groupDirectory("lint").resolve("refused.txt"))) {
      String id = line.substring(0, line.indexOf(':'));
      SortedMap<String, RuleCase> cases = RuleCases.forRule(id);
      for (String name : line.substring(id.length() + 2).split(" ")) {
        if (cases.containsKey(name) && !isErrorWhenGenerated(id, cases.get(name))) {
          accepted.add(id + " " + name);
        }
      }
    }
    assertEquals(List.of(), accepted);
  }

  private static boolean isErrorWhenGenerated(String id, RuleCase ruleCase) {
    LintContext given = ruleCase.context();
    LintContext ours = new LintContext(
        given.nodes(),
        given.kubernetesVersion(),
        given.loadBalancer(),
        given.release(),
        given.declaredSecrets(),
        true,
        given.guarantees(),
        given.minIsr());
    return new RuleCase(new TreeMap<>(ruleCase.texts()), ours, ruleCase.expected())
        .findings().stream()
            .anyMatch(
                finding -> finding.rule().id().equals(id) && finding.severity() == Severity.ERROR);
  }
}
