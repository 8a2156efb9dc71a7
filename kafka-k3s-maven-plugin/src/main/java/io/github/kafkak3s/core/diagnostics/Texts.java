package io.github.kafkak3s.core.diagnostics;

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
    StringBuilder clean = new StringBuilder(Math.min(text.length(), MAX_LENGTH + 1));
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
    int length = text.length();
    int at = 0;
    // Fast path for printable ASCII.
    while (at < length && text.charAt(at) >= 0x20 && text.charAt(at) < 0x7F) {
      at++;
    }
    while (at < length && !isHidden(text.codePointAt(at))) {
      at += Character.charCount(text.codePointAt(at));
    }
    if (at == length) {
      return text;
    }
    StringBuilder visible = new StringBuilder(length + 8).append(text, 0, at);
    while (at < length) {
      int c = text.codePointAt(at);
      if (isHidden(c)) {
        appendEscape(visible, c);
      } else {
        visible.appendCodePoint(c);
      }
      at += Character.charCount(c);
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

  /** Appends the Unicode escape of a code point. */
  public static void appendEscape(StringBuilder out, int point) {
    String digits = Integer.toHexString(point);
    out.append("\\u").append("0".repeat(Math.max(0, 4 - digits.length()))).append(digits);
  }

  /**
   * Returns whether a code point is a control, format, separator or surrogate character, or a
   * noncharacter.
   */
  public static boolean isHidden(int point) {
    if (point < 0x7F) {
      return point < 0x20;
    }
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
