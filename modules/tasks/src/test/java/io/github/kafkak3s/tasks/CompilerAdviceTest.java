package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.tasks.lint.FixTask;
import io.github.kafkak3s.tasks.lint.LintOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Tests the compiler's PodDisruptionBudget advice by following it. Each budget suggested for a
 * {@code bad-input} case is added to that case's kafka.yaml, and must not cause a new compiler or
 * lint error.
 */
class CompilerAdviceTest {
  private static final Pattern BUDGET = Pattern.compile("podDisruptionBudget: (\\w+)");

  @TestFactory
  Stream<DynamicTest> suggestedDisruptionBudgetsCauseNoNewErrors() throws IOException {
    List<DynamicTest> tests = new ArrayList<>();
    for (Path directory : CaseFiles.cases("bad-input")) {
      BUDGET
          .matcher(Files.readString(directory.resolve("expected.txt")))
          .results()
          .map(MatchResult::group)
          .distinct()
          .forEach(proposal -> tests.add(dynamicTest(
              directory.getFileName() + " " + proposal,
              () -> assertCausesNoNewErrors(directory, proposal))));
    }
    assertFalse(tests.isEmpty());
    return tests.stream();
  }

  private static void assertCausesNoNewErrors(Path directory, String proposal) throws IOException {
    String text = Files.readString(directory.resolve("kafka.yaml"));
    List<String> added =
        new ArrayList<>(findErrors(text.replace("\nspec:\n", "\nspec:\n  " + proposal + "\n")));
    findErrors(text).forEach(added::remove);
    assertEquals(List.of(), added);
  }

  private static List<String> findErrors(String text) {
    Path directory = Path.of("target").toAbsolutePath();
    LintOptions options =
        LintOptions.withoutReports(Optional.empty(), Optional.empty(), Optional.empty());
    return FixTask.createLinter(
            new ProjectPaths(directory, directory),
            options,
            directory.resolve("kafka.yaml"),
            "deploy")
        .apply(text)
        .findings()
        .stream()
        .filter(finding -> finding.severity() == Severity.ERROR)
        .map(Finding::toString)
        .toList();
  }
}
