package io.github.kafkak3s.node.election;

/**
 * The reason why an offline partition got no leader. The names are part of the usage report, which
 * the status goal reads.
 */
public enum Obstacle {
  /** A replica that is not running may have the only copy of an acknowledged record. */
  UNPROVEN("the agent cannot prove that a running replica has all records"),
  /** The best running replica may lack a committed record of another running replica. */
  CONFLICT("the logs of its running replicas conflict"),
  /** A running broker did not answer for its replica. */
  UNREADABLE("a running replica cannot be read"),
  /** Kafka would not elect the best replica, as when a broker is cordoned or unregistered. */
  REJECTED("Kafka has rejected a step of the election"),
  /** A requested election would discard records that a held or loading broker has intact. */
  HELD_REPLICA("a broker that has not started yet has a more complete replica");

  private final String cause;

  Obstacle(String cause) {
    this.cause = cause;
  }

  String cause() {
    return cause;
  }
}
