package io.github.kafkak3s.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Callable;
import java.util.function.Predicate;

/** Waits for conditions that a cluster reaches asynchronously. */
public final class Polling {
  /** The time limit for any single wait. It is long, because CI machines can be overloaded. */
  public static final Duration TIMEOUT = Duration.ofMinutes(2);

  private Polling() {}

  /** Repeats a query until its result matches the condition, and returns that result. */
  public static <T> T until(Callable<T> query, Predicate<T> condition) throws Exception {
    Instant deadline = Instant.now().plus(TIMEOUT);
    T result = query.call();
    while (!condition.test(result)) {
      assertTrue(Instant.now().isBefore(deadline), "timed out; the last result was " + result);
      Thread.sleep(100);
      result = query.call();
    }
    return result;
  }
}
