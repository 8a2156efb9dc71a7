package io.github.kafkak3s.tasks.generate;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.plan.Change;
import io.github.kafkak3s.compiler.plan.ConsolePlan;
import io.github.kafkak3s.compiler.plan.JsonPlan;
import io.github.kafkak3s.compiler.plan.MarkdownPlan;
import io.github.kafkak3s.compiler.plan.Plan;
import io.github.kafkak3s.compiler.plan.PlanReport;
import io.github.kafkak3s.compiler.plan.Planner;
import io.github.kafkak3s.compiler.transition.BootstrapCheck;
import io.github.kafkak3s.compiler.transition.BundleChanges;
import io.github.kafkak3s.compiler.transition.Transitions;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.lint.proof.LostGuarantees;
import io.github.kafkak3s.tasks.CompileStep;
import io.github.kafkak3s.tasks.Console;
import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.TaskExecutionException;
import io.github.kafkak3s.tasks.TaskFailureException;
import io.github.kafkak3s.tasks.TextFiles;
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

  private final Project project;
  private PlanReport report;
  private boolean isVerified;

  PlanStep(Project project) {
    this.project = project;
    this.report = PlanReport.notCompared(project.kafkaYamlDisplayPath());
  }

  /**
   * Compiles kafka.yaml, prints the findings, and keeps errors for the plan files.
   *
   * @param verb the goal's action, used in the message "nothing to ..."
   * @return the selected bundles, or empty if the project has no kafka.yaml and does not need one
   */
  Optional<Compilation> compile(CompileStep step, String verb) throws TaskFailureException {
    Findings findings = new Findings();
    Optional<Compilation> compilation = step.compile(verb, findings);
    if (findings.hasErrors()) {
      report = report.withFindings(withQualifiedCommands(findings));
    }
    new Console(project.module()).failOnErrors(project.fileName(), findings);
    return compilation;
  }

  /** Records that the files in the output directory equal the compiled files. */
  void markVerified() {
    isVerified = true;
  }

  /** Keeps the reason why there is no plan for the plan files. */
  void skip(Deployment.Unknown unknown) {
    report = report.withWarnings(List.of(unknown.message()));
  }

  BundleChanges compareAndPrint(
      DeployedBundles deployed, Compilation compilation, Set<String> accepted, Findings findings) {
    BundleChanges changes = compare(deployed, compilation, accepted, findings);
    print(compilation);
    return changes;
  }

  /**
   * Compares the compiled bundles with the deployed bundles, and replaces the plan.
   *
   * @param accepted the ids of the breaking changes that the user accepts
   * @param findings receives the findings of the transition rules, which the caller prints
   */
  BundleChanges compare(
      DeployedBundles deployed, Compilation compilation, Set<String> accepted, Findings findings) {
    Planner planner = new Planner(compilation.files(), LostGuarantees::between);
    BundleChanges changes = Transitions.compareBundles(
        deployed.bundles(), compilation.bundles(), accepted, findings, planner);
    for (String directory : changes.newClusterDirectories()) {
      BootstrapCheck.checkNewCluster(
          compilation.files().get(directory).spec(),
          project.relativeOutputPath() + "/" + directory,
          accepted,
          findings);
    }
    deployed.removedClusters().forEach(planner::clusterRemoved);
    ManualSteps steps = new ManualSteps(project, compilation, changes);
    Set<String> directories = new LinkedHashSet<>(compilation.files().keySet());
    if (project.compilesAllEnvironments()) {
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
            withQualifiedCommands(findings),
            Optional.empty())
        .withWarnings(deployed.warnings());
    return changes;
  }

  void print(Compilation compilation) {
    report.warnings().forEach(project.log()::warn);
    for (ConsolePlan.Line line : ConsolePlan.format(report, markdownDisplayPath())) {
      Console.logAtSeverity(project.log(), line.severity(), line.text());
    }
    // The compiler's notes are about the cluster and its users, and are the same in every run.
    if (report.plans().stream().anyMatch(PlanStep::changesMoreThanTopics)) {
      compilation.notes().stream().flatMap(String::lines).forEach(project.log()::info);
    }
  }

  private List<Finding> withQualifiedCommands(Findings findings) {
    return findings.sorted().stream().map(project.module()::qualifyCommands).toList();
  }

  boolean hasChanges() {
    return report.hasChanges();
  }

  private static boolean changesMoreThanTopics(Plan plan) {
    return plan.changes().stream()
        .anyMatch(change -> change.subject() != Change.Subject.TOPIC
            && change.section() != Change.Section.GUARANTEES);
  }

  String markdownDisplayPath() {
    return project
        .paths()
        .displayPath(project.module().executionDirectory().resolve(MARKDOWN_FILE));
  }

  /** Writes the plan files of a goal that has failed. */
  void writeFailure(TaskFailureException failure) {
    report = report.withFailure(failure.getMessage());
    writeFiles();
  }

  /**
   * Writes the files. An I/O error is only a warning, so that goals work in a read-only checkout.
   */
  void writeFiles() {
    Path directory = project.module().executionDirectory();
    try {
      String verification = isVerified
          ? MarkdownPlan.formatVerification(report, project.module().pluginVersion())
          : "";
      TextFiles.write(
          directory.resolve(MARKDOWN_FILE), MarkdownPlan.format(report) + verification, "");
      TextFiles.write(directory.resolve(JSON_FILE), JsonPlan.format(report), "");
    } catch (TaskExecutionException e) {
      project.log().warn(e.getMessage());
    }
  }
}
