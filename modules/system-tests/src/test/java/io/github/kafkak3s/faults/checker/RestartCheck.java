package io.github.kafkak3s.faults.checker;

import io.github.kafkak3s.faults.history.Event;
import io.github.kafkak3s.faults.history.Event.Downtime;
import io.github.kafkak3s.faults.history.Event.FaultInjected;
import io.github.kafkak3s.faults.history.Event.Recovered;
import io.github.kafkak3s.faults.history.Event.Restarted;
import io.github.kafkak3s.faults.history.Event.RestartsAllowed;
import io.github.kafkak3s.faults.history.History;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Checks that the schedule explains each restart, and that updates stop one pod at a time. */
record RestartCheck(History history) {
  /** The end of a downtime is observed by polling, and so may be recorded this much too late. */
  private static final long OBSERVATION_MILLIS = 10_000;

  List<Violation> violations() {
    return Stream.concat(findUnexplained().stream(), findOverlapping().stream()).toList();
  }

  private List<Violation> findUnexplained() {
    List<Violation> violations = new ArrayList<>();
    Map<Integer, Integer> allowedByNode = new HashMap<>();
    Map<String, Integer> restartsByPod = new HashMap<>();
    for (Event event : history.events()) {
      if (event instanceof Recovered) {
        allowedByNode.clear();
        restartsByPod.clear();
      } else if (event instanceof RestartsAllowed allowance) {
        allowedByNode.merge(allowance.node(), allowance.count(), Integer::sum);
      } else if (event instanceof Restarted restart) {
        int count = restartsByPod.merge(restart.pod(), 1, Integer::sum);
        if (count > allowedByNode.getOrDefault(restart.node(), 0)) {
          violations.add(new Violation(
              Rule.RESTARTS,
              restart.time(),
              "The schedule does not explain restart %s of %s on node-%s"
                  .formatted(count, restart.pod(), restart.node())));
        }
      }
    }
    return violations;
  }

  /** Without the restarter, a dedicated controller and a broker restart at the same time. */
  private List<Violation> findOverlapping() {
    List<Violation> violations = new ArrayList<>();
    List<Downtime> planned = history.all(Downtime.class).stream()
        .filter(downtime -> !followsFault(downtime.startedAt()))
        .sorted(Comparator.comparingLong(Downtime::startedAt))
        .toList();
    for (int index = 0; index < planned.size(); index++) {
      Downtime later = planned.get(index);
      for (Downtime earlier : planned.subList(0, index)) {
        long overlap = Math.min(earlier.time(), later.time()) - later.startedAt();
        if (earlier.roles().equals(later.roles()) && overlap > OBSERVATION_MILLIS) {
          violations.add(new Violation(
              Rule.RESTARTS,
              later.startedAt(),
              "Kafka nodes %s and %s were down together for %s s, without a fault"
                  .formatted(earlier.nodeId(), later.nodeId(), overlap / 1000)));
        }
      }
    }
    return violations;
  }

  /** Returns whether a fault has started between the last recovery and a time. */
  private boolean followsFault(long time) {
    long fault = lastTimeOf(FaultInjected.class, time);
    return fault != Long.MIN_VALUE && fault >= lastTimeOf(Recovered.class, time);
  }

  private long lastTimeOf(Class<? extends Event> type, long until) {
    return history.all(type).stream()
        .mapToLong(Event::time)
        .filter(time -> time <= until)
        .max()
        .orElse(Long.MIN_VALUE);
  }
}
