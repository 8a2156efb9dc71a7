package io.github.kafkak3s.tasks;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.transition.CommittedBundles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.lint.report.FindingFormatter;
import io.github.kafkak3s.operations.git.BaseCommit;
import io.github.kafkak3s.operations.git.ChangedFiles;
import java.util.Optional;
import java.util.Set;

/**
 * Compares the manifests of a pull request with the deployed branch, using the transition rules of
 * {@code generate}. This catches reverts, merges and manual edits, which bypass {@code generate}.
 *
 * @param configuredBase the base commit set by the user; if empty, it is taken from the CI
 *     environment
 */
record BaseCommitComparison(
    CompileStep step, Optional<String> configuredBase, BaseCommit ciBaseCommit) {
  /**
   * Fails if the change would break a running cluster. If the comparison is not possible, fails
   * when the user set the base commit explicitly, and otherwise logs a warning in CI.
   */
  void failOnBreakingChanges(Compilation compilation) throws TaskFailureException {
    Optional<String> base = configuredBase.or(ciBaseCommit::find);
    if (base.isEmpty()) {
      if (ciBaseCommit.isCiBuild()) {
        String problem =
            "the CI environment does not identify that commit. Set -Dkafka-k3s.base to the"
                + " branch that is deployed, such as origin/main. In builds of that branch"
                + " itself, use HEAD~1";
        step.log().warn(comparisonSkippedMessage("the deployed commit", problem));
      }
      return;
    }
    String revision = base.get();
    ChangedFiles difference =
        ChangedFiles.of(step.outputDirectory(), revision, ciBaseCommit.historyAdvice());
    if (difference.problem().isPresent()) {
      String message = comparisonSkippedMessage(revision, difference.problem().get());
      if (configuredBase.isPresent()) {
        throw new TaskFailureException(message);
      }
      step.log().warn(message);
    } else if (!difference.oldContents().isEmpty()) {
      compareWithRevision(compilation, revision, difference);
    }
  }

  private String comparisonSkippedMessage(String commit, String problem) {
    return "%s is not compared with %s, so a change that stops Kafka would go unnoticed. The reason is that %s"
        .formatted(step.outputDisplayPath(), commit, problem);
  }

  private void compareWithRevision(
      Compilation compilation, String revision, ChangedFiles difference)
      throws TaskFailureException {
    Findings findings = new Findings();
    // Label the deployed files as "revision:path", which is Git's notation for a path in another
    // commit.
    CommittedBundles deployed = step.committed()
        .ofOtherCommit(revision + ":" + step.outputDisplayPath(), difference.oldContents());
    step.reportBreakingChanges(deployed, compilation, Set.of(), findings);
    try {
      new Console(step.module(), new FindingFormatter("", deployed::readByDisplayName))
          .failOnErrors(step.relativeOutputPath(), findings);
    } catch (TaskFailureException e) {
      throw new TaskFailureException(
          "%s\nThis change is unsafe for a cluster that runs the manifests of %s. To correct or accept the change, restore the deployed manifests and generate them again: git restore --source=%s %s && %s"
              .formatted(
                  e.getMessage(),
                  revision,
                  revision,
                  step.outputDisplayPath(),
                  step.generateCommandLine()),
          e);
    }
  }
}
