package io.github.kafkak3s.lint.report;

import io.github.kafkak3s.core.diagnostics.Texts;
import java.util.ArrayList;
import java.util.List;

/**
 * Truncates and wraps untrusted text from manifests and brokers for display. Invisible characters
 * are escaped with {@link Texts#escapeInvisible}.
 */
public final class UntrustedText {
  /** The maximum width of a console line. */
  public static final int MAX_WIDTH = 100;

  private UntrustedText() {}

  /** Escapes invisible characters and truncates the text to {@code maxLength} characters. */
  public static String escapeAndTruncate(String text, int maxLength) {
    if (text.codePointCount(0, text.length()) <= maxLength) {
      return Texts.escapeInvisible(text);
    }
    return Texts.escapeInvisible(text.substring(0, text.offsetByCodePoints(0, maxLength))) + "…";
  }

  /**
   * Word-wraps a text to 100 columns.
   *
   * @param start the prefix of the first line
   * @param indent the number of spaces before each following line
   */
  public static List<String> wordWrap(String start, int indent, String text) {
    List<String> lines = new ArrayList<>();
    StringBuilder line = new StringBuilder(start);
    boolean isFirst = true;
    for (String word : Texts.escapeInvisible(text).split(" ")) {
      if (!isFirst && line.length() + 1 + word.length() > MAX_WIDTH) {
        lines.add(line.toString());
        line = new StringBuilder(" ".repeat(indent));
        isFirst = true;
      }
      line.append(isFirst ? "" : " ").append(word);
      isFirst = false;
    }
    lines.add(line.toString());
    return lines;
  }

  /** Replaces unpaired surrogates so that the text can be encoded as UTF-8. */
  public static String replaceUnpairedSurrogates(String text) {
    StringBuilder whole = new StringBuilder(text.length());
    text.codePoints().forEach(point -> whole.appendCodePoint(isSurrogate(point) ? 0xFFFD : point));
    return whole.toString();
  }

  private static boolean isSurrogate(int codePoint) {
    return codePoint >= 0xD800 && codePoint <= 0xDFFF;
  }
}
