package io.github.kafkak3s.e2e;

import java.time.Duration;
import java.time.Instant;
import java.util.function.BooleanSupplier;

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
    Instant deadline = Instant.now().plus(TIMEOUT);
    while (true) {
      String reason = "";
      try {
        if (condition.getAsBoolean()) {
          return;
        }
      } catch (AssertionError e) {
        reason = ": " + e.getMessage();
      }
      if (Instant.now().isAfter(deadline)) {
        throw new AssertionError(
            "Waited " + TIMEOUT.toMinutes() + " minutes until " + state + reason);
      }
      try {
        Thread.sleep(INTERVAL.toMillis());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException(e);
      }
    }
  }
}
