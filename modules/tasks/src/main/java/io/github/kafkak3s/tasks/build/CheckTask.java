package io.github.kafkak3s.tasks.build;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.manifests.bundle.OutputComparison;
import io.github.kafkak3s.operations.git.BaseCommit;
import io.github.kafkak3s.tasks.CompileStep;
import io.github.kafkak3s.tasks.DiskSpaceNotices;
import io.github.kafkak3s.tasks.OutputDirectory;
import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.ShellQuoting;
import io.github.kafkak3s.tasks.TaskFailureException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Verifies that the committed manifests are up to date, and that the running cluster can accept
 * them. Prints the plan against the deployed commit.
 *
 * @param base the deployed commit, or null to read it from the CI environment
 * @param variables the environment variables of the build
 */
public record CheckTask(String base, Map<String, String> variables) {
  public void run(Project project) throws TaskFailureException {
    CompileStep step = new CompileStep(project);
    PlanStep plan = new PlanStep(project);
    try {
      Optional<Compilation> compilation = step.compileAndPrintFindings("check");
      if (compilation.isPresent()) {
        check(step, compilation.get(), plan);
        plan.writeFiles();
      }
    } catch (TaskFailureException e) {
      plan.writeFailure(e);
      throw e;
    }
  }

  private void check(CompileStep step, Compilation compilation, PlanStep plan)
      throws TaskFailureException {
    Project project = step.project();
    BaseCommitReader reader =
        new BaseCommitReader(step, Optional.ofNullable(base), new BaseCommit(variables));
    OutputComparison comparison = new OutputDirectory(project).compareWith(compilation);
    if (!comparison.isUpToDate()) {
      // Reviewers still get the plan of kafka.yaml, but the outdated files are the error to fix
      // first.
      reader
          .revision()
          .flatMap(reader::tryToRead)
          .ifPresent(
              deployed -> plan.compareAndPrint(deployed, compilation, Set.of(), new Findings()));
      throw new TaskFailureException(new DriftReport(project).print(compilation, comparison));
    }
    project
        .log()
        .info(
            project.outputDisplayPath() + " is up to date with " + project.kafkaYamlDisplayPath());
    new DiskSpaceNotices(project).print(compilation);
    new UpgradeNotices(project).print(compilation);
    Optional<DeployedBundles> deployed = reader.read();
    if (deployed.isPresent()) {
      Findings findings = new Findings();
      plan.compareAndPrint(deployed.get(), compilation, Set.of(), findings);
      failOnBreakingChanges(project, deployed.get(), findings);
    }
  }

  /**
   * Rejects unsafe reverts, merges and manual edits, which bypass the checks of {@code generate}.
   */
  private static void failOnBreakingChanges(
      Project project, DeployedBundles deployed, Findings findings) throws TaskFailureException {
    try {
      deployed.failOnErrors(project, findings);
    } catch (TaskFailureException e) {
      throw new TaskFailureException(
          "%s\nThis change is unsafe for a cluster that runs the manifests of %s. To correct or accept the change, restore the deployed manifests and generate them again: git restore --source=%s %s; %s"
              .formatted(
                  e.getMessage(),
                  deployed.name(),
                  deployed.name(),
                  ShellQuoting.quoteIfNeeded(project.outputDisplayPath()),
                  project.generateCommandLine()),
          e);
    }
  }
}
