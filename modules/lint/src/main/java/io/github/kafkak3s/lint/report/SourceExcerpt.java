package io.github.kafkak3s.lint.report;

import io.github.kafkak3s.core.diagnostics.SecretMask;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Formats the source line at a location, with a marker under the column. */
final class SourceExcerpt {
  private static final int MAX_WIDTH = 120;
  private static final int COLUMNS_BEFORE_MARKER = 40;

  private final Function<String, Optional<String>> sources;
  private String file = "";
  private String[] lines = {};

  /**
   * Creates a formatter.
   *
   * @param sources a function that returns the content of a file, given the file name in a source
   *     location, or empty if the file is unavailable
   */
  SourceExcerpt(Function<String, Optional<String>> sources) {
    this.sources = sources;
  }

  /**
   * Returns the source line and its marker line, or an empty list if the line does not exist.
   *
   * @param isSecret whether the line is in a Secret, so that its value must be masked
   */
  List<String> lines(SourceLocation location, boolean isSecret) {
    loadFileIfChanged(location.file());
    if (location.line() < 1 || location.line() > lines.length) {
      return List.of();
    }
    String raw = lines[location.line() - 1];
    String before = location.line() > 1 ? lines[location.line() - 2] : "";
    String shown = toSingleColumnCharacters(SecretMask.mask(raw, before, isSecret));
    int column = Math.min(Math.max(location.column(), 1), Math.max(countColumns(shown), 1));
    int start = Math.max(0, column - 1 - COLUMNS_BEFORE_MARKER);
    start = countColumns(shown) <= MAX_WIDTH ? 0 : start;
    String cut = clipToWidth(shown, start);
    String number = Integer.toString(location.line());
    String margin = " ".repeat(number.length());
    int mark = column - 1 - start + (start > 0 ? 1 : 0);
    return List.of(
        "  " + number + " | " + cut,
        "  " + margin + " | " + " ".repeat(mark) + "^".repeat(lengthOfWord(cut, mark)));
  }

  private void loadFileIfChanged(String name) {
    if (!file.equals(name)) {
      file = name;
      lines = sources.apply(name).map(text -> text.split("\r\n|\n|\r", -1)).orElse(new String[0]);
    }
  }

  /**
   * Replaces tabs and invisible characters with single-column characters, so that the marker lines
   * up.
   */
  private static String toSingleColumnCharacters(String text) {
    StringBuilder shown = new StringBuilder(text.length());
    text.replace('\t', ' ')
        .codePoints()
        .forEach(c -> shown.appendCodePoint(Texts.isHidden(c) ? 0xFFFD : c));
    return shown.toString().stripTrailing();
  }

  private static int countColumns(String text) {
    return text.codePointCount(0, text.length());
  }

  private static String clipToWidth(String text, int start) {
    int columns = countColumns(text);
    int end = Math.min(columns, start + MAX_WIDTH);
    String middle =
        text.substring(text.offsetByCodePoints(0, start), text.offsetByCodePoints(0, end));
    return (start > 0 ? "…" : "") + middle + (end < columns ? "…" : "");
  }

  private static int lengthOfWord(String text, int column) {
    int[] points = text.codePoints().toArray();
    int end = column;
    while (end < points.length && !Character.isWhitespace(points[end])) {
      end++;
    }
    while (end > column + 1 && (points[end - 1] == ':' || points[end - 1] == ',')) {
      end--;
    }
    return Math.max(1, end - column);
  }
}
