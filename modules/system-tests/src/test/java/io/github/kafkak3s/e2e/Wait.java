package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Polling;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.awaitility.core.ConditionTimeoutException;

/** Polls until a condition holds, so that end-to-end tests do not depend on timing. */
final class Wait {
  /** The timeout for each wait. It is long so that a busy machine does not fail a test. */
  static final Duration TIMEOUT = Duration.ofMinutes(Long.getLong("kafka-k3s.e2e.timeout", 15));

  /** The polling interval. Each poll starts kubectl, which takes CPU time from the brokers. */
  private static final Duration INTERVAL = Duration.ofSeconds(2);

  private Wait() {}

  /** Repeats a query until none of its assertions or commands fails, and returns its result. */
  static <T> T forResult(String state, Supplier<T> query) {
    List<T> results = new ArrayList<>();
    until(state, () -> results.add(query.get()));
    return results.get(0);
  }

  /** Lets time pass, for a test in which the duration is the input. */
  static void sleep(Duration duration) {
    try {
      Thread.sleep(duration.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /**
   * Waits until a condition holds. If an assertion or a command inside the condition fails, the
   * condition is polled again.
   */
  static void until(String state, BooleanSupplier condition) {
    until(state, TIMEOUT, condition);
  }

  /** Like {@link #until(String, BooleanSupplier)}, for a condition that is due within a time. */
  static void until(String state, Duration timeout, BooleanSupplier condition) {
    try {
      Polling.await(state)
          .atMost(timeout)
          .pollInterval(INTERVAL)
          .untilAsserted(() -> assertTrue(condition.getAsBoolean()));
    } catch (ConditionTimeoutException e) {
      // Scenarios print the cluster's state after an AssertionError.
      throw new AssertionError(e.getMessage(), e);
    }
  }
}
