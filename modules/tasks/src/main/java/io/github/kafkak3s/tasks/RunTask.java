package io.github.kafkak3s.tasks;

import io.github.kafkak3s.brokers.local.SavedState;
import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import java.io.IOException;
import java.util.Optional;

/** Runs local brokers in the foreground, and follows edits, until the user stops the brokers. */
public final class RunTask {

  static final String DIRECTORY = "run";
  private static final long RESTART_DELAY_MILLIS = 3_000;
  private static final long POLL_MILLIS = 300;
  private static final int POLLS_AFTER_BURST = 3;

  private final StartTask starter;
  private final CompileStep step;
  private final SavedState saved = SavedState.persistent();
  private final SourceWatcher sources;
  private LocalCompilation compilation;
  private long pollsWithoutDenial;

  public RunTask(StartTask starter, CompileStep step) {
    this.starter = starter;
    this.step = step;
    this.sources = new SourceWatcher(
        new SourceFiles(step.paths().base(), step.file()),
        LocalCompilation.locateTestFile(step, starter.testFile()));
  }

  /**
   * Runs the brokers until the user stops them.
   *
   * @param reset whether to start with empty disks
   */
  public void run(boolean reset) throws TaskExecutionException, TaskFailureException {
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
        step.log().info("Restarting the brokers");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    step.log().info("Stopped the brokers");
  }

  /**
   * Runs the brokers. Returns true if the user stopped them, or false if the user reset them or
   * {@code mvn clean} deleted their files.
   */
  private boolean runUntilStopped()
      throws TaskExecutionException, TaskFailureException, InterruptedException {
    try (StartedCluster started = starter.start(step, compilation, DIRECTORY, saved)) {
      LiveEdits edits = new LiveEdits(step, starter.testFile(), compilation, started);
      step.log()
          .info("Watching " + step.kafkaYamlDisplayPath() + ", its team files and "
              + compilation.tests().name());
      if (ForegroundWaiter.hasTerminal(step.module())) {
        step.log().info("To delete all records and offsets, type r and press Enter");
      }
      Optional<String> input =
          ForegroundWaiter.awaitUserStop(step.module(), () -> poll(started, edits));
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
      step.log().debug("Cannot read a broker's log, perhaps because of mvn clean: " + e);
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
