package io.github.kafkak3s.provision.changes;

import io.github.kafkak3s.program.admin.Log;
import io.github.kafkak3s.provision.changes.Unapplied.Code;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;

/** The Admin API requests of one pass, and the differences that the pass leaves unapplied. */
public final class ChangeSet {
  /** The order in which changes are applied. */
  public enum Stage {
    /** Adds deny ACLs. */
    DENY,
    /** Adds allow ACLs that replace other ACLs, so that clients keep the access that both grant. */
    REPLACE,
    /** Deletes allow ACLs, and overwrites passwords. */
    REVOKE,
    /** Changes settings so that Kafka keeps more records. */
    KEEP_MORE,
    /** Deletes topics, whose names may collide with new topics. */
    DELETE,
    /** Applies all changes that do not belong to another stage. */
    SET,

    /**
     * Sets passwords. This stage comes late so that users can connect only once their topics and
     * ACLs exist.
     */
    PASSWORDS,
    /** Sets unchanged passwords that a broker has lost. */
    RESTORE_PASSWORDS,
    /** Deletes deny ACLs, and raises or removes quotas. */
    RELAX,
    /**
     * Raises feature levels. This stage comes last because Kafka rejects the change until every
     * node runs the new release.
     */
    FEATURES;

    boolean isRevocation() {
      return this == DENY || this == REVOKE;
    }

    private boolean setsPasswords() {
      return this == PASSWORDS || this == RESTORE_PASSWORDS;
    }

    /** Returns whether the stage runs while corrections are paused. */
    private boolean isProtective() {
      return isRevocation() || setsPasswords() || this == REPLACE || this == KEEP_MORE;
    }
  }

  /** Checks whether changes that the controller has accepted have reached the brokers. */
  public interface PropagationCheck {
    /** Checks the accepted changes of one batch, whose subjects are in the order of writing. */
    boolean hasPropagated(List<Subject> subjects) throws ExecutionException, InterruptedException;
  }

  private static final class Change {
    private final Subject subject;
    private final Stage stage;
    private final String description;
    private final List<Write<?>> writes;

    /** Null if the controller's response is sufficient. */
    private final PropagationCheck check;

    private Change(
        Subject subject,
        Stage stage,
        String description,
        List<Write<?>> writes,
        PropagationCheck check) {
      this.subject = subject;
      this.stage = stage;
      this.description = description;
      this.writes = writes;
      this.check = check;
    }
  }

  private static final long FIRST_POLL_MILLIS = 25;
  private static final long LONGEST_POLL_MILLIS = 1_000;
  private static final int MAX_PROPAGATION_CHECKS = 35;

  private final boolean isPaused;
  private final List<Change> pending = new ArrayList<>();
  private final List<Unapplied> unapplied = new ArrayList<>();
  private final Set<Subject> failed = new HashSet<>();
  private final List<AppliedChange> applied = new ArrayList<>();

  /** The changes that Kafka has not accepted, for any reason. */
  private final Map<Subject, List<Change>> open = new HashMap<>();

  /**
   * Creates an empty set.
   *
   * @param isPaused whether changes that protect nothing are reported instead of applied
   */
  public ChangeSet(boolean isPaused) {
    this.isPaused = isPaused;
  }

  /**
   * Adds a change.
   *
   * @param description the line that is logged when the change is done
   */
  public void add(Subject subject, Stage stage, String description, Write<?>... writes) {
    enqueue(new Change(subject, stage, description, List.of(writes), null));
  }

  /**
   * Adds a change that is complete only once it has propagated to the brokers. Changes with the
   * same check are checked together.
   */
  public void addChecked(
      Subject subject, Stage stage, String description, Write<?> write, PropagationCheck check) {
    enqueue(new Change(subject, stage, description, List.of(write), check));
  }

  private void enqueue(Change change) {
    open.computeIfAbsent(change.subject, key -> new ArrayList<>()).add(change);
    if (isPaused && !change.stage.isProtective()) {
      report(change, Code.PAUSED, change.description);
    } else {
      pending.add(change);
    }
  }

  /** Records a difference for which no request is sent. Other changes are still applied. */
  public void report(Subject subject, Code code, String message) {
    unapplied.add(new Unapplied(subject, code, message, false));
  }

  /** Records a difference, with the command lines of Kafka's tools that remove it. */
  public void report(Subject subject, Code code, String message, List<String> commands) {
    unapplied.add(new Unapplied(subject, code, message, false, commands));
  }

  private void report(Change change, Code code, String message) {
    unapplied.add(new Unapplied(change.subject, code, message, change.stage.isRevocation()));
  }

  /** Returns whether a change of the subject is pending or paused, or has failed. */
  public boolean hasUnappliedChange(Subject subject) {
    return !open.getOrDefault(subject, List.of()).isEmpty();
  }

  public boolean isPaused() {
    return isPaused;
  }

  public List<AppliedChange> applied() {
    return applied;
  }

  public List<Unapplied> unapplied() {
    return unapplied;
  }

  /**
   * Applies the changes that were added since the last call, stage by stage, and logs each
   * successful change. After a failure, the later stages of the same subject are skipped, except
   * for revocations and passwords.
   */
  public void apply(Log log) throws InterruptedException {
    for (Stage stage : Stage.values()) {
      boolean isUnconditional = stage == Stage.REVOKE || stage.setsPasswords();
      applyStage(
          pending.stream()
              .filter(change -> change.stage == stage)
              .filter(change -> isUnconditional || !failed.contains(change.subject))
              .collect(Collectors.toList()),
          log);
    }
    pending.clear();
  }

  private void applyStage(List<Change> changes, Log log) throws InterruptedException {
    Deque<Change> remaining = new ArrayDeque<>(changes);
    while (!remaining.isEmpty()) {
      Batch batch = new Batch();
      List<Change> sent = new ArrayList<>();
      while (!remaining.isEmpty() && batch.offer(remaining.element().writes)) {
        sent.add(remaining.remove());
      }
      batch.send();
      recordResults(sent, batch, log);
      if (batch.hasTimedOut()) {
        remaining.forEach(change -> fail(change, new TimeoutException("Kafka does not respond")));
        return;
      }
    }
  }

  private void recordResults(List<Change> changes, Batch batch, Log log)
      throws InterruptedException {
    Map<PropagationCheck, List<Change>> unconfirmed = new LinkedHashMap<>();
    for (Change change : changes) {
      Optional<Throwable> error = batch.firstErrorOf(change.writes);
      if (error.isPresent()) {
        fail(change, error.get());
      } else if (change.check == null) {
        complete(change, log);
      } else {
        unconfirmed.computeIfAbsent(change.check, key -> new ArrayList<>()).add(change);
      }
    }
    for (Map.Entry<PropagationCheck, List<Change>> group : unconfirmed.entrySet()) {
      try {
        awaitPropagation(group.getKey(), group.getValue());
        group.getValue().forEach(change -> complete(change, log));
      } catch (ExecutionException e) {
        group.getValue().forEach(change -> fail(change, Log.causeOf(e)));
      }
    }
  }

  private void complete(Change change, Log log) {
    log.printLine(change.description);
    open.get(change.subject).remove(change);
    applied.add(new AppliedChange(change.subject, change.stage, change.description));
  }

  private void fail(Change change, Throwable cause) {
    failed.add(change.subject);
    // Kafka rejects a feature level until all nodes are upgraded.
    boolean mayRetry = change.stage == Stage.FEATURES || isTemporary(cause);
    report(
        change,
        mayRetry ? Code.RETRYING : Code.REJECTED,
        change.description + ": " + Log.messageWithCauses(cause));
  }

  /**
   * Returns whether a retry may succeed. Some changes fail only until all brokers have registered,
   * until the active controller has restarted with an authorizer, or because another client has
   * just made the same change.
   */
  static boolean isTemporary(Throwable cause) {
    return cause instanceof RetriableException
        || cause instanceof InvalidReplicationFactorException
        || cause instanceof SecurityDisabledException
        || cause instanceof TopicExistsException
        || cause instanceof InvalidPartitionsException;
  }

  private static void awaitPropagation(PropagationCheck check, List<Change> changes)
      throws ExecutionException, InterruptedException {
    List<Subject> subjects =
        changes.stream().map(change -> change.subject).collect(Collectors.toList());
    for (int attempt = 0; attempt < MAX_PROPAGATION_CHECKS; attempt++) {
      Thread.sleep(Math.min(LONGEST_POLL_MILLIS, FIRST_POLL_MILLIS << attempt));
      if (check.hasPropagated(subjects)) {
        return;
      }
    }
    throw new ExecutionException(
        new TimeoutException("the change has not reached the brokers yet"));
  }
}
