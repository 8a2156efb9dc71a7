package io.github.kafkak3s.tasks.lint;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.lint.Baseline;
import io.github.kafkak3s.lint.LintReport;
import io.github.kafkak3s.lint.LintSettings;
import io.github.kafkak3s.lint.RegisteredRule;
import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.TaskFailureException;
import java.util.Map;

/** Keeps manifests with lint errors from being written. */
public final class LintGate {
  private LintGate() {}

  /**
   * Fails if the manifests have lint errors, such as pods that cannot start or possible data loss.
   * Also prints the warnings about replication.
   *
   * @param onlyPrints whether errors are printed without failing the build
   */
  public static void failOnErrors(Project project, Compilation compilation, boolean onlyPrints)
      throws TaskFailureException {
    // Run only the lint rules whose findings are printed, unless kafka.yaml raises other rules to
    // errors. The check for unused suppressions can be skipped, because it reports only warnings.
    boolean raises = compilation.files().values().stream()
        .anyMatch(file -> LintContexts.toLintSettings(file.spec()).raisesAnyRuleToError());
    BundleLinter lint = new BundleLinter(
        LintOptions.FOR_GENERATE,
        raises ? RegisteredRule.all() : RegisteredRule.gateRules(),
        Baseline.empty(),
        LintMode.GATE);
    LintSettings settings = lint.lintCompiledManifests(
        project.fileName(), project.relativeOutputPath(), compilation, Map.of());
    LintReport report = (raises
            ? lint.lintRun().finish(settings)
            : lint.lintRun().finishPartialRun())
        .withErrorsAndWarningsOf(RegisteredRule::concernsReplication);
    if (onlyPrints) {
      report = report.withoutFailure();
    }
    if (report.totalFindings() > 0) {
      String subject =
          project.kafkaYamlDisplayPath() + (report.isFailure() ? ": nothing was written" : "");
      new LintOutput(project.module(), LintOptions.FOR_GENERATE, lint.files())
          .printFindingsOrFail(report, report, subject, true);
    }
  }
}
