package io.github.kafkak3s.provision;

import io.github.kafkak3s.program.admin.Log;
import io.github.kafkak3s.program.ledger.BackupLedger;
import io.github.kafkak3s.program.placement.ClusterLayout;
import io.github.kafkak3s.program.placement.PlacementGoals;
import io.github.kafkak3s.program.placement.ReplicaMover;
import io.github.kafkak3s.program.placement.ReplicaMover.Progress;
import io.github.kafkak3s.program.state.DesiredState;
import io.github.kafkak3s.provision.changes.ChangeSet;
import io.github.kafkak3s.provision.changes.Subject;
import io.github.kafkak3s.provision.changes.Unapplied.Code;
import io.github.kafkak3s.provision.topics.BackupGuard;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;

/**
 * Decides when the {@link ReplicaMover} runs. Once the replicas have settled, it runs again only if
 * a topic lacks replicas or its declared spread over racks, or if a broker is leaving, so other
 * manual reassignments are not undone.
 */
final class MoveSchedule {
  /** A removed broker can register again if its container restarts before its pod is deleted. */
  private static final Duration WATCH_PERIOD_AFTER_REMOVAL = Duration.ofMinutes(3);

  /** How long to wait before retrying the moves that Kafka has rejected. */
  private static final Duration RETRY_PERIOD = Duration.ofMinutes(30);

  private final DesiredState state;
  private final PlacementGoals goals;
  private final BackupLedger ledger;
  private final Log log;
  private ReplicaMover mover;
  private Progress progress = Progress.BUSY;
  private long progressSinceNanos = System.nanoTime();
  private boolean hasRun;
  private boolean isDue = true;
  private boolean isWatchingRemoval;

  MoveSchedule(DesiredState state, PlacementGoals goals, BackupLedger ledger, Log log) {
    this.state = state;
    this.goals = goals;
    this.ledger = ledger;
    this.log = log;
    this.mover = new ReplicaMover(state, goals, log);
    this.isWatchingRemoval = !goals.removedBrokers().isEmpty();
  }

  ReplicaMover mover() {
    return mover;
  }

  Progress progress() {
    return progress;
  }

  boolean isDue() {
    return isDue;
  }

  /** Schedules a round if a pass has found work for the mover. */
  void observe(ClusterLayout layout, boolean missesGoals) {
    Duration elapsed = Duration.ofNanos(System.nanoTime() - progressSinceNanos);
    if (progress == Progress.BLOCKED && elapsed.compareTo(RETRY_PERIOD) > 0) {
      mover = new ReplicaMover(state, goals, log);
      progressSinceNanos = System.nanoTime();
    }
    if (isWatchingRemoval
        && progress == Progress.SETTLED
        && elapsed.compareTo(WATCH_PERIOD_AFTER_REMOVAL) > 0) {
      mover.forgetUnregisteredBrokers();
      isWatchingRemoval = false;
      isDue = true;
    }
    // Kafka also places new topics on a draining broker.
    isDue |= missesGoals
        || progress == Progress.BLOCKED
        || layout.replicaCounts().keySet().stream().anyMatch(goals::isLeaving)
        || !Collections.disjoint(layout.runningBrokerIds(), goals.removedBrokers());
  }

  void runRound(Admin admin) throws ExecutionException, InterruptedException {
    // Read the layout first, so that the guard knows every topic in it that a restore is loading.
    ClusterLayout layout = ClusterLayout.read(admin);
    Progress next =
        mover.runRound(admin, layout, BackupGuard.read(admin, state, ledger).unfinishedTopics());
    if (next != progress) {
      progressSinceNanos = System.nanoTime();
    }
    progress = next;
    hasRun = true;
    isDue = next == Progress.BUSY;
  }

  /** Reports the result of the latest round. */
  void report(ChangeSet changes) {
    if (progress == Progress.BLOCKED) {
      mover
          .blockingReasons()
          .forEach(reason -> changes.report(Subject.REPLICAS, Code.MOVE_BLOCKED, reason));
    } else if (hasRun && progress == Progress.BUSY) {
      changes.report(
          Subject.REPLICAS, Code.MOVING_REPLICAS, "Replicas are moving, or waiting to move.");
      mover
          .slowMoveWarning()
          .ifPresent(warning -> changes.report(Subject.REPLICAS, Code.SLOW_MOVE, warning));
    }
  }
}
