package io.github.kafkak3s.tasks.generate;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.transition.BundleChanges;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.manifests.bundle.FileState;
import io.github.kafkak3s.manifests.bundle.OutputComparison;
import io.github.kafkak3s.manifests.bundle.WriteResult;
import io.github.kafkak3s.operations.git.GitCheckout;
import io.github.kafkak3s.tasks.DiskSpaceNotices;
import io.github.kafkak3s.tasks.IgnoredFiles;
import io.github.kafkak3s.tasks.OutputDirectory;
import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.ShellQuoting;
import io.github.kafkak3s.tasks.TaskFailureException;
import io.github.kafkak3s.tasks.TaskLog;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Prints the files that {@code generate} has written, and its advice about rejected changes. */
record GenerateResultPrinter(Project project, Compilation compilation) {
  /**
   * The IDs of the rules that report the removal of Kafka nodes. The cluster's admission policy
   * rejects such a removal unless the user has accepted it.
   */
  private static final List<String> NODE_REMOVAL_RULES = List.of("KK9504", "KK9505");

  private static final String UNUSED_ACCEPT_WARNING =
      "kafka-k3s.accept=%1$s has no effect, because the manifests in %2$s already"
          + " contain this change or do not need it. If the API server rejected a commit"
          + " that removes Kafka nodes, restore the earlier manifests and accept the change"
          + " again: git restore --source=%3$s^ %2$s; %4$s -Dkafka-k3s.accept=%1$s";

  /** Prints a summary of the written files and related notices. */
  void printWriteSummary(OutputComparison comparison, WriteResult writeResult) {
    TaskLog log = project.log();
    log.info("Generated %s from %s: %s written, %s unchanged, %s removed"
        .formatted(
            project.outputDisplayPath(),
            project.kafkaYamlDisplayPath(),
            writeResult.writtenFiles().size(),
            writeResult.unchangedCount(),
            writeResult.removedFiles().size()));
    boolean hasNew = false;
    for (OutputComparison.ComparedFile item : comparison.driftedFiles()) {
      hasNew |= item.state() == FileState.MISSING;
      if (item.state() == FileState.GONE) {
        log.warn(
            "%s %s. Delete it only if no running cluster is deployed from it, because Argo CD and Flux would prune that cluster. If another kafka.yaml generates it, give each kafka.yaml its own outputDirectory"
                .formatted(
                    project.paths().displayPath(item.path()), item.state().description()));
      }
    }
    compilation.environmentConflicts().forEach((directories, line) -> {
      // Warn about overlapping bundles only when one of them was just written, because they may be
      // deployed to separate Kubernetes clusters.
      if (directories.stream().anyMatch(directory -> hasWrittenFilesIn(directory, writeResult))) {
        log.warn(line);
      }
    });
    if (hasNew && GitCheckout.isWorkingTree(project.outputDirectory())) {
      log.info("Some of the files are new. Add them to Git before you commit: git add "
          + ShellQuoting.quoteIfNeeded(project.outputDisplayPath()));
      new IgnoredFiles(project).warn(compilation);
    }
    new DiskSpaceNotices(project).print(compilation);
    new UpgradeNotices(project).print(compilation);
  }

  /** Returns a bundle's directory as printed on the console. */
  private String displayDirectory(String directory) {
    return project.outputDisplayPath() + "/" + directory;
  }

  private boolean hasWrittenFilesIn(String directory, WriteResult writeResult) {
    return writeResult.writtenFiles().stream()
        .anyMatch(name -> name.startsWith(project.relativeOutputPath() + "/" + directory + "/"));
  }

  /**
   * Prints the plan. Omits the plan of a rejected change if the manifests were never committed,
   * because there probably is no cluster.
   */
  void printPlan(PlanStep plan, Findings transitions) {
    if (!rejectedDirectories(transitions).isEmpty()
        && !GitCheckout.hasCommitted(project.outputDirectory())) {
      project
          .log()
          .info("If the cluster is running, read the plan in " + plan.markdownDisplayPath());
    } else {
      plan.print(compilation);
    }
  }

  /** Prints the findings of the transition rules, and fails if any is an error. */
  void failOnBreakingChanges(Findings transitions) throws TaskFailureException {
    try {
      new OutputDirectory(project).failOnErrors(transitions);
    } catch (TaskFailureException e) {
      String hint = undeployedClusterHint(transitions).map(text -> "\n" + text).orElse("");
      throw new TaskFailureException(e.getMessage() + hint, e);
    }
  }

  void warnIfAcceptIsUnused(Set<String> accepted, BundleChanges changes) {
    if (changes.acceptedRuleIds().isEmpty()) {
      unusedAcceptWarning(accepted).ifPresent(project.log()::warn);
    }
  }

  /** Returns the directories of the bundles whose change is rejected. */
  private List<String> rejectedDirectories(Findings transitions) {
    String output = project.relativeOutputPath() + "/";
    return transitions.sorted().stream()
        .filter(finding -> finding.severity() == Severity.ERROR)
        .map(finding -> finding.location().file())
        .filter(file -> file.startsWith(output))
        .map(file -> file.substring(output.length()).split("/")[0])
        .distinct()
        .toList();
  }

  /**
   * Returns a hint that explains how to get past a breaking-change error if the cluster was never
   * deployed, as is common in new projects. Manifests on a remote's default branch get no hint,
   * because Argo CD and Flux deploy them at once.
   */
  private Optional<String> undeployedClusterHint(Findings transitions) {
    String directories = rejectedDirectories(transitions).stream()
        .filter(name -> !GitCheckout.isOnDefaultBranch(project.outputDirectory().resolve(name)))
        .map(this::displayDirectory)
        .collect(Collectors.joining(" and "));
    return directories.isEmpty()
        ? Optional.empty()
        : Optional.of(("If %s was never applied to a cluster, delete it, or restore from Git the"
                + " version that was last applied. Then run the generate goal again")
            .formatted(directories));
  }

  /**
   * Returns a warning for a user who accepts a node removal although the current change removes no
   * nodes. This happens if the removal is already committed and the API server has rejected it. The
   * warning explains how to accept the removal again, starting from the previous commit. Returns
   * empty if the bundle has no admission policy.
   */
  private Optional<String> unusedAcceptWarning(Set<String> accepted) {
    String rules =
        NODE_REMOVAL_RULES.stream().filter(accepted::contains).collect(Collectors.joining(","));
    String output = ShellQuoting.quoteIfNeeded(project.outputDisplayPath());
    return rules.isEmpty()
        ? Optional.empty()
        : GitCheckout.findLastCommitChanging(project.outputDirectory(), "kafka-k3s/pods")
            .map(commit -> UNUSED_ACCEPT_WARNING.formatted(
                rules, output, commit, project.generateCommandLine()));
  }
}
