package io.github.kafkak3s.tasks.lint;

/** The purpose of a lint run. */
public enum LintMode {
  /** Reports all findings, and computes the failures that each cluster tolerates. */
  REPORT,
  /** Only decides whether another goal may proceed. */
  GATE
}
