package io.github.kafkak3s.tasks.local;

import io.github.kafkak3s.brokers.local.Windows;
import io.github.kafkak3s.brokers.rehearse.RehearsalSettings;
import io.github.kafkak3s.brokers.rehearse.Step;
import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.tasks.BuildModule;
import io.github.kafkak3s.tasks.CompileStep;
import io.github.kafkak3s.tasks.GoalParameters;
import io.github.kafkak3s.tasks.KafkaJarsProvider;
import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.TaskExecutionException;
import io.github.kafkak3s.tasks.TaskFailureException;
import io.github.kafkak3s.tasks.lint.LintInput;
import io.github.kafkak3s.tasks.lint.LintMode;
import io.github.kafkak3s.tasks.lint.LintOptions;
import io.github.kafkak3s.tasks.lint.LintStep;
import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Lints the manifests, and then rehearses each cluster on local brokers.
 *
 * @param steps the comma-separated steps, or null for the default steps
 * @param heapSize the heap size of each Kafka process, or null for the default
 * @param reportDirectory the directory for reports and logs, or null for the default
 */
public record RehearseTask(
    LintInput input,
    KafkaJarsProvider jars,
    String steps,
    String heapSize,
    String timeoutSeconds,
    File reportDirectory) {
  private interface LintAction {
    void runOn(LintStep lint) throws TaskExecutionException, TaskFailureException;
  }

  public void run(BuildModule module) throws TaskExecutionException, TaskFailureException {
    RehearsalSettings settings = new RehearsalSettings(
        parseSteps(), GoalParameters.parseSeconds("rehearse.timeout", timeoutSeconds));
    Optional<String> heap = GoalParameters.parseHeapSize("rehearse.heap", heapSize);
    List<RunnableCluster> clusters = input.manifests() == null
        ? clustersFromKafkaYaml(module, buildLintOptions(module))
        : clustersFromManifests(module, buildLintOptions(module));
    Path directory = reportDirectory == null
        ? module.executionDirectory().resolve("rehearsal")
        : module.reportDirectory(reportDirectory, "rehearse.directory", input.manifests() != null);
    if (Windows.isCurrentSystem()) {
      module.log().warn(Windows.KAFKA_LIMITATION);
    }
    new RehearsalSequence(module, jars, heap, settings).rehearseAll(clusters, directory);
  }

  private LintOptions buildLintOptions(BuildModule module) throws TaskFailureException {
    return LintOptions.withoutReports(
        GoalParameters.parseNodes(input.nodes()),
        GoalParameters.parseFailOn(input.failOn()),
        input.findBaselineFile(module));
  }

  private List<RunnableCluster> clustersFromManifests(BuildModule module, LintOptions options)
      throws TaskExecutionException, TaskFailureException {
    Path directory = module.resolveManifestsPath(input.manifests());
    lintBeforeRehearsal(module, options, lint -> lint.lintManifests(directory));
    ClusterSearchResult found = ClusterSearchResult.findOrFail(module, directory, options.hosts());
    found.skippedDirectoriesMessage().ifPresent(module.log()::info);
    return found.clusters();
  }

  private List<RunnableCluster> clustersFromKafkaYaml(BuildModule module, LintOptions options)
      throws TaskExecutionException, TaskFailureException {
    Project project = input.createProject(module);
    Optional<Compilation> compilation =
        new CompileStep(project).compileAndPrintFindings("rehearse");
    if (compilation.isEmpty()) {
      return List.of();
    }
    lintBeforeRehearsal(
        module, options, lint -> lint.lintCompiledManifests(project, compilation.get()));
    return RunnableCluster.fromCompilation(project, compilation.get(), options.hosts());
  }

  private static void lintBeforeRehearsal(BuildModule module, LintOptions options, LintAction lint)
      throws TaskExecutionException, TaskFailureException {
    LintStep task = new LintStep(module, options, LintMode.GATE);
    try {
      lint.runOn(task);
    } catch (TaskFailureException e) {
      throw new TaskFailureException(
          e.getMessage() + "\nNothing was started. To rehearse it anyway, add"
              + " -Dkafka-k3s.failOn=never",
          e);
    }
  }

  private Set<Step> parseSteps() throws TaskFailureException {
    if (steps == null) {
      return RehearsalSettings.DEFAULT_STEPS;
    }
    List<String> known = Arrays.stream(Step.values()).map(Step::label).toList();
    List<String> wanted = Arrays.stream(steps.split(",")).map(String::strip).toList();
    // A value of only commas splits into an empty list, so validate the raw value in that case.
    GoalParameters.checkAllowedValues(
        "rehearse.drill", wanted.isEmpty() ? List.of(steps) : wanted, known);
    return Arrays.stream(Step.values())
        .filter(step -> wanted.contains(step.label()))
        .collect(Collectors.toSet());
  }
}
