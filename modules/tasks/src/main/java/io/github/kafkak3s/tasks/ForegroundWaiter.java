package io.github.kafkak3s.tasks;

import java.io.IOException;
import java.util.function.BooleanSupplier;

/** Keeps a goal running in the foreground until the user stops it. */
final class ForegroundWaiter {
  private ForegroundWaiter() {}

  /**
   * Prints instructions for stopping the goal, then waits until the user stops it or the task ends.
   *
   * @return true if the user stopped the goal, false if the task ended by itself
   */
  static boolean awaitUserStop(BuildModule module, BooleanSupplier isRunning)
      throws TaskExecutionException, InterruptedException {
    boolean isWatched = module.isInteractive() && System.console() != null;
    module
        .log()
        .info(
            isWatched ? "Press Enter or Ctrl-C to stop" : "Running until this process is stopped");
    while (!(isWatched && isEnterPressed())) {
      if (!isRunning.getAsBoolean()) {
        return false;
      }
      Thread.sleep(100);
    }
    return true;
  }

  /** Returns whether Enter was pressed, and consumes the line. */
  private static boolean isEnterPressed() throws TaskExecutionException {
    try {
      return System.in.available() > 0 && System.in.readNBytes(System.in.available()).length > 0;
    } catch (IOException e) {
      throw new TaskExecutionException("Cannot read from the terminal: " + e, e);
    }
  }
}
