package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.kafkak3s.faults.history.Event.Restarted;
import io.github.kafkak3s.faults.history.HistoryFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Adds restarts to a history. Each start of a container has its own log file, so this needs no API
 * server.
 */
final class RestartWatcher implements AutoCloseable {
  private final ContainerLogs logs;
  private final HistoryFile history;
  private final Set<Path> knownFiles = new HashSet<>();
  private final Set<String> knownPods = new HashSet<>();
  private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
  private final Future<?> polling;

  RestartWatcher(ContainerLogs logs, HistoryFile history) {
    this.logs = logs;
    this.history = history;
    findNewRestarts();
    polling = executor.scheduleWithFixedDelay(this::poll, 1, 1, TimeUnit.SECONDS);
  }

  private void poll() {
    findNewRestarts().forEach(history::append);
  }

  private List<Restarted> findNewRestarts() {
    List<Restarted> restarts = new ArrayList<>();
    for (ContainerLogs.LogFile file : logs.files(Lab.ALL_NODES, "{kafka,provision,restarter}")) {
      if (knownFiles.add(file.path()) && !knownPods.add(file.pod())) {
        restarts.add(new Restarted(System.currentTimeMillis(), file.node(), file.pod()));
      }
    }
    return restarts;
  }

  @Override
  public void close() {
    boolean hasFailed = polling.isDone();
    executor.shutdown();
    assertFalse(hasFailed, () -> "Restarts were not watched until the end: " + polling);
  }
}
