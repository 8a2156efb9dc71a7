package io.github.kafkak3s.provision;

import io.github.kafkak3s.program.admin.Log;
import io.github.kafkak3s.program.placement.ReplicaMover.Progress;
import io.github.kafkak3s.provision.changes.PassResult;
import io.github.kafkak3s.provision.changes.Unapplied;
import io.github.kafkak3s.provision.changes.Unapplied.Code;
import io.github.kafkak3s.provision.changes.Unapplied.State;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

/** Applies the desired state and then ends, as local brokers need. Methods return the exit code. */
final class SingleRun {
  private static final int DONE = 0;
  private static final int NOT_YET = 1;
  private static final int NEEDS_USER = 2;

  private static final long FIRST_RETRY_MILLIS = 100;
  private static final long LONGEST_RETRY_MILLIS = 3_000;
  private static final long MOVE_POLL_MILLIS = 1_000;

  private final Reconciler reconciler;
  private final Log log;
  private final Set<String> logged = new HashSet<>();

  SingleRun(Reconciler reconciler, Log log) {
    this.reconciler = reconciler;
    this.log = log;
  }

  /** Runs one pass without waiting for anything. */
  int runOnePass() throws IOException, InterruptedException {
    return finish(reconciler.runPass(), Provision.APPLIED_MESSAGE);
  }

  /** Applies everything except replica moves. */
  int apply() throws IOException, InterruptedException {
    return finish(repeatWhileWaiting(), Provision.APPLIED_MESSAGE);
  }

  int applyAndMove() throws IOException, InterruptedException {
    PassResult result = repeatWhileWaiting();
    if (result.problems().isEmpty()) {
      reconciler.moveReplicas();
      if (reconciler.moves().progress() != Progress.SETTLED) {
        while (reconciler.moves().isDue()) {
          Thread.sleep(MOVE_POLL_MILLIS);
          reconciler.moveReplicas();
        }
        // New replicas allow the min.insync.replicas increases that were postponed.
        result = repeatWhileWaiting();
      }
    }
    return finish(result, Provision.SETTLED_MESSAGE);
  }

  /** A rejected change is retried once, because a concurrent run may have applied it first. */
  private PassResult repeatWhileWaiting() throws IOException, InterruptedException {
    boolean wasRejected = false;
    long retryMillis = FIRST_RETRY_MILLIS;
    while (true) {
      PassResult result = reconciler.runPass();
      boolean isRejected = result.has(Code.REJECTED);
      if (isRejected ? wasRejected : !result.has(State.WAITING)) {
        return result;
      }
      for (Unapplied item : result.problems()) {
        if (item.state() == State.WAITING && logged.add(item.key())) {
          log.printOnce(item.toString());
        }
      }
      wasRejected = isRejected;
      Thread.sleep(isRejected ? LONGEST_RETRY_MILLIS : retryMillis);
      retryMillis = Math.min(LONGEST_RETRY_MILLIS, 2 * retryMillis);
    }
  }

  private int finish(PassResult result, String successMessage) {
    if (result.problems().isEmpty()) {
      log.printLine(successMessage);
      return DONE;
    }
    log.printLine("Everything is applied, except:");
    result.problems().stream().map(Unapplied::toString).distinct().forEach(log::printLine);
    boolean mayClear = result.problems().stream()
        .allMatch(item -> item.state() == State.WAITING || item.code() == Code.MOVE_BLOCKED);
    return mayClear ? NOT_YET : NEEDS_USER;
  }
}
