package io.github.kafkak3s.tasks;

import io.github.kafkak3s.compiler.Compilation;
import java.nio.file.Path;
import java.util.Optional;

/** Runs local brokers in the foreground until the user stops them. */
public record RunTask(StartTask starter) {
  private static final long RESTART_DELAY_MILLIS = 3_000;

  public void run(CompileStep step) throws TaskExecutionException, TaskFailureException {
    Optional<Compilation> compilation = step.compileAndPrintFindings("run");
    if (compilation.isEmpty()) {
      return;
    }
    try {
      while (!runUntilStopped(step, compilation.get())) {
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
   * Runs the brokers. Returns true if the user stopped them, or false if {@code mvn clean} deleted
   * their files.
   */
  private boolean runUntilStopped(CompileStep step, Compilation compilation)
      throws TaskExecutionException, TaskFailureException, InterruptedException {
    try (LocalBrokers brokers = starter.start(step, compilation, "run")) {
      Path client = step.module().executionDirectory().resolve("run/client.properties");
      step.log()
          .info(
              "Clients can connect with the configuration in " + step.paths().displayPath(client));
      Optional<String> users =
          brokers.cluster().userConfigDirectory().map(step.paths()::displayPath);
      users.ifPresent(each -> step.log()
          .info(
              "Client configuration for each user of kafka.yaml: " + each + "/<name>.properties"));
      return ForegroundWaiter.awaitUserStop(
          step.module(), () -> !brokers.cluster().isClosed());
    }
  }
}
