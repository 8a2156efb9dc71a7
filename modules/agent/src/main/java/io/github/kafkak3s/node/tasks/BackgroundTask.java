package io.github.kafkak3s.node.tasks;

import java.io.IOException;
import java.util.concurrent.ExecutionException;

/**
 * A task that the {@link TaskRunner} repeats for as long as Kafka runs. It reports a failure by
 * throwing, and must repeat its work in the next run.
 */
public interface BackgroundTask {
  /** Runs once, and returns the milliseconds until the next run. */
  long run() throws IOException, ExecutionException, InterruptedException;
}
