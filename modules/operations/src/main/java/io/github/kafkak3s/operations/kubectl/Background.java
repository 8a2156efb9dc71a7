package io.github.kafkak3s.operations.kubectl;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Runs tasks that wait for a process, each in its own daemon thread. */
public final class Background {
  private Background() {}

  public static <T> CompletableFuture<T> run(Supplier<T> task) {
    return CompletableFuture.supplyAsync(task, Background::startDaemonThread);
  }

  /**
   * Returns whether a task completes within a timeout. The task is not cancelled if it times out.
   */
  public static boolean completesWithin(Duration timeout, CompletableFuture<?> task) {
    return task.handle((result, error) -> true)
        .completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }

  private static void startDaemonThread(Runnable task) {
    Thread thread = new Thread(task, "kubectl");
    thread.setDaemon(true);
    thread.start();
  }
}
