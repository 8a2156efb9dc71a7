package io.github.kafkak3s.core.yaml;

import java.util.stream.IntStream;

/** A lazily built index of the lines in a text. */
final class TextLines {
  private final String text;
  private int[] starts;

  TextLines(String text) {
    this.text = text;
  }

  /**
   * Returns the 1-based column of the first non-space character after the given line, or 1 if there
   * is none.
   */
  int firstColumnBelow(int line) {
    if (starts == null) {
      starts = computeLineStartOffsets();
    }
    for (int below = line + 1; below < starts.length; below++) {
      int at = starts[below];
      while (text.startsWith(" ", at)) {
        at++;
      }
      if (at < text.length() && text.charAt(at) != '\n' && text.charAt(at) != '\r') {
        return at - starts[below] + 1;
      }
    }
    return 1;
  }

  private int[] computeLineStartOffsets() {
    IntStream.Builder found = IntStream.builder().add(0);
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      boolean lineFeed = c == '\n';
      boolean loneReturn = c == '\r' && (i + 1 == text.length() || text.charAt(i + 1) != '\n');
      if (lineFeed || loneReturn || c == '\u0085' || c == '\u2028' || c == '\u2029') {
        found.add(i + 1);
      }
    }
    return found.build().toArray();
  }
}
