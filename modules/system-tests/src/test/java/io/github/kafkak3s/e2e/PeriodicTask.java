package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Runs a task every second in its own thread, until the task fails or this object is closed. */
final class PeriodicTask implements AutoCloseable {
  private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
  private final Future<?> runs;

  PeriodicTask(Runnable task) {
    runs = executor.scheduleWithFixedDelay(task, 1, 1, TimeUnit.SECONDS);
  }

  /** Fails with the exception that has ended the task, if any. */
  void assertRunning() {
    if (runs.isDone()) {
      assertDoesNotThrow(() -> runs.get(), "A background task has failed");
    }
  }

  @Override
  public void close() {
    executor.shutdown();
  }
}
