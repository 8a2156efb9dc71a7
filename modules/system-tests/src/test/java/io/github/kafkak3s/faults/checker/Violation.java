package io.github.kafkak3s.faults.checker;

import io.github.kafkak3s.faults.history.History;

/** A broken promise, with the time at which the history shows it. */
public record Violation(Rule rule, long time, String message) {
  public String describe(History history) {
    return "%s at %s s: %s".formatted(rule.keyword(), (time - history.start()) / 1000, message);
  }
}
