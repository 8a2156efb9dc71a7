package io.github.kafkak3s.tasks.build;

import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.lint.report.FindingFormatter;
import io.github.kafkak3s.operations.git.ChangedFiles;
import io.github.kafkak3s.tasks.CompileStep;
import io.github.kafkak3s.tasks.Console;
import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.TaskFailureException;

/**
 * The bundles that a goal takes for deployed, and compares the compiled bundles with.
 *
 * @param name a Git revision, or the path of the output directory
 */
record DeployedBundles(String name, CommittedBundles bundles) {
  static DeployedBundles inOutputDirectory(CompileStep step) {
    return new DeployedBundles(step.project().outputDisplayPath(), step.committed());
  }

  static DeployedBundles inRevision(CompileStep step, String revision, ChangedFiles difference) {
    // "revision:path" is Git's notation for a path in another commit.
    String label = revision + ":" + step.project().outputDisplayPath();
    return new DeployedBundles(
        revision, step.committed().ofOtherCommit(label, difference.oldContents()));
  }

  /** Prints findings that point into these bundles, and fails if any is an error. */
  void failOnErrors(Project project, Findings findings) throws TaskFailureException {
    new Console(project.module(), new FindingFormatter("", bundles::readByDisplayName))
        .failOnErrors(project.relativeOutputPath(), findings);
  }
}
