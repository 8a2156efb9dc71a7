package io.github.kafkak3s.tasks;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.plan.Change;
import io.github.kafkak3s.compiler.plan.ConsolePlan;
import io.github.kafkak3s.compiler.plan.JsonPlan;
import io.github.kafkak3s.compiler.plan.MarkdownPlan;
import io.github.kafkak3s.compiler.plan.Plan;
import io.github.kafkak3s.compiler.plan.PlanReport;
import io.github.kafkak3s.compiler.plan.Planner;
import io.github.kafkak3s.compiler.transition.BundleChanges;
import io.github.kafkak3s.core.diagnostics.Findings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Computes and prints the plan of one goal, and writes it to files even if the goal fails. */
final class PlanStep {
  private static final String MARKDOWN_FILE = "plan.md";
  private static final String JSON_FILE = "plan.json";

  /** The work of a goal, once kafka.yaml has been compiled. */
  interface Goal {
    void run(Compilation compilation, PlanStep plan) throws TaskFailureException;
  }

  private final CompileStep step;
  private PlanReport report;

  private PlanStep(CompileStep step) {
    this.step = step;
    this.report = PlanReport.notCompared(step.kafkaYamlDisplayPath());
  }

  /**
   * Compiles kafka.yaml, runs a goal, and writes the plan files. Does nothing in a module that has
   * no kafka.yaml.
   *
   * @param verb the goal's action, used in the message "nothing to ..."
   */
  static void run(CompileStep step, String verb, Goal goal) throws TaskFailureException {
    PlanStep plan = new PlanStep(step);
    try {
      Optional<Compilation> compilation = step.compileAndPrintFindings(verb);
      if (compilation.isPresent()) {
        goal.run(compilation.get(), plan);
        plan.writeFiles(plan.report);
      }
    } catch (TaskFailureException e) {
      plan.writeFiles(plan.report.withFailure(e.getMessage()));
      throw e;
    }
  }

  /**
   * Compares the compiled bundles with the deployed bundles, and prints the plan.
   *
   * @param accepted the ids of the breaking changes that the user accepts
   * @param findings receives the findings of the transition rules, which the caller prints
   */
  BundleChanges compareAndPrint(
      DeployedBundles deployed, Compilation compilation, Set<String> accepted, Findings findings) {
    Planner planner = new Planner(compilation.files());
    BundleChanges changes =
        step.reportBreakingChanges(deployed.bundles(), compilation, accepted, findings, planner);
    ManualSteps steps = new ManualSteps(step, compilation, changes);
    Set<String> directories = new LinkedHashSet<>(compilation.files().keySet());
    if (step.compilesAllEnvironments()) {
      directories.addAll(planner.changesByDirectory().keySet());
    }
    List<Plan> plans = new ArrayList<>();
    for (String directory : directories) {
      List<Change> planned = planner.changesByDirectory().getOrDefault(directory, List.of());
      plans.add(new Plan(directory, planned, steps.of(directory, planned)));
    }
    report = new PlanReport(
        report.source(),
        Optional.of(deployed.name()),
        plans,
        findings.sorted().stream().map(step.module()::qualifyCommands).toList(),
        Optional.empty());
    for (ConsolePlan.Line line : ConsolePlan.format(report, markdownDisplayPath())) {
      Console.logAtSeverity(step.log(), line.severity(), line.text());
    }
    // The compiler's notes are about the cluster and its users, and are the same in every run.
    if (plans.stream().anyMatch(PlanStep::changesMoreThanTopics)) {
      compilation.notes().forEach(step.log()::info);
    }
    return changes;
  }

  boolean hasChanges() {
    return report.hasChanges();
  }

  private static boolean changesMoreThanTopics(Plan plan) {
    return plan.changes().stream().anyMatch(change -> change.subject() != Change.Subject.TOPIC);
  }

  private String markdownDisplayPath() {
    return step.paths().displayPath(step.module().executionDirectory().resolve(MARKDOWN_FILE));
  }

  /**
   * Writes the files. An I/O error is only a warning, so that goals work in a read-only checkout.
   */
  private void writeFiles(PlanReport result) {
    Path directory = step.module().executionDirectory();
    try {
      LintStep.writeTextFile(directory.resolve(MARKDOWN_FILE), MarkdownPlan.format(result), "");
      LintStep.writeTextFile(directory.resolve(JSON_FILE), JsonPlan.format(result), "");
    } catch (TaskExecutionException e) {
      step.log().warn(e.getMessage());
    }
  }
}
