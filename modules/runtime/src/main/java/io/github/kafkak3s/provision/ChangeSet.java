package io.github.kafkak3s.provision;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;

/** The Admin API requests that bring the cluster to the desired state. */
final class ChangeSet {
  /** The order in which changes are applied. */
  enum Stage {
    /**
     * Adds deny ACLs and deletes topics. Topics are deleted first because their names may collide
     * with new topics.
     */
    RESTRICT,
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
  interface PropagationCheck {
    boolean hasPropagated() throws ExecutionException, InterruptedException;
  }

  /** A change that was rejected or postponed, or a comparison that could not be made. */
  static final class Failure {
    private final Stage stage;
    private final String change;
    private final Throwable cause;

    Failure(Stage stage, String change, Throwable cause) {
      this.stage = stage;
      this.change = change;
      this.cause = cause;
    }

    String changeDescription() {
      return change;
    }

    /**
     * Returns whether a retry may succeed. Some changes fail only until all brokers have
     * registered, until the active controller has restarted with an authorizer (for ACLs), or until
     * all nodes are upgraded (for feature levels).
     */
    boolean isTemporary() {
      return cause instanceof RetriableException
          || cause instanceof InvalidReplicationFactorException
          || cause instanceof SecurityDisabledException
          || stage == Stage.FEATURES;
    }

    /**
     * Returns whether the change failed because a concurrent provisioner run had already applied
     * it, while this run still saw stale metadata.
     */
    boolean isAlreadyApplied() {
      return cause instanceof TopicExistsException || cause instanceof InvalidPartitionsException;
    }

    @Override
    public String toString() {
      return change + ": " + Log.messageWithCauses(cause);
    }
  }

  private static final class Change {
    private final Stage stage;
    private final String description;
    private final Supplier<KafkaFuture<Void>> request;

    /**
     * Checks that the change has reached the brokers; null if the controller's response is
     * sufficient.
     */
    private final PropagationCheck check;

    private Change(
        Stage stage,
        String description,
        Supplier<KafkaFuture<Void>> request,
        PropagationCheck check) {
      this.stage = stage;
      this.description = description;
      this.request = request;
      this.check = check;
    }
  }

  private static final long PROPAGATION_POLL_MILLIS = 1_000;
  private static final int MAX_PROPAGATION_CHECKS = 30;

  private final List<Change> changes = new ArrayList<>();
  private final List<String> refused = new ArrayList<>();
  private final List<Failure> failures = new ArrayList<>();

  /**
   * Adds a change.
   *
   * @param description the line that is logged when the change is done
   */
  void add(Stage stage, String description, Supplier<KafkaFuture<Void>> request) {
    add(stage, description, request, null);
  }

  /** Adds a change that is considered complete only once it has propagated to the brokers. */
  void add(
      Stage stage,
      String description,
      Supplier<KafkaFuture<Void>> request,
      PropagationCheck check) {
    changes.add(new Change(stage, description, request, check));
  }

  /** Records a failed comparison or a postponed change. Other changes are still applied. */
  void recordFailure(Stage stage, String description, Throwable cause) {
    failures.add(new Failure(stage, description, cause));
  }

  /**
   * Records a change that the provisioner refuses to make, with a message that explains what to do
   * instead.
   */
  void recordRefusal(String message) {
    refused.add(message);
  }

  /** Returns the messages given to {@link #recordRefusal}. */
  List<String> refusalMessages() {
    return refused;
  }

  /**
   * Applies the changes stage by stage and logs each successful change. Changes within a stage run
   * concurrently. After a failure, all later stages except passwords are skipped. Passwords are
   * still set so that a broken topic does not lock users out.
   */
  List<Failure> apply(Log log) throws InterruptedException {
    boolean hasFailed = false;
    for (Stage stage : Stage.values()) {
      Map<Change, KafkaFuture<Void>> started = new LinkedHashMap<>();
      for (Change change : changes) {
        if (change.stage == stage && (!hasFailed || stage == Stage.PASSWORDS)) {
          started.put(change, change.request.get());
        }
      }
      for (Map.Entry<Change, KafkaFuture<Void>> response : started.entrySet()) {
        Change change = response.getKey();
        try {
          response.getValue().get();
          if (change.check != null) {
            awaitPropagation(change.check);
          }
          log.printLine(change.description);
        } catch (ExecutionException e) {
          recordFailure(stage, change.description, e.getCause());
          hasFailed = true;
        }
      }
    }
    return failures;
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
