package io.github.kafkak3s.core.diagnostics;

import java.util.Collection;
import java.util.List;

/** Formats untrusted input for display in messages. */
public final class Texts {
  private static final int MAX_LENGTH = 60;

  private Texts() {}

  /**
   * Shortens text to 60 characters for a one-line message. Invisible characters are replaced, and
   * non-ASCII spaces are shown as Unicode escapes.
   */
  public static String shortenForDisplay(String text) {
    StringBuilder clean = new StringBuilder();
    int at = 0;
    for (int count = 0; at < text.length() && count < MAX_LENGTH; count++) {
      int c = text.codePointAt(at);
      if (c != ' ' && Character.getType(c) == Character.SPACE_SEPARATOR) {
        appendEscape(clean, c);
      } else {
        clean.appendCodePoint(isHidden(c) ? '\uFFFD' : c);
      }
      at += Character.charCount(c);
    }
    return at < text.length() ? clean.append('…').toString() : clean.toString();
  }

  /** Replaces each invisible character with its Unicode escape. */
  public static String escapeInvisible(String text) {
    StringBuilder visible = new StringBuilder();
    for (int point : text.codePoints().toArray()) {
      if (isHidden(point)) {
        appendEscape(visible, point);
      } else {
        visible.appendCodePoint(point);
      }
    }
    return visible.toString();
  }

  /** Joins names into a phrase such as {@code a}, {@code a and b} or {@code a, b and c}. */
  public static String joinWithAnd(List<String> names) {
    int last = names.size() - 1;
    return last < 1
        ? String.join("", names)
        : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
  }

  /** Puts a name or value in double quotes, without escaping it. */
  public static String quote(String text) {
    return '"' + text + '"';
  }

  /** Quotes each name and joins the names as {@link #joinWithAnd} does. */
  public static String quoteAll(Collection<String> names) {
    return joinWithAnd(names.stream().map(Texts::quote).toList());
  }

  /** Appends the Unicode escape of a code point. */
  public static void appendEscape(StringBuilder out, int point) {
    out.append("\\u%04x".formatted(point));
  }

  /**
   * Returns whether a code point is a control, format, separator or surrogate character, or a
   * noncharacter.
   */
  public static boolean isHidden(int point) {
    return switch (Character.getType(point)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.SURROGATE -> true;
      default -> (point & 0xFFFE) == 0xFFFE || point >= 0xFDD0 && point <= 0xFDEF;
    };
  }
}
