package io.github.kafkak3s.tasks.generate;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.manifests.bundle.OutputComparison;
import io.github.kafkak3s.operations.git.BaseCommit;
import io.github.kafkak3s.tasks.CompileStep;
import io.github.kafkak3s.tasks.DiskSpaceNotices;
import io.github.kafkak3s.tasks.IgnoredFiles;
import io.github.kafkak3s.tasks.OutputDirectory;
import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.TaskFailureException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Verifies that the committed manifests are up to date, and that the running cluster can accept
 * them. Prints the plan against the deployed commit.
 *
 * @param base the deployed commit, or null to read it from the CI environment
 * @param isComparisonRequired whether to fail if the deployed commit cannot be read
 * @param variables the environment variables of the build
 */
public record CheckTask(String base, boolean isComparisonRequired, Map<String, String> variables) {
  public void run(Project project) throws TaskFailureException {
    CompileStep step = new CompileStep(project);
    PlanStep plan = new PlanStep(project);
    try {
      IncompleteCheckout checkout = IncompleteCheckout.of(project);
      checkout.requireSources();
      Optional<Compilation> compilation = plan.compile(step, "check");
      if (compilation.isPresent()) {
        checkout.requireOutputAndSubmodules(compilation.get(), step.committed());
        check(project, compilation.get(), plan);
        plan.writeFiles();
      }
    } catch (TaskFailureException e) {
      plan.writeFailure(e);
      throw e;
    }
  }

  private void check(Project project, Compilation compilation, PlanStep plan)
      throws TaskFailureException {
    BaseCommitReader reader =
        new BaseCommitReader(project, Optional.ofNullable(base), new BaseCommit(variables));
    OutputComparison comparison = new OutputDirectory(project).compareWith(compilation);
    Deployment deployment = reader.read(compilation);
    if (deployment instanceof Deployment.Unknown unknown) {
      plan.skip(unknown);
    }
    Optional<String> uncommitted = comparison.isUpToDate()
        ? new UncommittedOutput(project).check(compilation, reader.ci())
        : Optional.empty();
    if (!comparison.isUpToDate() || uncommitted.isPresent()) {
      // Reviewers still get the plan of kafka.yaml, but the outdated files are the error to fix
      // first.
      if (deployment instanceof DeployedBundles deployed) {
        plan.compareAndPrint(deployed, compilation, Set.of(), new Findings());
      }
      throw new TaskFailureException(
          uncommitted.orElseGet(() -> new DriftReport(project).print(compilation, comparison)));
    }
    plan.markVerified();
    project
        .log()
        .info(
            project.outputDisplayPath() + " is up to date with " + project.kafkaYamlDisplayPath());
    new DiskSpaceNotices(project).print(compilation);
    new UpgradeNotices(project).print(compilation);
    new IgnoredFiles(project).warn(compilation);
    if (deployment instanceof DeployedBundles deployed) {
      new TransitionGate(project, compilation, plan).check(reader.base().orElseThrow(), deployed);
    } else {
      reader.reportSkipped((Deployment.Unknown) deployment, isComparisonRequired);
    }
  }
}
