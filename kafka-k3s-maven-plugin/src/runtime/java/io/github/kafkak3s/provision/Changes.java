package io.github.kafkak3s.provision;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.TimeoutException;

/** What differs between the desired state and the cluster. */
final class Changes {
  /** The order of changes. */
  enum Stage {
    /** New ACLs that deny, and topics to delete, whose names may collide with new ones. */
    RESTRICT,
    /** Everything else. */
    SET,
    /** Old ACLs that deny. */
    RELAX,
    /** Passwords: users can connect once everything that they need exists. */
    ADMIT,
    /** May have to wait until every node runs the new release. */
    RAISE
  }

  /** Returns whether a change has reached the brokers. */
  interface Look {
    boolean isKnown() throws ExecutionException, InterruptedException;
  }

  private static final class Change {
    private final Stage stage;
    private final String text;
    private final Supplier<KafkaFuture<Void>> action;
    private final Look look;
    private KafkaFuture<Void> done;

    private Change(Stage stage, String text, Supplier<KafkaFuture<Void>> action, Look look) {
      this.stage = stage;
      this.text = text;
      this.action = action;
      this.look = look;
    }
  }

  private static final Look AT_ONCE = () -> true;

  private static final long LOOK_MILLIS = 1_000;

  private static final int MAX_LOOKS = 30;

  private final List<Change> changes = new ArrayList<>();
  private final List<String> impossible = new ArrayList<>();
  private final Map<String, Throwable> failed = new LinkedHashMap<>();

  /**
   * Adds a change.
   *
   * @param text one line that says it
   */
  void add(Stage stage, String text, Supplier<KafkaFuture<Void>> change) {
    add(stage, text, change, AT_ONCE);
  }

  /** Adds a change that is done when the brokers know of it. */
  void add(Stage stage, String text, Supplier<KafkaFuture<Void>> change, Look look) {
    changes.add(new Change(stage, text, change, look));
  }

  /** Adds a comparison that has failed; changes that do not depend on it are made. */
  void fail(String text, Throwable cause) {
    failed.put(text, cause);
  }

  /** Adds a change that Kafka cannot make, with what to do instead. */
  void refuse(String text) {
    impossible.add(text);
  }

  /** Returns the changes that Kafka cannot make. */
  List<String> impossible() {
    return impossible;
  }

  /**
   * Makes the changes, those of one stage at the same time, and prints a line for each that is
   * done.
   *
   * @return those that have failed, each with its cause
   */
  Map<String, Throwable> make(PrintStream out) throws InterruptedException {
    boolean isStopped = false;
    for (Stage stage : Stage.values()) {
      // A topic that fails is no reason to keep users out.
      boolean isNext = !isStopped || stage == Stage.ADMIT;
      List<Change> started = new ArrayList<>();
      for (Change change : changes) {
        if (change.stage == stage && isNext) {
          change.done = change.action.get();
          started.add(change);
        }
      }
      for (Change change : started) {
        try {
          change.done.get();
          await(change.look);
          out.println(change.text);
        } catch (ExecutionException e) {
          failed.put(change.text, e.getCause());
          isStopped = true;
        }
      }
    }
    return failed;
  }

  private static void await(Look look) throws ExecutionException, InterruptedException {
    for (int looks = 0; look != AT_ONCE; looks++) {
      if (looks == MAX_LOOKS) {
        throw new ExecutionException(
            new TimeoutException("the change has not reached the brokers yet"));
      }
      Thread.sleep(LOOK_MILLIS);
      if (look.isKnown()) {
        return;
      }
    }
  }
}
