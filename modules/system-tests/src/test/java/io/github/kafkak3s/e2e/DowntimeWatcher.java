package io.github.kafkak3s.e2e;

import io.github.kafkak3s.faults.history.Event.Downtime;
import io.github.kafkak3s.faults.history.HistoryFile;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Adds the time from the exit of each Kafka process until its successor is in sync to a history. It
 * needs no API server.
 */
final class DowntimeWatcher {
  private final FaultSite site;
  private final HistoryFile history;

  /** The latest process of each Kafka node, by node id. */
  private final Map<Integer, KafkaProcess> processes = new TreeMap<>();

  private final Map<Integer, Long> downSince = new HashMap<>();

  DowntimeWatcher(FaultSite site, List<KafkaProcess> running, HistoryFile history) {
    this.site = site;
    this.history = history;
    running.forEach(process -> processes.put(process.id(), process));
  }

  void poll() {
    for (KafkaProcess process : List.copyOf(processes.values())) {
      int id = process.id();
      long now = System.currentTimeMillis();
      if (!process.isRunning()) {
        downSince.putIfAbsent(id, now);
        site.kafkaOn(List.of(process.node())).stream()
            .filter(successor -> successor.id() == id)
            .forEach(successor -> processes.put(id, successor));
      } else if (downSince.containsKey(id) && process.isInSyncSince(downSince.get(id))) {
        history.append(new Downtime(now, downSince.remove(id), id, process.roles()));
      }
    }
  }
}
