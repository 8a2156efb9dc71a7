package io.github.kafkak3s.provision.changes;

import java.util.List;

/** A part of the desired state that a pass has not applied, with the reason. */
public final class Unapplied {
  /** The groups of reasons. */
  public enum State {
    /** The change is applied as soon as the obstacle is gone. */
    WAITING,
    /** The change is possible, but needs the user's consent. */
    HELD,
    /** The change is impossible until the user corrects something. */
    FAILED
  }

  /** The reasons. Their names are part of the report's format, which the status goal reads. */
  public enum Code {
    KAFKA_UNREACHABLE(State.WAITING, "waiting for the cluster: "),
    NOT_COMPARED(State.WAITING, "waiting for the cluster: "),
    RETRYING(State.WAITING, "waiting: "),
    PARTITION_OFFLINE(State.WAITING, "waiting: "),
    SECRET_MISSING(State.WAITING),
    AWAITING_CHECK(State.WAITING),
    LOST_CLUSTER(State.WAITING),
    AWAITING_RESTORE(State.WAITING),
    LEDGER_OFFLINE(State.WAITING),
    AWAITING_CONTROLLERS(State.WAITING),
    AWAITING_BROKER_DEFAULTS(State.WAITING),
    MOVING_REPLICAS(State.WAITING),
    SLOW_MOVE(State.WAITING),
    KEEPS_LESS(State.HELD),
    ABANDONED_HOLD(State.HELD),
    TOPIC_REAPPEARED(State.HELD),
    RETENTION_SUSPENDED(State.HELD),
    MANUAL_DENY(State.HELD),
    MANUAL_QUOTA(State.HELD),
    MANUAL_PASSWORD(State.HELD),
    OVERRIDDEN_QUOTA(State.HELD),
    PASSWORD_LOST(State.FAILED),
    REPEATED_CORRECTION(State.FAILED),
    SUPERSEDED(State.FAILED),
    INVALID_PASSWORD(State.FAILED),
    UNSUPPORTED_OPERATION(State.FAILED),
    TOO_MANY_PARTITIONS(State.FAILED),
    TOO_MANY_REPLICAS(State.FAILED),
    VANISHED(State.FAILED),
    UNFINISHED_RESTORE(State.FAILED),
    MOVE_BLOCKED(State.FAILED),
    PAUSED(State.HELD, "paused: "),
    REJECTED(State.FAILED, "failed: ");

    private final State state;
    private final String logPrefix;

    Code(State state) {
      this(state, "");
    }

    Code(State state, String logPrefix) {
      this.state = state;
      this.logPrefix = logPrefix;
    }
  }

  private final Subject subject;
  private final Code code;
  private final String message;
  private final boolean isRevocation;
  private final List<String> commands;

  public Unapplied(Subject subject, Code code, String message, boolean isRevocation) {
    this(subject, code, message, isRevocation, List.of());
  }

  Unapplied(
      Subject subject, Code code, String message, boolean isRevocation, List<String> commands) {
    this.subject = subject;
    this.code = code;
    this.message = message;
    this.isRevocation = isRevocation;
    this.commands = commands;
  }

  public Subject subject() {
    return subject;
  }

  public Code code() {
    return code;
  }

  public State state() {
    return code.state;
  }

  public String message() {
    return message;
  }

  /** Returns whether Kafka still grants access that the desired state has revoked. */
  public boolean isRevocation() {
    return isRevocation;
  }

  /** Returns whether a revoked permission or a replaced password may still work. */
  boolean mayLeaveAccess() {
    boolean isFailedWrite = code == Code.RETRYING || state() == State.FAILED;
    return isRevocation
        || subject.equals(Subject.USERS)
        || (subject.isUser() && isFailedWrite && code != Code.PASSWORD_LOST);
  }

  /** Returns the command lines of Kafka's tools that remove the difference, if there are any. */
  public List<String> commands() {
    return commands;
  }

  /** Returns a key that is stable across passes, unlike the message of a timeout. */
  public String key() {
    return subject + " " + code;
  }

  /** Returns the line for the log. */
  @Override
  public String toString() {
    return code.logPrefix + message;
  }
}
