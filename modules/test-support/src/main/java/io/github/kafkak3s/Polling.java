package io.github.kafkak3s;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Awaitility with this project's defaults. An exception from a condition ends the wait. */
public final class Polling {
  /** The time limit for any single wait. It is long, because CI machines can be overloaded. */
  public static final Duration TIMEOUT = Duration.ofMinutes(5);

  private Polling() {}

  /** Returns a wait that the caller can customize, for example with another interval. */
  public static ConditionFactory await(String description) {
    return Awaitility.await(description)
        .atMost(TIMEOUT)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(100))
        .pollInSameThread()
        // Tests kill threads on purpose.
        .dontCatchUncaughtExceptions();
  }

  /** Polls until the condition holds. */
  public static void until(String description, Callable<Boolean> condition) {
    await(description).until(condition);
  }

  /**
   * Repeats a query until its result matches, and returns it. A timeout reports the last result.
   */
  public static <T> T until(Callable<T> query, Predicate<? super T> condition) {
    return await("a matching result").until(query, condition);
  }
}
