package io.github.kafkak3s.e2e;

import io.github.kafkak3s.faults.history.Event.Restarted;
import io.github.kafkak3s.faults.history.HistoryFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Adds restarts to a history. Each start of a container has its own log file, so this needs no API
 * server.
 */
final class RestartWatcher {
  private final ContainerLogs logs;
  private final HistoryFile history;
  private final Set<Path> knownFiles = new HashSet<>();
  private final Set<String> knownPods = new HashSet<>();

  RestartWatcher(ContainerLogs logs, HistoryFile history) {
    this.logs = logs;
    this.history = history;
    findNewRestarts();
  }

  void poll() {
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
}
