package io.github.kafkak3s.tasks;

import io.github.kafkak3s.compiler.CompileOptions;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.TransitionRules;
import io.github.kafkak3s.operations.git.BaseCommit;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Prints the plan of the uncommitted edits, without changing the output directory.
 *
 * @param base the commit to compare with, or null for the base of the CI build or else HEAD
 * @param accept the ids of the breaking changes that the user accepts, or null for none
 * @param variables the environment variables of the build
 */
public record PlanTask(String base, Set<String> accept, Map<String, String> variables) {
  public void run(CompileStep step) throws TaskFailureException {
    Set<String> accepted = accept == null ? Set.of() : accept;
    GoalParameters.checkAllowedValues("accept", accepted, TransitionRules.ids());
    CompileStep renewing = step.forNextCommit(CompileOptions.GENERATE);
    PlanStep.run(renewing, "plan", (compilation, plan) -> {
      Optional<DeployedBundles> found = findDeployedBundles(renewing);
      if (found.isEmpty()) {
        step.log().warn("There is no plan for " + step.kafkaYamlDisplayPath());
        return;
      }
      DeployedBundles deployed = found.get();
      Findings findings = new Findings();
      plan.compareAndPrint(deployed, compilation, accepted, findings);
      deployed.failOnErrors(renewing, findings);
      if (plan.hasChanges()) {
        step.log()
            .info("To write the manifests, run: " + step.generateCommandLine()
                + acceptOption(accepted));
      } else {
        step.log()
            .info("No changes for %s, compared with %s"
                .formatted(step.kafkaYamlDisplayPath(), deployed.name()));
      }
    });
  }

  /**
   * Returns empty if a CI build lacks its base. HEAD cannot replace it, because HEAD has the
   * change.
   */
  private Optional<DeployedBundles> findDeployedBundles(CompileStep step)
      throws TaskFailureException {
    BaseCommitReader reader =
        new BaseCommitReader(step, Optional.ofNullable(base), new BaseCommit(variables));
    if (base != null || reader.ciBaseCommit().isCiBuild()) {
      return reader.read();
    }
    return reader.tryToRead("HEAD").or(() -> Optional.of(DeployedBundles.inOutputDirectory(step)));
  }

  private static String acceptOption(Set<String> accepted) {
    return accepted.isEmpty()
        ? ""
        : " "
            + ShellQuoting.quoteIfNeeded(
                "-Dkafka-k3s.accept=" + String.join(",", new TreeSet<>(accepted)));
  }
}
