package io.github.kafkak3s.tasks;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.CompileOptions;
import io.github.kafkak3s.compiler.transition.BundleChanges;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.TransitionRules;
import io.github.kafkak3s.lint.Baseline;
import io.github.kafkak3s.lint.LintReport;
import io.github.kafkak3s.lint.LintSettings;
import io.github.kafkak3s.lint.RegisteredRule;
import io.github.kafkak3s.manifests.bundle.OutputComparison;
import io.github.kafkak3s.manifests.bundle.WriteResult;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Compiles kafka.yaml, plans and checks the change against the committed manifests, lints the
 * result and writes it.
 *
 * @param accept the ids of the breaking changes that the user accepts, or null for none
 * @param deleteRecords the held reductions of retention that the user confirms, or null for none
 */
public record GenerateTask(Set<String> accept, Set<String> deleteRecords, boolean skipLint) {
  public void run(CompileStep step) throws TaskFailureException {
    Set<String> accepted = accept == null ? Set.of() : accept;
    GoalParameters.checkAllowedValues("accept", accepted, TransitionRules.ids());
    ConfirmedDeletions deletions = ConfirmedDeletions.parse(deleteRecords);
    CompileStep renewing =
        step.forNextCommit(CompileOptions.GENERATE.confirming(deletions.confirmations()));
    PlanStep.run(renewing, "generate", (compilation, plan) -> {
      deletions.requireEffect(renewing, compilation);
      writeManifests(renewing, compilation, accepted, plan);
    });
  }

  /**
   * Fails if the manifests have lint errors, such as pods that cannot start or possible data loss.
   */
  private void failOnLintErrors(CompileStep step, Compilation compilation)
      throws TaskFailureException {
    // Run only the lint rules that can report errors, unless kafka.yaml raises other rules to
    // errors. The check for unused suppressions can be skipped, because it reports only warnings.
    boolean raises = compilation.files().values().stream()
        .anyMatch(file -> LintContexts.toLintSettings(file.spec()).raisesAnyRuleToError());
    BundleLinter lint = new BundleLinter(
        LintOptions.FOR_GENERATE,
        raises ? RegisteredRule.all() : RegisteredRule.errorRules(),
        Baseline.empty(),
        false);
    LintSettings settings = lint.lintCompiledManifests(
        step.fileName(), step.relativeOutputPath(), compilation, Map.of());
    LintReport errors = (raises
            ? lint.lintRun().finish(settings)
            : lint.lintRun().finishPartialRun())
        .withErrorsOnly();
    if (errors.totalFindings() > 0) {
      new LintOutput(step.module(), LintOptions.FOR_GENERATE, lint.texts())
          .printFindingsOrFail(
              errors, errors, step.kafkaYamlDisplayPath() + ": nothing was written", true);
    }
  }

  void writeManifests(
      CompileStep step, Compilation initialCompilation, Set<String> accepted, PlanStep plan)
      throws TaskFailureException {
    Findings transitions = new Findings();
    BundleChanges changes = plan.compareAndPrint(
        DeployedBundles.inOutputDirectory(step), initialCompilation, accepted, transitions);
    GenerateResultPrinter output = new GenerateResultPrinter(step, initialCompilation);
    try {
      step.failOnErrors(transitions);
    } catch (TaskFailureException e) {
      throw new TaskFailureException(e.getMessage() + output.undeployedClusterHint(transitions), e);
    }
    if (changes.acceptedRuleIds().isEmpty()) {
      output.unusedAcceptWarning(accepted).ifPresent(step.log()::warn);
    }
    Compilation compilation =
        step.recompileWithAcceptedChanges(changes.acceptedRuleIds(), initialCompilation);
    if (!skipLint) {
      failOnLintErrors(step, compilation);
    }
    Findings findings = new Findings();
    Optional<OutputComparison> comparison = step.compareWithOutputDirectory(compilation, findings);
    Optional<WriteResult> done = comparison.flatMap(each -> step.store().write(each, findings));
    step.failOnErrors(findings);
    done.ifPresent(result -> output.printWriteSummary(comparison.orElseThrow(), result));
  }
}
