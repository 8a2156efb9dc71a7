package io.github.kafkak3s.faults.checker;

import io.github.kafkak3s.faults.history.Event;
import io.github.kafkak3s.faults.history.Event.Acknowledged;
import io.github.kafkak3s.faults.history.Event.Disturbance;
import io.github.kafkak3s.faults.history.Event.FaultInjected;
import io.github.kafkak3s.faults.history.Event.OffsetCommitted;
import io.github.kafkak3s.faults.history.Event.PauseLimit;
import io.github.kafkak3s.faults.history.Event.RejectionAllowed;
import io.github.kafkak3s.faults.history.Event.Restarted;
import io.github.kafkak3s.faults.history.History;
import io.github.kafkak3s.faults.history.WorkloadTopic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Checks that producers and the consumer group pause no longer than the schedule explains. */
final class PauseCheck {
  /** A busy machine causes shorter pauses, so they do not count towards the total. */
  private static final long LONG_PAUSE_MILLIS = 10_000;

  /** The multiple of the pause limit that one change of the cluster may cost in total. */
  private static final int TOTAL_FACTOR = 2;

  /** The multiple of the pause limit for the group, which needs its coordinator and a leader. */
  private static final int STALL_FACTOR = 2;

  /** A time in which one limit applies. */
  private record Period(long start, long end, long limit) {
    long overlapWith(History.Pause pause) {
      return Math.min(pause.end(), end) - Math.max(pause.start(), start);
    }

    long firstOverlapWith(History.Pause pause) {
      return Math.max(pause.start(), start);
    }
  }

  private final History history;
  private final List<Violation> violations = new ArrayList<>();

  PauseCheck(History history) {
    this.history = history;
  }

  List<Violation> violations() {
    List<History.Pause> pauses = longPausesWithLimit();
    List<History.Pause> stalls = stallsOfGroup();
    for (Period period : periodsBetween(event -> event instanceof PauseLimit)) {
      checkEach(Rule.WRITES, "Writes to %s paused", pauses, period, period.limit());
      checkEach(
          Rule.PROGRESS,
          "The group's offset in %s stayed behind",
          stalls,
          period,
          STALL_FACTOR * period.limit());
    }
    periodsBetween(PauseCheck::changesCluster).forEach(period -> checkTotals(pauses, period));
    return violations;
  }

  private List<History.Pause> longPausesWithLimit() {
    List<String> abandoned = history.abandonedTargets();
    long losslessUntil = history.losslessUntil();
    List<RejectionAllowed> rejections = history.all(RejectionAllowed.class);
    return history.pauses().stream()
        .flatMap(pause -> partsWithoutRejection(pause, rejections).stream())
        .filter(pause -> pause.millis() > LONG_PAUSE_MILLIS)
        .filter(pause -> !WorkloadTopic.PAIR.hasPartition(pause.target()))
        .filter(pause -> !abandoned.contains(pause.target()) || pause.end() < losslessUntil)
        .toList();
  }

  /** Cuts the times in which Kafka may reject records out of a producer's pause. */
  private static List<History.Pause> partsWithoutRejection(
      History.Pause pause, List<RejectionAllowed> rejections) {
    if (pause.target().equals(History.GROUP)) {
      return List.of(pause);
    }
    List<History.Pause> parts = new ArrayList<>();
    long start = pause.start();
    boolean isAllowed = false;
    for (RejectionAllowed change : rejections) {
      if (change.time() >= pause.end()) {
        break;
      }
      if (change.time() > start) {
        if (!isAllowed) {
          parts.add(new History.Pause(pause.target(), start, change.time()));
        }
        start = change.time();
      }
      isAllowed = change.allowed();
    }
    if (!isAllowed) {
      parts.add(new History.Pause(pause.target(), start, pause.end()));
    }
    return parts;
  }

  /** Returns the times in which records were waiting for the group, and its offset did not rise. */
  private List<History.Pause> stallsOfGroup() {
    History lossless = history.until(history.losslessUntil());
    List<History.Pause> stalls = new ArrayList<>();
    Map<String, Long> committed = new HashMap<>();
    Map<String, Long> stalledSince = new TreeMap<>();
    for (Event event : lossless.events()) {
      if (event instanceof Acknowledged write
          && WorkloadTopic.of(write.partition())
              .filter(WorkloadTopic.CONSUMED::contains)
              .isPresent()
          && write.record().offset() >= committed.getOrDefault(write.partition(), 0L)) {
        stalledSince.putIfAbsent(write.partition(), write.time());
      } else if (event instanceof OffsetCommitted commit) {
        long before = committed.getOrDefault(commit.partition(), 0L);
        committed.put(commit.partition(), commit.offset());
        if (commit.offset() > before && stalledSince.containsKey(commit.partition())) {
          stalls.add(new History.Pause(
              commit.partition(), stalledSince.remove(commit.partition()), commit.time()));
        }
      }
    }
    stalledSince.forEach(
        (partition, since) -> stalls.add(new History.Pause(partition, since, lossless.end())));
    return stalls;
  }

  private static boolean changesCluster(Event event) {
    return event instanceof PauseLimit
        || event instanceof FaultInjected
        || event instanceof Disturbance
        || event instanceof Restarted;
  }

  /** Splits the history at some events, and leaves out the periods without a limit. */
  private List<Period> periodsBetween(Predicate<Event> isBoundary) {
    List<Period> periods = new ArrayList<>();
    long start = history.start();
    long limit = PauseLimit.NONE;
    for (Event event : history.events()) {
      if (isBoundary.test(event)) {
        periods.add(new Period(start, event.time(), limit));
        start = event.time();
      }
      if (event instanceof PauseLimit next) {
        limit = next.millis();
      }
    }
    periods.add(new Period(start, history.end(), limit));
    periods.removeIf(period -> period.limit() == PauseLimit.NONE);
    return periods;
  }

  private void checkEach(
      Rule rule, String subject, List<History.Pause> pauses, Period period, long limit) {
    for (History.Pause pause : pauses) {
      if (period.overlapWith(pause) > limit) {
        violations.add(new Violation(
            rule,
            period.firstOverlapWith(pause) + limit,
            "%s for %s s, but the limit is %s s"
                .formatted(
                    subject.formatted(pause.target()), pause.millis() / 1000, limit / 1000)));
      }
    }
  }

  /** Adds up the pauses that are each within the limit. */
  private void checkTotals(List<History.Pause> pauses, Period period) {
    Map<String, Long> totals = new TreeMap<>();
    for (History.Pause pause : pauses) {
      long overlap = period.overlapWith(pause);
      if (overlap > 0 && overlap <= period.limit()) {
        totals.merge(pause.target(), overlap, Long::sum);
      }
    }
    long limit = TOTAL_FACTOR * period.limit();
    totals.forEach((target, total) -> {
      if (total > limit) {
        violations.add(new Violation(
            Rule.WRITES,
            period.end(),
            "Writes to %s paused for %s s in total without a new cause, but the limit is %s s"
                .formatted(target, total / 1000, limit / 1000)));
      }
    });
  }
}
