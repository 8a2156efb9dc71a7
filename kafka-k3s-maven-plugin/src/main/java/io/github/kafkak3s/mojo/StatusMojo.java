package io.github.kafkak3s.mojo;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.operations.kubectl.ClusterQueries;
import io.github.kafkak3s.operations.kubectl.Kubectl;
import io.github.kafkak3s.operations.kubectl.SavedKubectlOutput;
import io.github.kafkak3s.operations.status.ClusterUnreachableException;
import io.github.kafkak3s.operations.status.CommittedManifests;
import io.github.kafkak3s.operations.status.Problem;
import io.github.kafkak3s.operations.status.RolloutWatcher;
import io.github.kafkak3s.operations.status.Status;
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
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;

/**
 * Reports the health of the running cluster, including its pods, controller quorum, topics and
 * partition reassignments, and any drift from the committed manifests. If there are problems, the
 * root cause is listed first, with advice on how to fix it. The goal queries the cluster with
 * {@code kubectl}, makes no changes and never reads the contents of Secrets. It does not require a
 * Maven project.
 */
@Mojo(name = "status", requiresProject = false, threadSafe = true)
public final class StatusMojo extends AbstractGoalMojo {
  /**
   * The directory that contains the committed manifests, relative to the project directory.
   * Defaults to {@code deploy}.
   */
  @Parameter(property = "kafka-k3s.outputDirectory")
  private File outputDirectory;

  /**
   * A directory of manifests to compare the cluster with, instead of the generated manifests. Use
   * this parameter if your manifests are hand-written, for example.
   */
  @Parameter(property = "kafka-k3s.manifests")
  private File manifests;

  /** The name of the environment to check. Required if kafka.yaml defines several environments. */
  @Parameter(property = "kafka-k3s.environment")
  private String environment;

  /** The kubectl context to use. Defaults to the current context. */
  @Parameter(property = "kafka-k3s.context")
  private String context;

  /**
   * A directory of saved kubectl output to analyze instead of a live cluster. See docs/status.md
   * for how to save the output. If the directory has a subdirectory named {@code committed}, the
   * goal reads the committed manifests from there.
   */
  @Parameter(property = "kafka-k3s.status")
  private File status;

  /**
   * The maximum time, in seconds, to wait for a rollout to finish before reporting the status. The
   * goal waits until the pods, topics and users are up to date and partition reassignments are
   * complete. By default, it does not wait.
   */
  @Parameter(property = "kafka-k3s.wait")
  private String wait;

  /**
   * The lowest problem severity that fails the build: {@code error}, {@code warning}, {@code info}
   * or {@code never}. An unreachable cluster counts as an error. Defaults to {@code never}.
   */
  @Parameter(property = "kafka-k3s.failOn")
  private String failOn;

  /** Skips this goal. */
  @Parameter(property = "kafka-k3s.status.skip", defaultValue = "false")
  private boolean skipStatus;

  @Override
  public void execute() throws MojoFailureException {
    if (isSkipped("status", "status", skipStatus)) {
      return;
    }
    Optional<Severity> lowest = GoalParameters.parseFailOn(failOn).orElse(Optional.empty());
    Optional<Duration> timeout =
        wait == null ? Optional.empty() : Optional.of(GoalParameters.parseSeconds("wait", wait));
    if (status != null && !status.isDirectory()) {
      throw new MojoFailureException("kafka-k3s.status: "
          + module().paths().displayPath(status.toPath()) + " is not a directory of saved answers");
    }
    for (CommittedManifests committed : findCommittedManifests(lowest)) {
      reportClusterStatus(committed, timeout, lowest);
    }
  }

  private void reportClusterStatus(
      CommittedManifests committed, Optional<Duration> timeout, Optional<Severity> threshold)
      throws MojoFailureException {
    Kubectl kubectl = new Kubectl("kubectl", context == null ? "" : context, committed.namespace());
    Status found;
    boolean isTimeout;
    try {
      isTimeout = timeout.isPresent()
          && status == null
          && !new RolloutWatcher(committed, kubectl, getLog()::info).awaitCompletion(timeout.get());
      ClusterQueries queries = status == null
          ? kubectl.withSharedTimeout(Kubectl.TIMEOUT)
          : new SavedKubectlOutput(status.toPath());
      found = Status.queryAndDiagnose(committed, queries, getLog()::info);
    } catch (ClusterUnreachableException e) {
      getLog().error(e.getMessage());
      if (!e.help().isEmpty()) {
        getLog().error("  help: " + e.help());
      }
      failIfSevereEnough(threshold, Severity.ERROR, e.getMessage());
      return;
    }
    for (Problem problem : found.problems()) {
      List<String> lines = new ArrayList<>(problem.formatLines());
      if (!problem.rule().isEmpty()) {
        lines.add("  explained by: " + module().explainRuleCommand(problem.rule()));
      }
      for (String command :
          module().explainPageCommands(problem.help(), explainOptions(problem, committed))) {
        lines.add("  explained by: " + command);
      }
      lines.forEach(line -> Console.logAtSeverity(getLog(), problem.severity(), line));
    }
    if (isTimeout) {
      String cause =
          found.problems().isEmpty() ? "" : ": " + found.problems().get(0).cause();
      String message =
          "The rollout did not complete within " + timeout.orElseThrow().toSeconds() + " s" + cause;
      getLog().error(message);
      failIfSevereEnough(threshold, Severity.ERROR, message);
    }
    if (found.problems().isEmpty()) {
      getLog().info(found.summary());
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
      Optional<Severity> threshold, Severity severity, String message) throws MojoFailureException {
    if (threshold.isPresent() && severity.compareTo(threshold.get()) <= 0) {
      throw new MojoFailureException(message);
    }
  }

  /**
   * Returns a list that contains the one bundle to compare the cluster with, or an empty list if
   * this module has no manifests.
   */
  private List<CommittedManifests> findCommittedManifests(Optional<Severity> threshold)
      throws MojoFailureException {
    Path saved =
        status == null ? null : status.toPath().resolve(SavedKubectlOutput.COMMITTED_DIRECTORY);
    ProjectPaths paths = module().paths();
    Path directory = manifests != null
        ? module().resolveManifestsPath(manifests)
        : saved != null && Files.isDirectory(saved)
            ? saved.toAbsolutePath().normalize()
            : paths.resolve(outputDirectory, CompileStep.DEFAULT_OUTPUT_DIRECTORY);
    Findings findings = new Findings();
    List<CommittedManifests> all = Files.exists(directory)
        ? CommittedManifests.find(directory, paths.relativeToProject(directory), findings)
        : List.of();
    findings.sorted().forEach(finding -> getLog().debug(finding.toString()));
    List<CommittedManifests> found = all.stream()
        .filter(each -> environment == null || each.environment().equals(environment))
        .toList();
    if (found.size() == 1) {
      return found;
    }
    boolean isOnlyModule = module().session().getProjects().size() < 2;
    if (found.size() > 1 || isOnlyModule && !all.isEmpty()) {
      throw new MojoFailureException("kafka-k3s.environment: "
          + (environment == null ? "name one" : environment + " is not one")
          + " of the clusters in "
          + paths.displayPath(directory) + ": "
          + all.stream().map(CommittedManifests::environment).collect(Collectors.joining(", ")));
    }
    String none = "No manifests of Kafka in " + paths.displayPath(directory);
    getLog().info(none);
    if (isOnlyModule) {
      failIfSevereEnough(threshold, Severity.ERROR, none);
    }
    return List.of();
  }
}
