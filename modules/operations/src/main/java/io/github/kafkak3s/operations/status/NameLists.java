package io.github.kafkak3s.operations.status;

import io.github.kafkak3s.core.diagnostics.Texts;
import java.util.Comparator;
import java.util.List;

/** Formats lists of names for messages, such as {@code a, b and c}. */
final class NameLists {
  /** Orders names alphabetically, but puts {@code kafka-2} before {@code kafka-10}. */
  static final Comparator<String> NATURAL_ORDER = Comparator.comparing(
          (String name) -> name.replaceFirst("[0-9]+$", ""))
      .thenComparingInt(String::length)
      .thenComparing(Comparator.naturalOrder());

  private static final int MAX_NAMES = 6;

  private NameLists() {}

  /** Returns {@code a}, {@code a and b} or {@code a, b and c}. Long lists are truncated. */
  static String joinNames(List<String> names) {
    if (names.size() > MAX_NAMES) {
      return String.join(", ", names.subList(0, MAX_NAMES - 1)) + " and "
          + (names.size() - MAX_NAMES + 1) + " more";
    }
    return Texts.joinWithAnd(names);
  }

  /** Returns {@code Node a} or {@code Nodes a and b}. */
  static String nounWithNames(String noun, List<String> names) {
    return noun + (names.size() == 1 ? " " : "s ") + joinNames(names);
  }
}
