package io.github.kafkak3s.faults.checker;

import io.github.kafkak3s.faults.history.History;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Finds the violations of every {@link Rule} in a history. */
public final class Checker {
  private Checker() {}

  /** Returns the violations, earliest first. */
  public static List<Violation> check(History history) {
    List<Violation> violations = new ArrayList<>();
    violations.addAll(new RecordCheck(history).violations());
    violations.addAll(new TransactionCheck(history).violations());
    violations.addAll(new GroupCheck(history).violations());
    long damageFoundAt =
        violations.stream().mapToLong(Violation::time).min().orElse(Long.MAX_VALUE);
    violations.addAll(new StatusCheck(history, damageFoundAt).violations());
    violations.addAll(new PauseCheck(history).violations());
    violations.addAll(new RestartCheck(history).violations());
    violations.addAll(new EvictionCheck(history).violations());
    return violations.stream().sorted(Comparator.comparingLong(Violation::time)).toList();
  }

  /** Returns whether a client has exceeded its pause limit. This is cheap enough for polling. */
  public static boolean exceedsPauseLimit(History history) {
    return !new PauseCheck(history).violations().isEmpty();
  }
}
