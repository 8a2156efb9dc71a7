package io.github.kafkak3s;

import static io.github.kafkak3s.TextAssertions.assertContainsAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Test;

class PollingTest {
  @Test
  void returnsFirstMatchingResult() {
    int result = Polling.until(new AtomicInteger()::incrementAndGet, count -> count >= 3);
    assertEquals(3, result);
  }

  @Test
  void reportsLastResultOnTimeout() {
    Exception timeout = assertThrows(
        ConditionTimeoutException.class,
        () -> Polling.await("the pod runs")
            .atMost(Duration.ofSeconds(2))
            .until(() -> "Pending", "Running"::equals));
    assertContainsAll(timeout.getMessage(), "the pod runs", "Pending");
  }

  @Test
  void rethrowsExceptionOfCondition() {
    assertThrows(
        IOException.class,
        () -> Polling.until("the log has a line", () -> {
          throw new IOException();
        }));
  }
}
