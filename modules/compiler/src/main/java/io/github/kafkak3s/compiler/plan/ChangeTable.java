package io.github.kafkak3s.compiler.plan;

import java.util.ArrayList;
import java.util.List;

/** Formats changes in two columns: the subject and its details. */
final class ChangeTable {
  private static final int MAX_TITLE_WIDTH = 36;
  private static final int MAX_JOINED_LENGTH = 80;

  private ChangeTable() {}

  static List<String> format(List<Change> changes) {
    return format(changes, Integer.MAX_VALUE);
  }

  /** Formats the changes with at most the given number of details each. */
  static List<String> format(List<Change> changes, int maxDetails) {
    int width = 0;
    for (Change change : changes) {
      width = Math.max(width, Math.min(MAX_TITLE_WIDTH, change.title().length()));
    }
    List<String> lines = new ArrayList<>();
    for (Change change : changes) {
      String padding = " ".repeat(Math.max(0, width - change.title().length()));
      String prefix = change.action().sign() + " " + change.title() + padding + "  ";
      for (String text : detailLines(change, maxDetails)) {
        lines.add((prefix + text).stripTrailing());
        prefix = " ".repeat(prefix.length());
      }
    }
    return lines;
  }

  private static List<String> detailLines(Change change, int maxDetails) {
    List<String> texts = change.details().stream().map(Detail::description).toList();
    String joined = String.join("; ", texts);
    if (joined.length() <= MAX_JOINED_LENGTH) {
      return List.of(joined);
    }
    if (texts.size() <= maxDetails) {
      return texts;
    }
    List<String> shortened = new ArrayList<>(texts.subList(0, maxDetails));
    shortened.add("... and " + (texts.size() - maxDetails) + " more");
    return shortened;
  }
}
