package io.github.kafkak3s.provision.changes;

import io.github.kafkak3s.program.admin.Log;
import io.github.kafkak3s.provision.changes.Unapplied.Code;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaFuture;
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
    /** Deletes allow ACLs and passwords. */
    REVOKE,
    /** Changes settings so that Kafka keeps more records. */
    KEEP_MORE,
    /** Deletes topics, whose names may collide with new topics. */
    DELETE,
    /** Applies all changes that do not belong to another stage. */
    SET,
    /** Deletes deny ACLs. */
    RELAX,
    /**
     * Sets passwords. This stage comes late so that users can connect only once their topics and
     * ACLs exist.
     */
    PASSWORDS,
    /**
     * Raises feature levels. This stage comes last because Kafka rejects the change until every
     * node runs the new release.
     */
    FEATURES
  }

  /** Checks whether a change that the controller has accepted has reached the brokers. */
  public interface PropagationCheck {
    boolean hasPropagated() throws ExecutionException, InterruptedException;
  }

  private static final class Change {
    private final List<Subject> subjects;
    private final Stage stage;
    private final String description;
    private final Supplier<KafkaFuture<Void>> request;

    /** Null if the controller's response is sufficient. */
    private final PropagationCheck check;

    private Change(
        List<Subject> subjects,
        Stage stage,
        String description,
        Supplier<KafkaFuture<Void>> request,
        PropagationCheck check) {
      this.subjects = subjects;
      this.stage = stage;
      this.description = description;
      this.request = request;
      this.check = check;
    }
  }

  private static final long PROPAGATION_POLL_MILLIS = 1_000;
  private static final int MAX_PROPAGATION_CHECKS = 30;

  /** The limit keeps requests from timing out while they are queued in the client. */
  private static final int MAX_CONCURRENT_REQUESTS = 50;

  private final Predicate<Subject> isPaused;
  private final List<Change> pending = new ArrayList<>();
  private final List<Unapplied> unapplied = new ArrayList<>();
  private final Set<Subject> failed = new HashSet<>();
  private final Set<Subject> paused = new HashSet<>();

  /**
   * Creates an empty set.
   *
   * @param isPaused selects the subjects whose changes are reported instead of applied
   */
  public ChangeSet(Predicate<Subject> isPaused) {
    this.isPaused = isPaused;
  }

  /**
   * Adds a change.
   *
   * @param description the line that is logged when the change is done
   */
  public void add(
      Subject subject, Stage stage, String description, Supplier<KafkaFuture<Void>> request) {
    add(List.of(subject), stage, description, request, null);
  }

  /** Adds a change that is considered complete only once it has propagated to the brokers. */
  public void add(
      List<Subject> subjects,
      Stage stage,
      String description,
      Supplier<KafkaFuture<Void>> request,
      PropagationCheck check) {
    Change change = new Change(subjects, stage, description, request, check);
    if (stage != Stage.KEEP_MORE && subjects.stream().anyMatch(isPaused)) {
      paused.addAll(subjects);
      report(change, Code.PAUSED, description);
    } else {
      pending.add(change);
    }
  }

  /** Records a difference for which no request is sent. Other changes are still applied. */
  public void report(Subject subject, Code code, String message) {
    unapplied.add(new Unapplied(subject, code, message, false));
  }

  private void report(Change change, Code code, String message) {
    boolean isRevocation = change.stage == Stage.DENY || change.stage == Stage.REVOKE;
    change.subjects.forEach(
        subject -> unapplied.add(new Unapplied(subject, code, message, isRevocation)));
  }

  /** Returns whether a change of the subject was paused, or has failed so far. */
  public boolean hasUnappliedChange(Subject subject) {
    return failed.contains(subject) || paused.contains(subject);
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
      boolean isUnconditional = stage == Stage.REVOKE || stage == Stage.PASSWORDS;
      applyStage(
          pending.stream()
              .filter(change -> change.stage == stage)
              .filter(change -> isUnconditional || Collections.disjoint(failed, change.subjects))
              .collect(Collectors.toList()),
          log);
    }
    pending.clear();
  }

  private void applyStage(List<Change> changes, Log log) throws InterruptedException {
    for (int start = 0; start < changes.size(); start += MAX_CONCURRENT_REQUESTS) {
      int end = Math.min(changes.size(), start + MAX_CONCURRENT_REQUESTS);
      if (!applyConcurrently(changes.subList(start, end), log)) {
        changes
            .subList(end, changes.size())
            .forEach(change -> fail(change, new TimeoutException("Kafka does not respond")));
        return;
      }
    }
  }

  /** Returns false if every request timed out. */
  private boolean applyConcurrently(List<Change> changes, Log log) throws InterruptedException {
    Map<Change, KafkaFuture<Void>> started = new LinkedHashMap<>();
    changes.forEach(change -> started.put(change, change.request.get()));
    boolean hasResponse = false;
    for (Change change : changes) {
      try {
        started.get(change).get();
        hasResponse = true;
        if (change.check != null) {
          awaitPropagation(change.check);
        }
        log.printLine(change.description);
      } catch (ExecutionException e) {
        hasResponse |= !(e.getCause() instanceof TimeoutException);
        fail(change, Log.causeOf(e));
      }
    }
    return hasResponse;
  }

  private void fail(Change change, Throwable cause) {
    failed.addAll(change.subjects);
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
  private static boolean isTemporary(Throwable cause) {
    return cause instanceof RetriableException
        || cause instanceof InvalidReplicationFactorException
        || cause instanceof SecurityDisabledException
        || cause instanceof TopicExistsException
        || cause instanceof InvalidPartitionsException;
  }

  private static void awaitPropagation(PropagationCheck check)
      throws ExecutionException, InterruptedException {
    for (int attempt = 0; attempt < MAX_PROPAGATION_CHECKS; attempt++) {
      Thread.sleep(PROPAGATION_POLL_MILLIS);
      if (check.hasPropagated()) {
        return;
      }
    }
    throw new ExecutionException(
        new TimeoutException("the change has not reached the brokers yet"));
  }
}
