package io.github.kafkak3s.sequences;

import io.github.kafkak3s.Polling;
import java.util.concurrent.Callable;
import org.awaitility.core.ConditionTimeoutException;

/** A broken invariant. */
final class Violation extends Exception {
  private static final long serialVersionUID = 1;

  enum Kind {
    RECORDS_DELETED,
    LAST_BACKUP_PRUNED,
    FALSE_SUCCESS,
    ACCESS_NOT_REVOKED,
    NO_CONVERGENCE,
    TIMEOUT
  }

  private final Kind kind;

  Violation(Kind kind, String message) {
    super(kind + ": " + message);
    this.kind = kind;
  }

  Kind kind() {
    return kind;
  }

  /** Polls until the condition holds, and throws a violation if it never does. */
  static void await(String description, Callable<Boolean> condition) throws Exception {
    try {
      Polling.until(description, condition);
    } catch (ConditionTimeoutException e) {
      throw new Violation(Kind.TIMEOUT, "still waiting for " + description);
    }
  }
}
