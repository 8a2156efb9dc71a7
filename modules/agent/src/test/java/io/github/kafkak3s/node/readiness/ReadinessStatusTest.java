package io.github.kafkak3s.node.readiness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ReadinessStatusTest {
  private final ReadinessStatus status = new ReadinessStatus();

  @Test
  void reportsEveryReasonAtOnceUntilNodeIsReady() {
    assertEquals("", failAt(0, ""));
    assertEquals("copies", failAt(1, "copies"));
    assertEquals("in sync", passAt(2));
  }

  @Test
  void readyNodeReportsOnlyProblemThatLastsFiveSeconds() {
    passAt(0);
    assertEquals("in sync", failAt(10, "behind"));
    assertEquals("in sync", failAt(14, "behind"));
    assertEquals("fenced", failAt(15, "fenced"));
    assertEquals("in sync", passAt(16));
  }

  @Test
  void shortProblemsDoNotAddUp() {
    passAt(0);
    failAt(10, "behind");
    passAt(11);
    assertEquals("in sync", failAt(20, "behind"));
  }

  @Test
  void checksLessOftenWhenHealthyAndInLargeClusters() {
    assertEquals(1_000, status.pauseMillis(0));
    passAt(0);
    assertEquals(5_000, status.pauseMillis(6_000));
    assertEquals(15_000, status.pauseMillis(18_000));
    assertEquals(30_000, status.pauseMillis(1_000_000));
    failAt(1, "behind");
    assertEquals(3_000, status.pauseMillis(18_000));
  }

  private String passAt(int second) {
    return status.update(Optional.empty(), TimeUnit.SECONDS.toNanos(second));
  }

  private String failAt(int second, String reason) {
    return status.update(Optional.of(reason), TimeUnit.SECONDS.toNanos(second));
  }
}
