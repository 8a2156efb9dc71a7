package io.github.kafkak3s.tasks.local;

import io.github.kafkak3s.brokers.local.LocalException;
import io.github.kafkak3s.brokers.local.RejectedStateException;
import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.CompileOptions;
import io.github.kafkak3s.compiler.plan.Change;
import io.github.kafkak3s.compiler.plan.ConsolePlan;
import io.github.kafkak3s.compiler.plan.MarkdownPlan;
import io.github.kafkak3s.compiler.plan.Plan;
import io.github.kafkak3s.compiler.plan.PlanReport;
import io.github.kafkak3s.compiler.plan.Planner;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.transition.Transitions;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.tasks.CompileStep;
import io.github.kafkak3s.tasks.Console;
import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.TaskExecutionException;
import io.github.kafkak3s.tasks.TaskFailureException;
import io.github.kafkak3s.tasks.TextFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Compiles an edited kafka.yaml, prints its plan, and applies it to running local brokers. */
final class LiveEdits {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final String BASE_NAME = "the running brokers";

  private final Project project;
  private final StartedCluster started;
  private final Map<String, List<Object>> startupConfig;
  private final StartTask starter;
  private LocalCompilation applied;

  LiveEdits(Project project, StartTask starter, LocalCompilation compiled, StartedCluster started) {
    this.project = project;
    this.starter = starter;
    this.started = started;
    this.applied = compiled;
    this.startupConfig = startupConfigOf(compiled.cluster());
  }

  /** Returns the last valid compilation. */
  LocalCompilation compilation() {
    return applied;
  }

  /** Applies the files as they are now. Logs all errors, because the brokers keep running. */
  void apply() {
    // The file counts as configured, so that its deletion is an error.
    Project required = new Project(
        project.module(), project.file(), true, project.outputDirectory(), project.environment());
    CompileStep next = new CompileStep(required, runningBundle(), CompileOptions.NONE);
    try {
      LocalCompilation compiled = LocalCompilation.of(
          next,
          next.compileAndPrintFindings("run").orElseThrow(),
          starter.testFile(),
          starter.hasProductionAccess());
      printPlan(next, compiled.compilation());
      applied = compiled;
      if (!startupConfigOf(compiled.cluster()).equals(startupConfig)) {
        project
            .log()
            .warn("The brokers' own configuration has changed. To apply it, restart this goal");
      }
      started.apply(compiled, TIMEOUT);
      project.log().info("Topics and users match " + project.kafkaYamlDisplayPath());
    } catch (TaskFailureException e) {
      project.log().error(e.getMessage());
      project.log().warn("Nothing was applied. The brokers keep running");
    } catch (RejectedStateException e) {
      project.log().warn(e.getMessage());
      project.log().warn("Undo the edit if it caused this. " + RunTask.RESET_ADVICE);
    } catch (LocalException e) {
      project.log().error(e.getMessage());
      project.log().warn("To try again, save the file again or restart this goal");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Presents the running bundle as committed, so that the compiler requests lower retention limits.
   */
  private CommittedBundles runningBundle() {
    Bundle bundle = applied.compilation().bundles().get(0);
    return CommittedBundles.NONE.ofOtherCommit(
        BASE_NAME, Map.of(bundle.directory(), bundle.manifestFiles()), Map.of());
  }

  private Path runFile(String name) {
    return project.module().executionDirectory().resolve(RunTask.DIRECTORY).resolve(name);
  }

  private void printPlan(CompileStep next, Compilation compilation) {
    Planner planner = new Planner(compilation.files());
    // The transition rules protect deployed clusters, so generate and check report them.
    Transitions.compareBundles(
        next.committed(), compilation.bundles(), Set.of(), new Findings(), planner);
    List<Plan> plans = new ArrayList<>();
    planner
        .changesByDirectory()
        .forEach((directory, changes) -> plans.add(new Plan(
            directory,
            changes.stream()
                .filter(change -> change.section() != Change.Section.SECRETS)
                .toList(),
            List.of())));
    PlanReport report = new PlanReport(
        project.kafkaYamlDisplayPath(), Optional.of(BASE_NAME), plans, List.of(), Optional.empty());
    Path file = runFile("plan.md");
    ConsolePlan.format(report, project.paths().displayPath(file))
        .forEach(line -> Console.logAtSeverity(project.log(), line.severity(), line.text()));
    try {
      TextFiles.write(file, MarkdownPlan.format(report), "");
    } catch (TaskExecutionException e) {
      project.log().warn(e.getMessage());
    }
  }

  /** Returns the inputs that a local Kafka node reads only when it starts, by pod. */
  private static Map<String, List<Object>> startupConfigOf(RunnableCluster cluster) {
    Map<String, List<Object>> byPod = new HashMap<>();
    for (KafkaNode node : cluster.cluster().nodes()) {
      List<Object> inputs = new ArrayList<>(List.of(
          node.release().version(),
          node.formatCommand().clusterId(),
          node.environment().knownValue("KAFKA_OPTS")));
      node.effectiveConfig()
          .allProperties()
          .forEach(property ->
              inputs.add(Map.entry(property.name(), property.writtenText().raw())));
      node.files().stream()
          .filter(file -> file.path().contains("log4j"))
          .forEach(file -> inputs.add(file.text().text().raw()));
      byPod.put(node.podName(), inputs);
    }
    return byPod;
  }
}
