package io.github.kafkak3s.operations.importer.comparison;

import io.github.kafkak3s.core.diagnostics.Texts;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Formats differences for the console. */
public final class DifferenceSummary {
  private DifferenceSummary() {}

  /**
   * Returns the lines of the summary, grouped by harm, the worst first. No difference is omitted.
   */
  public static List<String> format(List<Difference> differences) {
    Map<Harm, Map<String, Set<String>>> groups = new EnumMap<>(Harm.class);
    for (Difference difference : differences) {
      groups
          .computeIfAbsent(difference.harm(), harm -> new LinkedHashMap<>())
          .computeIfAbsent(difference.text(), text -> new LinkedHashSet<>())
          .add(difference.subject());
    }
    List<String> lines = new ArrayList<>();
    groups.forEach((harm, subjectsByText) -> {
      lines.add(harm.heading() + ":");
      subjectsByText.forEach((text, subjects) -> lines.add("  - " + formatLine(text, subjects)));
    });
    return lines;
  }

  private static String formatLine(String text, Set<String> subjects) {
    String names = String.join(", ", subjects);
    String line = Texts.escapeInvisible(names.isEmpty() ? text : text + ": " + names);
    return line.endsWith(".") ? line : line + ".";
  }
}
