package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Polling;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.awaitility.core.ConditionTimeoutException;

/** Polls until a condition holds, so that end-to-end tests do not depend on timing. */
final class Wait {
  /** The timeout for each wait. It is long so that a busy machine does not fail a test. */
  static final Duration TIMEOUT = Duration.ofMinutes(Long.getLong("kafka-k3s.e2e.timeout", 15));

  /** The polling interval. Each poll starts kubectl, which takes CPU time from the brokers. */
  private static final Duration INTERVAL = Duration.ofSeconds(2);

  private Wait() {}

  /**
   * Waits until a condition holds. If an assertion or a command inside the condition fails, the
   * condition is polled again.
   */
  static void until(String state, BooleanSupplier condition) {
    try {
      Polling.await(state)
          .atMost(TIMEOUT)
          .pollInterval(INTERVAL)
          .untilAsserted(() -> assertTrue(condition.getAsBoolean()));
    } catch (ConditionTimeoutException e) {
      // Scenarios print the cluster's state after an AssertionError.
      throw new AssertionError(e.getMessage(), e);
    }
  }
}
