package io.github.kafkak3s.node.tasks;

import io.github.kafkak3s.program.admin.Log;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;

/**
 * Runs each {@link BackgroundTask} in its own daemon thread. No exception or error ends a task.
 * Failures are logged, and lasting failures are reported.
 */
public final class TaskRunner {
  private final Log log;
  private final LongSupplier nanoTime;
  private final List<Thread> threads = new ArrayList<>();
  private final List<TaskHealth> tasks = new CopyOnWriteArrayList<>();

  public TaskRunner() {
    this(new Log(System.out), System::nanoTime);
  }

  TaskRunner(Log log, LongSupplier nanoTime) {
    this.log = log;
    this.nanoTime = nanoTime;
  }

  /** Adds a task that pauses equally long before its first run and after a failed run. */
  public void add(String name, long pauseMillis, BackgroundTask task) {
    add(name, pauseMillis, pauseMillis, task);
  }

  /**
   * Adds a task, which begins with {@link #start}.
   *
   * @param name the name of the thread, and of the task in the log, in {@code status} and in alerts
   */
  public void add(String name, long firstPauseMillis, long retryPauseMillis, BackgroundTask task) {
    TaskHealth health = new TaskHealth(name, log);
    tasks.add(health);
    threads.add(newDaemon(name, () -> {
      try {
        Thread.sleep(firstPauseMillis);
        while (true) {
          Thread.sleep(runOnce(task, health, retryPauseMillis));
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }));
  }

  /** Starts all tasks. Call it once. */
  public void start() {
    threads.forEach(Thread::start);
  }

  private long runOnce(BackgroundTask task, TaskHealth health, long retryPauseMillis)
      throws InterruptedException {
    try {
      long pauseMillis = task.run();
      health.recordSuccess();
      return pauseMillis;
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception | Error e) {
      try {
        health.recordFailure(e, nanoTime.getAsLong());
      } catch (OutOfMemoryError noRoomForMessage) {
        // The task must outlive a full heap. Its next failure is logged.
      }
      return retryPauseMillis;
    }
  }

  /** Returns the tasks that keep failing, with the seconds since their last successful run. */
  public Map<String, Long> failingTasks() {
    long now = nanoTime.getAsLong();
    Map<String, Long> failing = new TreeMap<>();
    for (TaskHealth task : tasks) {
      task.failingSeconds(now).ifPresent(seconds -> failing.merge(task.name(), seconds, Math::max));
    }
    return failing;
  }

  /** Repeats a step of the JVM's shutdown after each pause, until the JVM has ended. */
  public static void repeatUntilExit(String name, long pauseMillis, Runnable step) {
    TaskRunner runner = new TaskRunner();
    runner.add(name, pauseMillis, () -> {
      step.run();
      return pauseMillis;
    });
    runner.start();
  }

  public static Thread newDaemon(String name, Runnable body) {
    Thread thread = new Thread(body, name);
    thread.setDaemon(true);
    return thread;
  }
}
