package io.github.kafkak3s.faults.schedule;

import java.util.Locale;

/** The first word of a step. tools/lab/fault-test.md describes each verb. */
public sealed interface Verb permits Action, Fault {
  /** A pattern for {@code all}, {@code 1,2}, a variable, or all nodes except some: {@code !$x}. */
  String NODES = "(all|!?([1-4](,[1-4])*|\\$[a-z]+))";

  String DURATION = "[0-9]{1,5}[smhd]";

  /** A pattern for a positive number with an optional binary unit, such as {@code 3500M}. */
  String SIZE = "[1-9][0-9]{0,5}[KMG]?";

  String name();

  /** Returns the regular expression that the arguments must match. */
  String syntax();

  default String keyword() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
