package io.github.kafkak3s.faults.schedule;

import io.github.kafkak3s.faults.history.Event.PauseLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The faults that await a repair, and the limit for write pauses that follows from them. */
public final class ActiveFaults {
  // Several times the measured pauses, so that a busy machine meets them.
  public static final Duration ROLLING_UPDATE_LIMIT = Duration.ofSeconds(60);
  public static final Duration FAILOVER_LIMIT = Duration.ofSeconds(90);
  public static final Duration COLD_START_LIMIT = Duration.ofMinutes(5);

  /** A fault on one node. */
  public record Active(Fault fault, int node, String label, long since) {}

  private final List<Active> faults = new ArrayList<>();
  private Duration limit = ROLLING_UPDATE_LIMIT;
  private boolean isPromiseWaived;

  public void add(Active active) {
    if (active.fault().repairCommand().isPresent()) {
      faults.add(active);
    }
    if (nodesOutOfService().size() > 1) {
      limit = COLD_START_LIMIT;
    } else if (active.fault().effect() != Fault.Effect.NONE
        && limit.compareTo(FAILOVER_LIMIT) < 0) {
      limit = FAILOVER_LIMIT;
    }
  }

  public void remove(Active active) {
    faults.remove(active);
  }

  /** Returns the faults in the order in which they began. */
  public List<Active> all() {
    return List.copyOf(faults);
  }

  public Set<Integer> nodesOutOfService() {
    return faults.stream()
        .filter(each -> each.fault().effect() == Fault.Effect.OUTAGE)
        .map(Active::node)
        .collect(Collectors.toSet());
  }

  /** Lifts the limit until the next recovery, for a case in which the manual requires a person. */
  public void waivePromise() {
    isPromiseWaived = true;
  }

  public void markRecovered() {
    limit = ROLLING_UPDATE_LIMIT;
    isPromiseWaived = false;
  }

  public long pauseLimitMillis() {
    if (isPromiseWaived
        || nodesOutOfService().size() > 1
        || faults.stream().anyMatch(each -> each.fault().effect() == Fault.Effect.NO_PROMISE)) {
      return PauseLimit.NONE;
    }
    return limit.toMillis();
  }
}
