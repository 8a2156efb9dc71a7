package io.github.kafkak3s.provision;

import io.github.kafkak3s.program.admin.Log;
import io.github.kafkak3s.program.placement.ReplicaMover.Progress;
import io.github.kafkak3s.program.state.DesiredState;
import io.github.kafkak3s.provision.changes.AppliedChange;
import io.github.kafkak3s.provision.changes.Corrections;
import io.github.kafkak3s.provision.changes.PassResult;
import io.github.kafkak3s.provision.changes.Unapplied;
import io.github.kafkak3s.provision.changes.Unapplied.Code;
import io.github.kafkak3s.provision.changes.Unapplied.State;
import java.io.IOException;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The provisioner's loop in a pod. It runs a pass at each interval and when a mounted file changes,
 * and moves replicas in between. It logs only changes and new problems.
 */
final class Watch {
  private static final long POLL_MILLIS = 1_000;
  private static final long FIRST_RETRY_MILLIS = 2_000;
  private static final long LONGEST_RETRY_MILLIS = 15_000;
  private static final long READ_BACK_MILLIS = 500;
  private static final int MAX_READ_BACKS = 3;

  private final Arguments arguments;
  private final ReportDirectory reports;
  private final Log log;
  private final Fence fence;
  private final WatchedFiles stateFiles;
  private final Optional<WatchedFiles> passwordFiles;
  private long retryMillis = FIRST_RETRY_MILLIS;
  private boolean wasApplied;
  private boolean wasSettled;

  Watch(Arguments arguments, ReportDirectory reports, Log log) throws IOException {
    this.arguments = arguments;
    this.reports = reports;
    this.log = log;
    this.fence = new Fence(arguments.reportDirectory().orElseThrow(), Clock.systemUTC());
    this.stateFiles = new WatchedFiles(arguments.state());
    this.passwordFiles = arguments.passwordDirectory().map(WatchedFiles::new);
  }

  /** Runs until the thread is interrupted. */
  void run() throws IOException, InterruptedException {
    while (true) {
      DesiredState state = DesiredState.read(arguments.state());
      try (Reconciler reconciler = new Reconciler(arguments, state, Optional.of(fence), log)) {
        runUntilStateChanges(reconciler);
      }
    }
  }

  private void runUntilStateChanges(Reconciler reconciler)
      throws IOException, InterruptedException {
    MoveSchedule moves = reconciler.moves();
    Corrections corrections = new Corrections(arguments.intervalMillis());
    long lastPassNanos = System.nanoTime();
    long nextPassNanos = lastPassNanos;
    boolean mayMove = false;
    while (!stateFiles.pollChange()) {
      boolean isPassDue = passwordFiles.map(WatchedFiles::pollChange).orElse(false);
      if (mayMove && moves.isDue()) {
        Progress before = moves.progress();
        reconciler.moveReplicas();
        // New replicas allow the min.insync.replicas increases that were postponed.
        isPassDue |= moves.progress() != before;
      }
      if (isPassDue || System.nanoTime() - nextPassNanos >= 0) {
        long pauseMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lastPassNanos);
        PassResult result = applyAndReadBack(reconciler, corrections, pauseMillis);
        lastPassNanos = System.nanoTime();
        nextPassNanos = lastPassNanos + TimeUnit.MILLISECONDS.toNanos(delayAfter(result));
        mayMove = result.hasStarted();
        logNews(result, moves.progress());
        reports.publish(result);
      }
      Thread.sleep(Math.min(POLL_MILLIS, arguments.intervalMillis()));
    }
  }

  /** Repeats a pass that has written something, because only a comparison shows a match. */
  private static PassResult applyAndReadBack(
      Reconciler reconciler, Corrections corrections, long pauseMillis)
      throws IOException, InterruptedException {
    PassResult result = reconciler.runPass();
    corrections.review(result, pauseMillis);
    for (int i = 1; i <= MAX_READ_BACKS && !result.applied().isEmpty(); i++) {
      Thread.sleep(i * READ_BACK_MILLIS);
      result = reconciler.runPass();
      corrections.review(result, 0);
    }
    if (!result.applied().isEmpty() && result.problems().isEmpty()) {
      AppliedChange change = result.applied().get(0);
      result
          .unapplied()
          .add(new Unapplied(
              change.subject(),
              Code.RETRYING,
              change.description() + ": not read back yet",
              false));
    }
    return result;
  }

  /**
   * Returns the milliseconds until the next pass, which comes early if a problem may clear by
   * itself.
   */
  private long delayAfter(PassResult result) {
    if (result.problems().stream().anyMatch(reports::isNew)) {
      retryMillis = FIRST_RETRY_MILLIS;
    } else if (result.problems().stream()
        .anyMatch(item -> item.state() == State.WAITING && item.code() != Code.SECRET_MISSING)) {
      retryMillis = Math.min(LONGEST_RETRY_MILLIS, retryMillis + POLL_MILLIS);
    } else {
      return arguments.intervalMillis();
    }
    return Math.min(retryMillis, arguments.intervalMillis());
  }

  private void logNews(PassResult result, Progress progress) {
    result.problems().stream()
        .filter(reports::isNew)
        .map(Unapplied::toString)
        .distinct()
        .forEach(log::printLine);
    boolean isApplied = result.problems().isEmpty();
    boolean isSettled = isApplied && progress == Progress.SETTLED;
    if (isApplied && !wasApplied) {
      log.printLine(Provision.APPLIED_MESSAGE);
    }
    if (isSettled && !wasSettled) {
      log.printLine(Provision.SETTLED_MESSAGE);
    }
    wasApplied = isApplied;
    wasSettled = isSettled;
  }
}
