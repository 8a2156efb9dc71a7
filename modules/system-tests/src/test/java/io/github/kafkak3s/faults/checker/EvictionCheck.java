package io.github.kafkak3s.faults.checker;

import io.github.kafkak3s.faults.history.Event;
import io.github.kafkak3s.faults.history.Event.Evicted;
import io.github.kafkak3s.faults.history.Event.EvictionsAllowed;
import io.github.kafkak3s.faults.history.Event.Recovered;
import io.github.kafkak3s.faults.history.History;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks that the schedule explains each eviction. */
record EvictionCheck(History history) {
  List<Violation> violations() {
    List<Violation> violations = new ArrayList<>();
    Set<Integer> allowedNodes = new HashSet<>();
    for (Event event : history.events()) {
      if (event instanceof Recovered) {
        allowedNodes.clear();
      } else if (event instanceof EvictionsAllowed allowance) {
        allowedNodes.add(allowance.node());
      } else if (event instanceof Evicted eviction && !allowedNodes.contains(eviction.node())) {
        violations.add(new Violation(
            Rule.EVICTIONS,
            eviction.time(),
            "The kubelet of node-%s has evicted %s".formatted(eviction.node(), eviction.pod())));
      }
    }
    return violations;
  }
}
