package io.github.kafkak3s.tasks;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Keeps a goal running in the foreground until the user stops it. */
public final class ForegroundWaiter {
  private ForegroundWaiter() {}

  /**
   * Prints instructions for stopping the goal, then waits until the user stops it or the task ends.
   *
   * @return the line that the user entered, or empty if the task ended by itself
   */
  public static Optional<String> awaitUserStop(BuildModule module, BooleanSupplier isRunning)
      throws TaskExecutionException, InterruptedException {
    boolean isWatched = hasTerminal(module);
    module
        .log()
        .info(
            isWatched ? "Press Enter or Ctrl-C to stop" : "Running until this process is stopped");
    while (isRunning.getAsBoolean()) {
      String input = isWatched ? readAvailableInput() : "";
      if (!input.isEmpty()) {
        return Optional.of(input.strip());
      }
      Thread.sleep(100);
    }
    return Optional.empty();
  }

  public static boolean hasTerminal(BuildModule module) {
    return module.isInteractive() && System.console() != null;
  }

  /** Returns the entered lines without blocking. */
  private static String readAvailableInput() throws TaskExecutionException {
    try {
      return new String(System.in.readNBytes(System.in.available()), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new TaskExecutionException("Cannot read from the terminal: " + e, e);
    }
  }
}
