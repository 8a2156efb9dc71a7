package io.github.kafkak3s.operations.status.model;

/** The reason why a broker's agent has left a partition offline. The agent reports these names. */
public enum ElectionObstacle {
  /** Kafka has rejected a step of the election. */
  REJECTED,
  /** A running broker did not answer for its replica. */
  UNREADABLE,
  /** The best running replica may lack a committed record of another running replica. */
  CONFLICT,
  /** A replica that is not running may have the only copy of an acknowledged record. */
  UNPROVEN,
  /** A held broker has a better log than the running replicas. */
  HELD_REPLICA
}
