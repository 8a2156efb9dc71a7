package io.github.kafkak3s.operations.status.model;

import java.util.OptionalInt;

/**
 * The controller quorum.
 *
 * @param leader the id of the active controller
 * @param voters the number of voters; 0 if unknown
 */
public record Quorum(boolean isKnown, OptionalInt leader, int voters) {
  public static final Quorum UNKNOWN = new Quorum(false, OptionalInt.empty(), 0);

  /** Creates a quorum from Kafka's leader id, which is negative if there is no leader. */
  public static Quorum of(int leaderId, int voters) {
    return new Quorum(true, leaderId < 0 ? OptionalInt.empty() : OptionalInt.of(leaderId), voters);
  }
}
