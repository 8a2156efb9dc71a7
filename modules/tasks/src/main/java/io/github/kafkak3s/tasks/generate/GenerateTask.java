package io.github.kafkak3s.tasks.generate;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.CompileOptions;
import io.github.kafkak3s.compiler.transition.BundleChanges;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.TransitionRules;
import io.github.kafkak3s.manifests.bundle.GitAttributes;
import io.github.kafkak3s.manifests.bundle.OutputComparison;
import io.github.kafkak3s.manifests.bundle.WriteResult;
import io.github.kafkak3s.tasks.CompileStep;
import io.github.kafkak3s.tasks.GoalParameters;
import io.github.kafkak3s.tasks.OutputDirectory;
import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.TaskFailureException;
import io.github.kafkak3s.tasks.lint.LintGate;
import java.util.Optional;
import java.util.Set;

/**
 * Compiles kafka.yaml, plans and checks the change against the committed manifests, lints the
 * result and writes it.
 *
 * @param accept the ids of the breaking changes that the user accepts, or null for none
 * @param deleteRecords the held reductions of retention that the user confirms, or null for none
 * @param ignoresLintErrors whether to write the manifests after printing their lint errors
 */
public record GenerateTask(
    Set<String> accept, Set<String> deleteRecords, boolean skipLint, boolean ignoresLintErrors) {
  public void run(Project project) throws TaskFailureException {
    Set<String> accepted = accept == null ? Set.of() : accept;
    GoalParameters.checkAllowedValues("accept", accepted, TransitionRules.ids());
    ConfirmedDeletions deletions = ConfirmedDeletions.parse(deleteRecords);
    CompileStep step = new ParentCommits(project)
        .compileStep(CompileOptions.GENERATE.confirming(deletions.confirmations()));
    PlanStep plan = new PlanStep(project);
    try {
      IncompleteCheckout checkout = IncompleteCheckout.of(project);
      checkout.requireSources();
      Optional<Compilation> compilation = plan.compile(step, "generate");
      if (compilation.isPresent()) {
        checkout.requireOutputAndSubmodules(compilation.get(), step.committed());
        deletions.requireEffect(step, compilation.get());
        updateManifests(step, compilation.get(), accepted, plan);
        plan.writeFiles();
      }
    } catch (TaskFailureException e) {
      plan.writeFailure(e);
      throw e;
    }
  }

  void updateManifests(CompileStep step, Compilation compiled, Set<String> accepted, PlanStep plan)
      throws TaskFailureException {
    Findings findings = new Findings();
    BundleChanges changes =
        plan.compare(DeployedBundles.inOutputDirectory(step), compiled, accepted, findings);
    GenerateResultPrinter printer = new GenerateResultPrinter(step.project(), compiled);
    printer.printPlan(plan, findings);
    printer.failOnBreakingChanges(findings);
    printer.warnIfAcceptIsUnused(accepted, changes);
    Compilation result = step.recompileWithAcceptedChanges(changes.acceptedRuleIds(), compiled);
    if (!skipLint) {
      LintGate.failOnErrors(step.project(), result, ignoresLintErrors);
    }
    write(new OutputDirectory(step.project()), result, printer);
  }

  private static void write(
      OutputDirectory output, Compilation compilation, GenerateResultPrinter printer)
      throws TaskFailureException {
    OutputComparison comparison =
        GitAttributes.addIfOutputIsNew(output.store(), output.compareWith(compilation));
    Findings findings = new Findings();
    Optional<WriteResult> result = output.store().write(comparison, findings);
    output.failOnErrors(findings);
    new UncommittedOutput(output.project()).recordWrite(result.orElseThrow());
    printer.printWriteSummary(comparison, result.orElseThrow());
  }
}
