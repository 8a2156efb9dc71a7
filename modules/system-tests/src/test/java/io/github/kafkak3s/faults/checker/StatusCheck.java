package io.github.kafkak3s.faults.checker;

import io.github.kafkak3s.faults.history.Event;
import io.github.kafkak3s.faults.history.Event.Disturbance;
import io.github.kafkak3s.faults.history.Event.StatusReported;
import io.github.kafkak3s.faults.history.Event.Verified;
import io.github.kafkak3s.faults.history.Health;
import io.github.kafkak3s.faults.history.History;
import java.util.ArrayList;
import java.util.List;

/** Checks the reports of the status goal against the rest of the history. */
final class StatusCheck {
  /** The time that Kafka and Kubernetes get to notice a failure, before status must report it. */
  private static final long DETECTION_MILLIS = 45_000;

  /** The time that a client gets to notice a recovery, after status has reported it. */
  private static final long RECONNECTION_MILLIS = 20_000;

  private final History history;
  private final long damageFoundAt;
  private final List<Violation> violations = new ArrayList<>();

  /** Takes the time of the first violation that shows lost or damaged data. */
  StatusCheck(History history, long damageFoundAt) {
    this.history = history;
    this.damageFoundAt = damageFoundAt;
  }

  List<Violation> violations() {
    List<History.Pause> pauses = history.pauses();
    boolean hasReportedRecovery = false;
    for (Event event : history.events()) {
      if (event instanceof StatusReported status) {
        if (status.health() == Health.HEALTHY || status.writable()) {
          checkClaimOfWrites(status, pauses);
        }
        if (status.health() == Health.HEALTHY) {
          checkClaimOfHealth(status);
        }
        hasReportedRecovery = status.showsRecovery();
      } else if (event instanceof Verified) {
        // After a loss, an error is the right report.
        if (!hasReportedRecovery
            && event.time() < Math.min(damageFoundAt, history.losslessUntil())) {
          report(
              event, "The cluster has recovered, but status reports an error or no working writes");
        }
        hasReportedRecovery = false;
      }
    }
    return violations;
  }

  private void checkClaimOfWrites(StatusReported status, List<History.Pause> pauses) {
    List<String> abandoned =
        status.time() > history.losslessUntil() ? history.abandonedTargets() : List.of();
    for (History.Pause pause : pauses) {
      if (pause.start() < status.startedAt() - DETECTION_MILLIS
          && pause.end() > status.time() + RECONNECTION_MILLIS
          && !abandoned.contains(pause.target())) {
        report(
            status,
            "status reported that clients can write, but writes to %s paused for %s s"
                .formatted(pause.target(), pause.millis() / 1000));
      }
    }
  }

  private void checkClaimOfHealth(StatusReported status) {
    if (damageFoundAt <= status.startedAt()) {
      report(status, "status reported a healthy cluster, but data is lost or damaged");
    }
    for (Disturbance fault : history.all(Disturbance.class)) {
      if (fault.outage()
          && fault.startedAt() < status.startedAt() - DETECTION_MILLIS
          && fault.time() >= status.time()) {
        report(status, "status reported a healthy cluster during " + fault.label());
      }
    }
  }

  private void report(Event event, String message) {
    violations.add(new Violation(Rule.STATUS, event.time(), message));
  }
}
