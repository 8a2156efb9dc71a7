package io.github.kafkak3s.tasks;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.PoolSpec;
import io.github.kafkak3s.compiler.transition.BundleChanges;
import io.github.kafkak3s.compiler.transition.ManualStep;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.manifests.bundle.FileState;
import io.github.kafkak3s.manifests.bundle.OutputComparison;
import io.github.kafkak3s.manifests.bundle.WriteResult;
import io.github.kafkak3s.operations.git.GitCheckout;
import java.io.File;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Prints the result of {@code generate}: the written files and the remaining manual steps.
 *
 * @param changes the changes relative to the committed manifests
 */
record GenerateResultPrinter(CompileStep step, Compilation compilation, BundleChanges changes) {
  /**
   * The IDs of the rules that report the removal of Kafka nodes. The cluster's admission policy
   * rejects such a removal unless the user has accepted it.
   */
  private static final List<String> NODE_REMOVAL_RULES = List.of("KK9504", "KK9505");

  /**
   * The hint logged for a new cluster without an admission policy. It is not logged if kafka.yaml
   * explicitly sets {@code validatingAdmissionPolicy} to false.
   */
  private static final String NO_ADMISSION_POLICY_HINT =
      "%s has no admission policy that protects it. Running kubectl delete -k or"
          + " deleting the namespace would destroy all records without confirmation. To"
          + " prevent that, set validatingAdmissionPolicy: true in %s (docs/protection.md)";

  private static final String BOOTSTRAP_WARNING =
      "%s: once the cluster is running, set bootstrap: false in %s. Otherwise, if all"
          + " controllers lose their disks, they form a new, empty cluster. The surviving"
          + " brokers then abandon their records (docs/running.md#disable-bootstrapping)";

  private static final String PRUNE_HINT =
      "%s: Argo CD and Flux delete the objects that this change removes. If you"
          + " deploy with kubectl apply, wait for the rollout, and then delete those"
          + " objects yourself: %s";
  private static final String UNUSED_ACCEPT_WARNING =
      "kafka-k3s.accept=%1$s has no effect, because the manifests in %2$s already"
          + " contain this change or do not need it. If the API server rejected a commit"
          + " that removes Kafka nodes, restore the earlier manifests and accept the change"
          + " again: git restore --source=%3$s^ %2$s && %4$s -Dkafka-k3s.accept=%1$s";

  /** Prints a summary of the written files, related notices, and the manual steps. */
  void printWriteSummary(OutputComparison comparison, WriteResult writeResult) {
    TaskLog log = step.log();
    log.info("Generated %s from %s: %s written, %s unchanged, %s removed"
        .formatted(
            step.outputDisplayPath(),
            step.kafkaYamlDisplayPath(),
            writeResult.writtenFiles().size(),
            writeResult.unchangedCount(),
            writeResult.removedFiles().size()));
    boolean hasNew = false;
    for (OutputComparison.ComparedFile item : comparison.driftedFiles()) {
      hasNew |= item.state() == FileState.MISSING;
      if (item.state() == FileState.GONE) {
        log.warn(
            "%s %s. Delete it only if no running cluster is deployed from it, because Argo CD and Flux would prune that cluster. If another kafka.yaml generates it, give each kafka.yaml its own outputDirectory"
                .formatted(step.paths().displayPath(item.path()), item.state().description()));
      }
    }
    compilation.notes().forEach(log::info);
    for (String directory : changes.newClusterDirectories()) {
      KafkaSpec spec = compilation.files().get(directory).spec();
      if (!spec.get(KafkaSpec.ADMISSION_POLICY).isExplicit()) {
        log.info(NO_ADMISSION_POLICY_HINT.formatted(
            displayDirectory(directory), step.kafkaYamlDisplayPath()));
      }
    }
    compilation.files().forEach((directory, file) -> {
      if (file.spec().value(KafkaSpec.BOOTSTRAP) && hasBrokerOnlyPool(file.spec())) {
        log.warn(
            BOOTSTRAP_WARNING.formatted(displayDirectory(directory), step.kafkaYamlDisplayPath()));
      }
    });
    compilation.environmentConflicts().forEach((directories, line) -> {
      // Warn about overlapping bundles only when one of them was just written, because they may be
      // deployed to separate Kubernetes clusters.
      if (directories.stream().anyMatch(directory -> hasWrittenFilesIn(directory, writeResult))) {
        log.warn(line);
      }
    });
    changes
        .deleteCommands()
        .forEach((directory, command) ->
            log.info(PRUNE_HINT.formatted(displayDirectory(directory), command)));
    printManualSteps(true);
    if (hasNew && GitCheckout.isWorkingTree(step.outputDirectory())) {
      log.info("Some of the files are new. Add them to Git before you commit: git add "
          + BuildModule.quoteIfNeeded(step.outputDisplayPath()));
    }
  }

  /** Returns a bundle's directory as printed on the console. */
  private String displayDirectory(String directory) {
    return step.outputDisplayPath() + "/" + directory;
  }

  private boolean hasWrittenFilesIn(String directory, WriteResult writeResult) {
    return writeResult.writtenFiles().stream()
        .anyMatch(name -> name.startsWith(step.relativeOutputPath() + "/" + directory + "/"));
  }

  /**
   * Returns a hint that explains how to get past a breaking-change error if the cluster was never
   * deployed, as is common in new projects. Returns an empty string if there is no such error.
   */
  String undeployedClusterHint(Findings transitions) {
    String output = step.relativeOutputPath() + "/";
    String directories = transitions.sorted().stream()
        .filter(finding -> finding.severity() == Severity.ERROR)
        .map(finding -> finding.location().file())
        .filter(file -> file.startsWith(output))
        .map(file -> displayDirectory(file.substring(output.length()).split("/")[0]))
        .distinct()
        .collect(Collectors.joining(" and "));
    return directories.isEmpty()
        ? ""
        : ("\nIf %s was never applied to a cluster, delete it, or restore from Git the"
                + " version that was last applied. Then run the generate goal again")
            .formatted(directories);
  }

  /**
   * Returns a warning for a user who accepts a node removal although the current change removes no
   * nodes. This happens if the removal is already committed and the API server has rejected it. The
   * warning explains how to accept the removal again, starting from the previous commit. Returns
   * empty if the bundle has no admission policy.
   */
  Optional<String> unusedAcceptWarning(Set<String> accepted) {
    String rules =
        NODE_REMOVAL_RULES.stream().filter(accepted::contains).collect(Collectors.joining(","));
    String output = BuildModule.quoteIfNeeded(step.outputDisplayPath());
    return rules.isEmpty()
        ? Optional.empty()
        : GitCheckout.findLastCommitChanging(step.outputDirectory(), "kafka-k3s/pods")
            .map(commit ->
                UNUSED_ACCEPT_WARNING.formatted(rules, output, commit, step.generateCommandLine()));
  }

  /**
   * Prints the manual steps that the change requires. If the change was rejected, omits the
   * error-level steps, because the findings already describe them.
   */
  void printManualSteps(boolean isWritten) {
    TaskLog log = step.log();
    changes.steps().forEach((directory, steps) -> {
      List<ManualStep> left = steps.stream()
          .filter(each -> each.rule().severity() != Severity.INFO)
          .filter(each -> isWritten || each.rule().severity() != Severity.ERROR)
          .toList();
      steps.stream()
          .filter(each -> isWritten && each.rule().severity() == Severity.INFO)
          .forEach(each -> log.info(displayDirectory(directory) + ": " + each.instruction()));
      if (!left.isEmpty()) {
        log.warn(manualStepsHeading(displayDirectory(directory), isWritten));
      }
      for (ManualStep each : left) {
        if (each.needsExistingSecrets()) {
          fetchSecretsCommand(directory).ifPresent(command -> {
            log.warn("- if the cluster is already running, first fetch its Secrets, because the new"
                + " Secrets must match them");
            log.warn("  " + command);
          });
        }
        log.warn("- " + each.instruction());
        String command = each.command();
        log.warn("  "
            + (command.isEmpty()
                ? "For instructions, run: "
                    + step.module().explainRuleCommand(each.rule().id())
                : command));
      }
    });
  }

  /**
   * Returns the command that fetches the Secrets of the running cluster, because new Secrets must
   * match them. Returns empty if a local copy of the Secrets already exists.
   */
  private Optional<String> fetchSecretsCommand(String directory) {
    File named = step.module().secretsDirectory();
    return compilation.bundles().stream()
        .filter(bundle -> bundle.directory().equals(directory))
        .flatMap(bundle -> LocalSecrets.of(step, compilation, bundle, named).stream())
        .filter(files -> files.directory(false).isEmpty())
        .map(LocalSecrets::createDirectoryAndGetFetchCommand)
        .findFirst();
  }

  /**
   * Returns the heading for the list of manual steps. If no manifests were written, the heading
   * tells the user not to perform the steps yet.
   */
  static String manualStepsHeading(String directory, boolean isWritten) {
    return isWritten
        ? "Manual steps for %s:".formatted(directory)
        : "Nothing was written. Perform these manual steps for %s only after this change has been accepted and applied:"
            .formatted(directory);
  }

  /**
   * Returns whether any node pool has brokers without the controller role. The records in such a
   * pool survive the loss of all controllers.
   */
  private static boolean hasBrokerOnlyPool(KafkaSpec spec) {
    return spec.value(KafkaSpec.NODE_POOLS).values().stream()
        .flatMap(pool -> pool.value().optionalValue(PoolSpec.ROLES).stream())
        .anyMatch(roles -> !Located.withoutLocations(roles).contains(Role.CONTROLLER));
  }
}
