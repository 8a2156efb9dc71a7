package io.github.kafkak3s.node.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.program.admin.Log;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class TaskRunnerTest {
  private final List<String> lines = new CopyOnWriteArrayList<>();
  private final Log log = new Log(lines::add);

  @Test
  void reportsTaskThatKeepsFailingUntilItWorksAgain() {
    AtomicLong nanos = new AtomicLong();
    AtomicBoolean isBroken = new AtomicBoolean(true);
    TaskRunner runner = new TaskRunner(log, nanos::get);
    runner.add("sample", 1, () -> {
      if (isBroken.get()) {
        throw new NoSuchMethodError("currentImage");
      }
      return Long.MAX_VALUE;
    });
    runner.start();
    Polling.until("the failure is logged", () -> !lines.isEmpty());
    assertEquals(Map.of(), runner.failingTasks());

    nanos.set(TaskHealth.LASTING_NANOS);
    Polling.until("the failure is logged again", () -> lines.size() == 2);
    assertEquals(Map.of("sample", 120L), runner.failingTasks());

    isBroken.set(false);
    Polling.until("the recovery is logged", () -> lines.size() == 3);
    assertEquals(Map.of(), runner.failingTasks());
    assertTrue(
        lines
            .get(1)
            .startsWith("The agent's task sample keeps failing: NoSuchMethodError: current"),
        lines::toString);
  }

  @Test
  void occasionalFailuresAreNotReportedAndDoNotFloodLog() {
    TaskHealth health = new TaskHealth("sample", log);
    for (int second = 0; second < 600; second++) {
      long now = TimeUnit.SECONDS.toNanos(second);
      health.recordFailure(new IOException("refused"), now);
      assertEquals(OptionalLong.empty(), health.failingSeconds(now));
      if (second % 100 == 0) {
        health.recordSuccess();
      }
    }
    assertEquals(5, lines.size());
  }

  @Test
  void reportsHookThatHasNotFiredOnceBrokerRuns() {
    AtomicBoolean isBrokerRunning = new AtomicBoolean();
    Hooks hooks = new Hooks(isBrokerRunning::get, log);
    hooks.expect("fired").run();
    hooks.expect("skipped");
    assertEquals(Set.of(), hooks.missed());

    isBrokerRunning.set(true);
    hooks.check();
    hooks.check();

    Map<String, Long> usage = new TreeMap<>();
    hooks.report(usage);
    assertEquals(Map.of("hook.fired", 1L, "hook.skipped", 0L), usage);
    assertEquals(1, lines.size());
    assertTrue(lines.get(0).contains("hook skipped"), lines::toString);
  }
}
