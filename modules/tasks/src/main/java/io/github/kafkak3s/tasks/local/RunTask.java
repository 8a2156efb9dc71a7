package io.github.kafkak3s.tasks.local;

import io.github.kafkak3s.brokers.local.SavedState;
import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.tasks.CompileStep;
import io.github.kafkak3s.tasks.ForegroundWaiter;
import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.TaskExecutionException;
import io.github.kafkak3s.tasks.TaskFailureException;
import java.io.IOException;
import java.util.Optional;

/** Runs local brokers in the foreground, and follows edits, until the user stops the brokers. */
public final class RunTask {

  static final String DIRECTORY = "run";
  static final String RESET_ADVICE =
      "To delete all local records and apply everything, restart this goal with -Dkafka-k3s.local.reset";
  private static final long RESTART_DELAY_MILLIS = 3_000;
  private static final long POLL_MILLIS = 300;
  private static final int POLLS_AFTER_BURST = 3;

  private final StartTask starter;
  private final Project project;
  private final SavedState saved = SavedState.persistent();
  private final SourceWatcher sources;
  private LocalCompilation compilation;
  private long pollsWithoutDenial;

  public RunTask(StartTask starter, Project project) {
    this.starter = starter;
    this.project = project;
    this.sources = new SourceWatcher(
        new SourceFiles(project.paths().base(), project.file()),
        LocalCompilation.locateTestFile(project, starter.testFile()));
  }

  /**
   * Runs the brokers until the user stops them.
   *
   * @param reset whether to start with empty disks
   */
  public void run(boolean reset) throws TaskExecutionException, TaskFailureException {
    CompileStep step = new CompileStep(project);
    Optional<Compilation> initial = step.compileAndPrintFindings("run");
    if (initial.isEmpty()) {
      return;
    }
    compilation = starter.prepare(step, initial.get());
    if (reset) {
      saved.discardDisks();
    }
    try {
      while (!runUntilStopped()) {
        // Wait before restarting the brokers, because mvn clean may still be deleting their files.
        Thread.sleep(RESTART_DELAY_MILLIS);
        project.log().info("Restarting the brokers");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    project.log().info("Stopped the brokers");
  }

  /**
   * Runs the brokers. Returns true if the user stopped them, or false if the user reset them or
   * {@code mvn clean} deleted their files.
   */
  private boolean runUntilStopped()
      throws TaskExecutionException, TaskFailureException, InterruptedException {
    try (StartedCluster started = starter.start(project, compilation, DIRECTORY, saved)) {
      LiveEdits edits = new LiveEdits(project, starter, compilation, started);
      project
          .log()
          .info("Watching " + project.kafkaYamlDisplayPath() + ", its team files and "
              + compilation.tests().name());
      if (ForegroundWaiter.hasTerminal(project.module())) {
        project.log().info("To delete all records and offsets, type r and press Enter");
      }
      Optional<String> input =
          ForegroundWaiter.awaitUserStop(project.module(), () -> poll(started, edits));
      compilation = edits.compilation();
      if (input.filter("r"::equalsIgnoreCase).isPresent()) {
        saved.discardDisks();
        return false;
      }
      return input.isPresent();
    }
  }

  /** Prints denials and applies edits. Returns whether the brokers are still running. */
  private boolean poll(StartedCluster started, LiveEdits edits) {
    try {
      Thread.sleep(POLL_MILLIS);
      // An application's denials come in bursts, so print them after the burst.
      pollsWithoutDenial = started.denials().collect() ? 0 : pollsWithoutDenial + 1;
      if (pollsWithoutDenial == POLLS_AFTER_BURST) {
        started.denials().print();
      }
    } catch (IOException e) {
      project.log().debug("Cannot read a broker's log, perhaps because of mvn clean: " + e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (started.cluster().isClosed()) {
      return false;
    }
    if (sources.poll()) {
      edits.apply();
    }
    return true;
  }
}
