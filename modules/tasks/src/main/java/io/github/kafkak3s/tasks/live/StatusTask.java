package io.github.kafkak3s.tasks.live;

import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.spec.KafkaFileReader;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.kustomize.FileNames;
import io.github.kafkak3s.operations.kubectl.ClusterQueries;
import io.github.kafkak3s.operations.kubectl.Kubectl;
import io.github.kafkak3s.operations.kubectl.SavedKubectlOutput;
import io.github.kafkak3s.operations.status.RolloutWatcher;
import io.github.kafkak3s.operations.status.Status;
import io.github.kafkak3s.operations.status.collect.ClusterUnreachableException;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.report.JsonReport;
import io.github.kafkak3s.tasks.BuildModule;
import io.github.kafkak3s.tasks.Console;
import io.github.kafkak3s.tasks.GoalParameters;
import io.github.kafkak3s.tasks.KafkaYaml;
import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.ProjectPaths;
import io.github.kafkak3s.tasks.TaskExecutionException;
import io.github.kafkak3s.tasks.TaskFailureException;
import io.github.kafkak3s.tasks.lint.LintContexts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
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
 * @param file the kafka.yaml that has the cluster's guarantees
 * @param status a directory of saved kubectl output to analyze instead of a live cluster
 * @param waitSeconds how long to wait for a rollout
 * @param jsonReport the file to write the JSON report to
 * @param output whether to print the problems, or entries for kafka.yaml
 */
public record StatusTask(
    BuildModule module,
    File file,
    File outputDirectory,
    File manifests,
    String environment,
    String context,
    File status,
    String waitSeconds,
    String failOn,
    File jsonReport,
    Output output) {
  /** The subject that the goal prints. */
  public enum Output {
    PROBLEMS,
    /** The undeclared topics and users, as kafka.yaml entries. */
    TOPICS_AND_USERS,
    /** The directories of the pods, as kafka.yaml entries. */
    VOLUMES;

    /** Returns the output that the parameters {@code adopt} and {@code volumes} select. */
    public static Output of(boolean adopt, boolean volumes) throws TaskFailureException {
      if (adopt && volumes) {
        throw new TaskFailureException(
            "kafka-k3s.adopt and kafka-k3s.volumes cannot be combined. Run the goal once with each");
      }
      if (adopt) {
        return TOPICS_AND_USERS;
      }
      return volumes ? VOLUMES : PROBLEMS;
    }
  }

  /** Returns whether a directory of saved kubectl output includes the committed manifests. */
  public static boolean hasSavedManifests(File savedOutput) {
    return new File(savedOutput, SavedKubectlOutput.COMMITTED_DIRECTORY).isDirectory();
  }

  public void run() throws TaskExecutionException, TaskFailureException {
    Optional<Severity> lowest = GoalParameters.parseFailOn(failOn).orElse(Optional.empty());
    Optional<Duration> timeout = waitSeconds == null
        ? Optional.empty()
        : Optional.of(GoalParameters.parseSeconds("wait", waitSeconds));
    if (jsonReport != null && jsonReport.exists() && !jsonReport.isFile()) {
      throw new TaskFailureException(
          "kafka-k3s.jsonReport: " + module.paths().displayPath(jsonReport.toPath())
              + " is not a regular file. Set the parameter to a file, such as target/status.json");
    }
    if (status != null && !status.isDirectory()) {
      throw new TaskFailureException(
          "kafka-k3s.status: " + module.paths().displayPath(status.toPath())
              + " is not a directory. Set the parameter to a directory with saved kubectl"
              + " output (docs/status.md)");
    }
    Findings findings = new Findings();
    CommittedManifests committed = withGuarantees(findCommittedManifests(findings));
    reportClusterStatus(committed, findUnreadableManifests(committed, findings), timeout, lowest);
  }

  /** Adds the guarantees of kafka.yaml, which the manifests do not contain. */
  private CommittedManifests withGuarantees(CommittedManifests committed) {
    Path kafkaYaml = module.paths().resolve(file, KafkaYaml.DEFAULT_FILE_NAME);
    if (!committed.isGenerated() || !KafkaYaml.exists(kafkaYaml)) {
      return committed;
    }
    Optional<KafkaFile> cluster =
        KafkaFileReader.read(new SourceFiles(module.paths().base(), kafkaYaml), new Findings())
            .stream()
            .flatMap(List::stream)
            .filter(each -> each.directory().equals(committed.environment()))
            .findFirst();
    if (cluster.isEmpty()) {
      module
          .log()
          .warn("The topics are not compared with guarantees, because "
              + module.paths().displayPath(kafkaYaml)
              + " has an error or does not describe this cluster");
      return committed;
    }
    LintContext context =
        LintContext.NONE.withGuarantees(LintContexts.of(cluster.get()).guarantees());
    return new CommittedManifests(
        ManifestModel.of(committed.bundle().set(), context, new OptionCatalogues()));
  }

  /** The objects in such files are left out of the comparison, which would then find no drift. */
  private static List<Problem> findUnreadableManifests(
      CommittedManifests committed, Findings findings) {
    return findings.sorted().stream()
        .filter(finding -> finding.severity() == Severity.ERROR)
        .filter(finding -> FileNames.isBelow(
            committed.bundle().set().directory(), finding.location().file()))
        .map(finding -> Problem.warning(finding.location().file()
                + " has an error, so the cluster is not fully compared with it")
            .withEvidence(finding.message())
            .withHelp("correct the file, or restore it from Git"))
        .distinct()
        .toList();
  }

  private void reportClusterStatus(
      CommittedManifests committed,
      List<Problem> ofManifests,
      Optional<Duration> timeout,
      Optional<Severity> threshold)
      throws TaskExecutionException, TaskFailureException {
    Kubectl kubectl = new Kubectl("kubectl", context == null ? "" : context, committed.namespace());
    boolean printsEntries = output != Output.PROBLEMS;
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
      found = Status.queryAndDiagnose(
              committed, queries, printsEntries ? module.log()::debug : module.log()::info)
          .withProblems(ofManifests);
    } catch (ClusterUnreachableException e) {
      module.log().error(e.getMessage());
      if (!e.help().isEmpty()) {
        module.log().error("  help: " + e.help());
      }
      writeJsonReport(JsonReport.ofUnreachableCluster(
          committed, Problem.error(e.getMessage()).withHelp(e.help())));
      failIfSevereEnough(
          printsEntries ? Optional.of(Severity.ERROR) : threshold, Severity.ERROR, e.getMessage());
      return;
    }
    List<Problem> problems = new ArrayList<>(found.problems());
    Optional<Problem> late =
        isTimeout ? Optional.of(timeoutProblem(timeout.orElseThrow(), found)) : Optional.empty();
    late.ifPresent(problems::add);
    writeJsonReport(found.json().write(problems));
    if (output == Output.TOPICS_AND_USERS) {
      printAdoptionEntries(found);
      return;
    }
    if (output == Output.VOLUMES) {
      printVolumeEntries(found);
      return;
    }
    problems.forEach(problem -> printProblem(problem, committed));
    if (late.isPresent()) {
      failIfSevereEnough(threshold, Severity.ERROR, late.get().cause());
    } else if (found.isHealthy()) {
      module.log().info(found.summary());
    }
    for (Problem problem : found.problems()) {
      failIfSevereEnough(threshold, problem.severity(), problem.cause());
    }
  }

  private static Problem timeoutProblem(Duration timeout, Status found) {
    String cause = found.isHealthy() ? "" : ". " + found.problems().get(0).cause();
    return Problem.error(
        "The rollout did not complete within " + timeout.toSeconds() + " s" + cause);
  }

  private void printProblem(Problem problem, CommittedManifests committed) {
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

  private void printAdoptionEntries(Status found) throws TaskFailureException {
    String entries = found
        .adoption()
        .write()
        .orElseThrow(
            () -> new TaskFailureException(
                "Kafka has not listed its topics. To see why, run the status goal without kafka-k3s.adopt"));
    printEntries("Add these entries under \"spec\" in kafka.yaml:", entries);
  }

  private void printVolumeEntries(Status found) throws TaskFailureException {
    String entries = found
        .volumes()
        .write()
        .orElseThrow(() -> new TaskFailureException(
            "The directories of the pods are unknown. Every PVC must be bound to a directory of a"
                + " Kubernetes node, and you need permission to list PersistentVolumes. If K3s was"
                + " rebuilt, follow docs/rebuild-k3s.md"));
    printEntries("Add these fields to the node pools in kafka.yaml:", entries);
  }

  private void printEntries(String heading, String entries) {
    module.log().info(heading);
    // Bypass the log, whose prefixes would be pasted too.
    entries.lines().forEach(Console.stdout()::println);
  }

  /** Replaces the report atomically, because a monitoring script may be reading it. */
  private void writeJsonReport(String json) throws TaskExecutionException {
    if (jsonReport == null) {
      return;
    }
    Path file = jsonReport.toPath().toAbsolutePath();
    Path temporary = file.resolveSibling("." + file.getFileName() + ".tmp");
    try {
      Files.createDirectories(file.getParent());
      Files.writeString(temporary, json);
      Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new TaskExecutionException(
          "kafka-k3s.jsonReport: cannot write " + module.paths().displayPath(file), e);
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

  /** Returns the one bundle to compare the cluster with. */
  private CommittedManifests findCommittedManifests(Findings findings) throws TaskFailureException {
    Path saved =
        status == null ? null : status.toPath().resolve(SavedKubectlOutput.COMMITTED_DIRECTORY);
    ProjectPaths paths = module.paths();
    Path directory = manifests != null
        ? module.resolveManifestsPath(manifests)
        : saved != null && Files.isDirectory(saved)
            ? saved.toAbsolutePath().normalize()
            : paths.resolve(outputDirectory, Project.DEFAULT_OUTPUT_DIRECTORY);
    List<CommittedManifests> all = Files.exists(directory)
        ? CommittedManifests.find(directory, paths.relativeToProject(directory), findings)
        : List.of();
    findings.sorted().forEach(finding -> module.log().debug(finding.toString()));
    List<CommittedManifests> found = all.stream()
        .filter(each -> environment == null || each.environment().equals(environment))
        .toList();
    if (found.size() == 1) {
      return found.get(0);
    }
    findings.sorted().stream()
        .filter(finding -> finding.severity() == Severity.ERROR)
        .forEach(finding -> module.log().warn(finding.toString()));
    if (!all.isEmpty()) {
      String problem =
          environment == null ? "There are several clusters" : "There is no cluster " + environment;
      throw new TaskFailureException(problem + " in \"" + paths.displayPath(directory)
          + "\". Set kafka-k3s.environment to one of these: "
          + all.stream().map(CommittedManifests::environment).collect(Collectors.joining(", ")));
    }
    throw new TaskFailureException(
        "No Kafka manifests were found in \"" + paths.displayPath(directory)
            + "\". Run the generate goal, or name their directory with -Dkafka-k3s.outputDirectory");
  }
}
