package io.github.kafkak3s.node.tasks;

import io.github.kafkak3s.program.admin.Log;
import java.io.IOException;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Logs the failures of one task, and decides whether it keeps failing. One thread records the runs,
 * and any thread may read the result.
 */
final class TaskHealth {
  /** Shorter failures are normal, as during the election of a controller. */
  static final long LASTING_NANOS = TimeUnit.MINUTES.toNanos(2);

  private final String name;
  private final Log log;
  private volatile OptionalLong failingSinceNanos = OptionalLong.empty();
  private volatile boolean keepsFailing;
  private OptionalLong loggedNanos = OptionalLong.empty();

  TaskHealth(String name, Log log) {
    this.name = name;
    this.log = log;
  }

  String name() {
    return name;
  }

  /** Allocates no memory unless the task recovers, so the heap watchdog works on a full heap. */
  void recordSuccess() {
    failingSinceNanos = OptionalLong.empty();
    if (keepsFailing) {
      keepsFailing = false;
      log.printLine("The agent's task " + name + " works again.");
    }
  }

  void recordFailure(Throwable error, long nowNanos) {
    long sinceNanos = failingSinceNanos.orElse(nowNanos);
    failingSinceNanos = OptionalLong.of(sinceNanos);
    keepsFailing = nowNanos - sinceNanos >= LASTING_NANOS;
    if (loggedNanos.isEmpty() || nowNanos - loggedNanos.getAsLong() >= LASTING_NANOS) {
      loggedNanos = OptionalLong.of(nowNanos);
      String outcome = keepsFailing ? " keeps failing: " : " has failed, and is retried: ";
      log.printLine("The agent's task " + name + outcome + describe(error));
    }
  }

  /** Returns one line, because {@code status} could take a stack trace for the cause of a crash. */
  private static String describe(Throwable error) {
    String text = error.getClass().getSimpleName() + ": " + Log.messageWithCauses(error);
    StackTraceElement[] frames = error.getStackTrace();
    if (error instanceof IOException || frames.length == 0) {
      return text;
    }
    return text + " (at " + frames[0] + ")";
  }

  /**
   * Returns the seconds for which every run has failed, or empty unless that is a lasting state.
   */
  OptionalLong failingSeconds(long nowNanos) {
    OptionalLong since = failingSinceNanos;
    if (!keepsFailing || since.isEmpty()) {
      return OptionalLong.empty();
    }
    return OptionalLong.of(TimeUnit.NANOSECONDS.toSeconds(nowNanos - since.getAsLong()));
  }
}
