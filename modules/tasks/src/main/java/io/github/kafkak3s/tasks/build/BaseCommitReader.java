package io.github.kafkak3s.tasks.build;

import io.github.kafkak3s.operations.git.BaseCommit;
import io.github.kafkak3s.operations.git.ChangedFiles;
import io.github.kafkak3s.tasks.CompileStep;
import io.github.kafkak3s.tasks.TaskFailureException;
import java.util.Optional;

/**
 * Reads the bundles of the deployed commit from Git.
 *
 * @param configuredBase the base commit set by the user; if empty, it is taken from the CI
 *     environment
 */
record BaseCommitReader(
    CompileStep step, Optional<String> configuredBase, BaseCommit ciBaseCommit) {
  /**
   * Returns the bundles of the base commit. If that is not possible, fails when the user set the
   * base commit explicitly, and otherwise logs a warning in CI.
   */
  Optional<DeployedBundles> read() throws TaskFailureException {
    Optional<String> base = revision();
    if (base.isEmpty()) {
      if (ciBaseCommit.isCiBuild()) {
        String problem =
            "the CI environment does not identify that commit. Set -Dkafka-k3s.base to the"
                + " branch that is deployed, such as origin/main. In builds of that branch"
                + " itself, use HEAD~1";
        step.project().log().warn(comparisonSkippedMessage("the deployed commit", problem));
      }
      return Optional.empty();
    }
    ChangedFiles difference = differenceFrom(base.get());
    if (difference.problem().isEmpty()) {
      return Optional.of(DeployedBundles.inRevision(step, base.get(), difference));
    }
    String message = comparisonSkippedMessage(base.get(), difference.problem().get());
    if (configuredBase.isPresent()) {
      throw new TaskFailureException(message);
    }
    step.project().log().warn(message);
    return Optional.empty();
  }

  Optional<String> revision() {
    return configuredBase.or(ciBaseCommit::find);
  }

  /** Returns the bundles of a revision, or empty without a message if Git cannot provide them. */
  Optional<DeployedBundles> tryToRead(String revision) {
    return Optional.of(differenceFrom(revision))
        .filter(difference -> difference.problem().isEmpty())
        .map(difference -> DeployedBundles.inRevision(step, revision, difference));
  }

  private ChangedFiles differenceFrom(String revision) {
    return ChangedFiles.of(
        step.project().outputDirectory(), revision, ciBaseCommit.historyAdvice());
  }

  private String comparisonSkippedMessage(String commit, String problem) {
    return "%s is not compared with %s, so a change that stops Kafka would go unnoticed. The reason is that %s"
        .formatted(step.project().outputDisplayPath(), commit, problem);
  }
}
