package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.lint.report.LintConsole;
import io.github.kafkak3s.manifests.LintContext;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Tests the console output for hand-written, single-node test clusters. The expected error must
 * come first, with few other findings. The cases are in {@code lint/one-node.txt}, in the
 * {@link Mutation} format.
 */
class SingleNodeOutputTest {
  private static final int MAX_SHOWN_FINDINGS = 3;

  @TestFactory
  Stream<DynamicTest> showsMarkedErrorFirst() throws IOException {
    return Mutation.read(CaseFiles.groupDirectory("lint").resolve("one-node.txt")).stream()
        .map(each -> dynamicTest(each.name(), () -> assertMarkedErrorIsFirst(each)));
  }

  private static void assertMarkedErrorIsFirst(Mutation mutation) throws IOException {
    MutationBase base = mutation.base().equals("nothing")
        ? new MutationBase(new TreeMap<>(), LintContext.NONE)
        : MutationBase.read(mutation.base());
    RuleCase made = mutation.applyTo(mutation.withContext(base));
    LintRun run =
        new LintRun(RegisteredRule.all(), LocalDate.of(2027, 1, 1), Baseline.empty(), false);
    Bundles.lint(run, Bundles.parse(made.texts(), made.context()), LintSettings.DEFAULT);
    LintReport report = run.finish(LintSettings.DEFAULT);
    LintConsole console = new LintConsole(report, "", name -> Optional.empty(), false, "");
    List<String> shown = console.lines().stream()
        .map(LintConsole.Line::text)
        .filter(line -> line.startsWith("kafka.yaml"))
        .toList();
    if (made.expected().isEmpty()) {
      assertTrue(
          !report.isFailure() && shown.size() <= MAX_SHOWN_FINDINGS, String.join("\n", shown));
    } else {
      assertEquals(
          made.expected(),
          new TreeSet<>(
              List.of(RuleCase.formatFinding(console.firstShownFinding().orElseThrow()))),
          String.join("\n", shown));
    }
  }
}
