package io.github.kafkak3s.operations.status.text;

import io.github.kafkak3s.core.diagnostics.Texts;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Formats lines for the console. */
public final class Lines {
  private static final int MAX_LENGTH = 400;

  private Lines() {}

  /** Makes a line safe to print by escaping control characters and truncating it. */
  public static String escapeAndTruncate(String line) {
    String visible = Texts.escapeInvisible(line.strip());
    return visible.codePointCount(0, visible.length()) <= MAX_LENGTH
        ? visible
        : visible.substring(0, visible.offsetByCodePoints(0, MAX_LENGTH)) + "…";
  }

  /**
   * Formats rows as a table with aligned columns. Returns an empty list if there is only a header
   * row.
   */
  public static List<String> formatTable(List<List<String>> rows) {
    if (rows.size() < 2) {
      return List.of();
    }
    String format = IntStream.range(0, rows.get(0).size())
        .map(i -> rows.stream()
            .mapToInt(row -> Texts.escapeInvisible(row.get(i)).length())
            .max()
            .orElse(0))
        .mapToObj(width -> "%-" + (width + 2) + "s")
        .collect(Collectors.joining());
    return rows.stream()
        .map(row -> "  "
            + format
                .formatted(row.stream().map(Texts::escapeInvisible).toArray())
                .stripTrailing())
        .toList();
  }

  /** Puts each sentence on a line of its own if the text would otherwise be truncated. */
  public static String splitIfLong(String sentences) {
    return sentences.length() > MAX_LENGTH ? sentences.replace(". ", ".\n") : sentences;
  }
}
