package io.github.kafkak3s.tasks;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.operations.kubectl.ClusterQueries;
import io.github.kafkak3s.operations.kubectl.Kubectl;
import io.github.kafkak3s.operations.kubectl.SavedKubectlOutput;
import io.github.kafkak3s.operations.status.RolloutWatcher;
import io.github.kafkak3s.operations.status.Status;
import io.github.kafkak3s.operations.status.collect.ClusterUnreachableException;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.problem.Problem;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Diagnoses the running cluster and prints its problems. Each parameter of the goal is null if it
 * is not set.
 *
 * @param status a directory of saved kubectl output to analyze instead of a live cluster
 * @param waitSeconds how long to wait for a rollout
 */
public record StatusTask(
    BuildModule module,
    File outputDirectory,
    File manifests,
    String environment,
    String context,
    File status,
    String waitSeconds,
    String failOn) {
  /** Returns whether a directory of saved kubectl output includes the committed manifests. */
  public static boolean hasSavedManifests(File savedOutput) {
    return new File(savedOutput, SavedKubectlOutput.COMMITTED_DIRECTORY).isDirectory();
  }

  public void run() throws TaskFailureException {
    Optional<Severity> lowest = GoalParameters.parseFailOn(failOn).orElse(Optional.empty());
    Optional<Duration> timeout = waitSeconds == null
        ? Optional.empty()
        : Optional.of(GoalParameters.parseSeconds("wait", waitSeconds));
    if (status != null && !status.isDirectory()) {
      throw new TaskFailureException(
          "kafka-k3s.status: " + module.paths().displayPath(status.toPath())
              + " is not a directory. Set the parameter to a directory with saved kubectl"
              + " output (docs/status.md)");
    }
    for (CommittedManifests committed : findCommittedManifests(lowest)) {
      reportClusterStatus(committed, timeout, lowest);
    }
  }

  private void reportClusterStatus(
      CommittedManifests committed, Optional<Duration> timeout, Optional<Severity> threshold)
      throws TaskFailureException {
    Kubectl kubectl = new Kubectl("kubectl", context == null ? "" : context, committed.namespace());
    Status found;
    boolean isTimeout;
    try {
      isTimeout = timeout.isPresent()
          && status == null
          && !new RolloutWatcher(committed, kubectl, module.log()::info)
              .awaitCompletion(timeout.get());
      ClusterQueries queries = status == null
          ? kubectl.withSharedTimeout(Kubectl.TIMEOUT)
          : new SavedKubectlOutput(status.toPath());
      found = Status.queryAndDiagnose(committed, queries, module.log()::info);
    } catch (ClusterUnreachableException e) {
      module.log().error(e.getMessage());
      if (!e.help().isEmpty()) {
        module.log().error("  help: " + e.help());
      }
      failIfSevereEnough(threshold, Severity.ERROR, e.getMessage());
      return;
    }
    for (Problem problem : found.problems()) {
      List<String> lines = new ArrayList<>(problem.formatLines());
      if (!problem.rule().isEmpty()) {
        lines.add("  for details, run: " + module.explainRuleCommand(problem.rule()));
      }
      for (String command :
          module.explainPageCommands(problem.help(), explainOptions(problem, committed))) {
        lines.add("  for details, run: " + command);
      }
      lines.forEach(line -> Console.logAtSeverity(module.log(), problem.severity(), line));
    }
    if (isTimeout) {
      String cause =
          found.problems().isEmpty() ? "" : ". " + found.problems().get(0).cause();
      String message =
          "The rollout did not complete within " + timeout.orElseThrow().toSeconds() + " s" + cause;
      module.log().error(message);
      failIfSevereEnough(threshold, Severity.ERROR, message);
    }
    if (found.problems().isEmpty()) {
      module.log().info(found.summary());
    }

    for (Problem problem : found.problems()) {
      failIfSevereEnough(threshold, problem.severity(), problem.cause());
    }
  }

  /** Returns the {@code explain} options that select this cluster and the first affected pod. */
  private Map<String, String> explainOptions(Problem problem, CommittedManifests committed) {
    Map<String, String> options = new LinkedHashMap<>();
    if (environment != null) {
      options.put("kafka-k3s.environment", environment);
    }
    if (!problem.pods().isEmpty() && committed.isKafkaPod(problem.pods().get(0))) {
      options.put("pod", problem.pods().get(0));
    }
    return options;
  }

  private static void failIfSevereEnough(
      Optional<Severity> threshold, Severity severity, String message) throws TaskFailureException {
    if (threshold.isPresent() && severity.compareTo(threshold.get()) <= 0) {
      throw new TaskFailureException(message);
    }
  }

  /**
   * Returns a list that contains the one bundle to compare the cluster with, or an empty list if
   * this module has no manifests.
   */
  private List<CommittedManifests> findCommittedManifests(Optional<Severity> threshold)
      throws TaskFailureException {
    Path saved =
        status == null ? null : status.toPath().resolve(SavedKubectlOutput.COMMITTED_DIRECTORY);
    ProjectPaths paths = module.paths();
    Path directory = manifests != null
        ? module.resolveManifestsPath(manifests)
        : saved != null && Files.isDirectory(saved)
            ? saved.toAbsolutePath().normalize()
            : paths.resolve(outputDirectory, CompileStep.DEFAULT_OUTPUT_DIRECTORY);
    Findings findings = new Findings();
    List<CommittedManifests> all = Files.exists(directory)
        ? CommittedManifests.find(directory, paths.relativeToProject(directory), findings)
        : List.of();
    findings.sorted().forEach(finding -> module.log().debug(finding.toString()));
    List<CommittedManifests> found = all.stream()
        .filter(each -> environment == null || each.environment().equals(environment))
        .toList();
    if (found.size() == 1) {
      return found;
    }
    boolean isOnlyModule = module.isOnlyModule();
    if (found.size() > 1 || isOnlyModule && !all.isEmpty()) {
      String problem =
          environment == null ? "There are several clusters" : "There is no cluster " + environment;
      throw new TaskFailureException(problem + " in \"" + paths.displayPath(directory)
          + "\". Set kafka-k3s.environment to one of these: "
          + all.stream().map(CommittedManifests::environment).collect(Collectors.joining(", ")));
    }
    String none = "No Kafka manifests were found in " + paths.displayPath(directory);
    module.log().info(none);
    if (isOnlyModule) {
      failIfSevereEnough(threshold, Severity.ERROR, none);
    }
    return List.of();
  }
}
