package io.github.kafkak3s.core.diagnostics;

/**
 * An automatic edit of kafka.yaml that resolves a finding. A finding has a fix only if the edit is
 * unambiguous. If the user has a choice, the help text describes the options instead.
 */
public sealed interface Fix {
  /** Removes an entry or comment that has no effect. */
  record Remove() implements Fix {}

  /**
   * Sets a field or property to its only valid value.
   *
   * @param name the field or property name; nothing is edited if the finding points to a different
   *     key
   * @param value the new value
   */
  record Replace(String name, String value) implements Fix {}

  /**
   * Decrements a number, but not below two.
   *
   * @param name the field or property name, or its suffix
   */
  record Decrement(String name) implements Fix {}
}
