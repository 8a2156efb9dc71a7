package io.github.kafkak3s.operations.status.text;

import io.github.kafkak3s.core.diagnostics.Texts;
import java.util.Comparator;
import java.util.List;

/** Formats lists of names for messages, such as {@code a, b and c}. */
public final class NameLists {
  /** Orders names alphabetically, but puts {@code kafka-2} before {@code kafka-10}. */
  public static final Comparator<String> NATURAL_ORDER = Comparator.comparing(
          (String name) -> name.replaceFirst("[0-9]+$", ""))
      .thenComparingInt(String::length)
      .thenComparing(Comparator.naturalOrder());

  private static final int MAX_NAMES = 6;

  private NameLists() {}

  /** Returns {@code a}, {@code a and b} or {@code a, b and c}. Long lists are truncated. */
  public static String joinNames(List<String> names) {
    if (names.size() > MAX_NAMES) {
      return String.join(", ", names.subList(0, MAX_NAMES - 1)) + " and "
          + (names.size() - MAX_NAMES + 1) + " more";
    }
    return Texts.joinWithAnd(names);
  }

  /** Returns {@code Node a} or {@code Nodes a and b}. */
  public static String nounWithNames(String noun, List<String> names) {
    return noun + (names.size() == 1 ? " " : "s ") + joinNames(names);
  }

  /**
   * Returns the start of a sentence about Kubernetes nodes, with the singular or plural verb as
   * needed, such as {@code Nodes a and b are}.
   */
  public static String nodesWithVerb(List<String> nodes, String singularVerb, String pluralVerb) {
    return (nodes.isEmpty() ? "A node" : nounWithNames("Node", nodes)) + " "
        + (nodes.size() > 1 ? pluralVerb : singularVerb);
  }

  /** Returns {@code topic "a"} or {@code topics "a" and "b"}. */
  public static String nounWithQuotedNames(String noun, List<String> names) {
    return nounWithNames(noun, names.stream().map(Texts::quote).toList());
  }
}
