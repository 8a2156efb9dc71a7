package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.GoldenFiles;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.InputRules;
import io.github.kafkak3s.lint.RegisteredRule;
import io.github.kafkak3s.lint.fix.KafkaYamlFixer;
import io.github.kafkak3s.lint.fix.LintOutcome;
import io.github.kafkak3s.tasks.lint.FixTask;
import io.github.kafkak3s.tasks.lint.LintOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Tests the automatic fixes. Each {@code fix/<case>/before.yaml} must become {@code after.yaml}, in
 * which the fixed findings no longer occur. Cases named {@code nothing-…} must stay unchanged.
 */
class FixCasesTest {
  private static Function<String, LintOutcome> linter(Path directory) {
    Path file = directory.resolve("kafka.yaml").toAbsolutePath();
    ProjectPaths paths = new ProjectPaths(file.getParent(), file.getParent());
    LintOptions options =
        LintOptions.withoutReports(Optional.empty(), Optional.empty(), Optional.empty());
    return FixTask.createLinter(paths, options, file, "deploy");
  }

  private static KafkaYamlFixer.FixResult fix(Path directory, String text) {
    return new KafkaYamlFixer("kafka.yaml", linter(directory)).fix(text);
  }

  @TestFactory
  Stream<DynamicTest> appliesOnlyExpectedFixes() throws IOException {
    return CaseFiles.cases("fix").stream()
        .map(directory ->
            dynamicTest(directory.getFileName().toString(), () -> assertFixCase(directory)));
  }

  private static void assertFixCase(Path directory) throws IOException {
    String before = Files.readString(directory.resolve("before.yaml")).replace("\r\n", "\n");
    KafkaYamlFixer.FixResult fixed = fix(directory, before);
    if (directory.getFileName().toString().startsWith("nothing-")) {
      assertEquals(before, fixed.text());
      assertEquals(List.of(), fixed.findings());
      return;
    }
    GoldenFiles.assertFileMatches(directory.resolve("after.yaml"), fixed.text());
    assertFixedFindingsAreGone(linter(directory).apply(fixed.text()), fixed);
    assertEquals(fixed.text(), fix(directory, fixed.text()).text());
    String windows = before.replace("\n", "\r\n");
    assertEquals(fixed.text().replace("\n", "\r\n"), fix(directory, windows).text());
  }

  private static void assertFixedFindingsAreGone(
      LintOutcome outcome, KafkaYamlFixer.FixResult fixed) {
    assertTrue(outcome.isCompiled(), outcome.toString());
    List<String> said = outcome.findings().stream()
        .map(finding -> finding.rule().id() + finding.message())
        .toList();
    for (Finding finding : fixed.findings()) {
      assertTrue(!said.contains(finding.rule().id() + finding.message()), finding.toString());
    }
  }

  @Test
  void everyRuleWithAFixHasACase() throws IOException {
    Path classes = CaseFiles.repositoryRoot().resolve("modules/lint/src/main/java");
    Set<String> fixed = new TreeSet<>(Set.of(InputRules.UNUSED_SUPPRESSION.id()));
    for (RegisteredRule rule : RegisteredRule.all()) {
      Path file = classes.resolve(rule.check().getClass().getName().replace('.', '/') + ".java");
      if (Files.readString(file).matches("(?s).*\\bfix\\(.*")) {
        fixed.add(rule.rule().id());
      }
    }
    assertEquals(
        fixed,
        CaseFiles.cases("fix").stream()
            .map(directory -> directory.getFileName().toString())
            .filter(name -> name.startsWith("KK"))
            .map(name -> name.substring(0, 6))
            .collect(Collectors.toCollection(TreeSet::new)));
  }

  @TestFactory
  Stream<DynamicTest> goldenBundlesNeedNoFix() throws IOException {
    return CaseFiles.cases("bundles").stream()
        .map(directory -> dynamicTest(directory.getFileName().toString(), () -> {
          String text = Files.readString(directory.resolve("kafka.yaml"));
          assertEquals(text, fix(directory, text).text());
        }));
  }
}
