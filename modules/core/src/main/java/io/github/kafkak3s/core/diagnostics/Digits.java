package io.github.kafkak3s.core.diagnostics;

/** Parses numbers with ASCII digits only, rejecting the digits of other scripts. */
public final class Digits {
  private Digits() {}

  /**
   * Parses a number of at most {@code maxDigits} digits, or returns -1 if the text is not such a
   * number.
   */
  public static int parseOrMinusOne(String text, int maxDigits) {
    return isNumber(text, maxDigits) ? Integer.parseInt(text) : -1;
  }

  /** Returns whether the text consists of 1 to {@code maxDigits} ASCII digits. */
  public static boolean isNumber(String text, int maxDigits) {
    return !text.isEmpty() && text.length() <= maxDigits && containsOnlyDigits(text);
  }

  /** Returns whether the text contains only ASCII digits; true for an empty string. */
  public static boolean containsOnlyDigits(String text) {
    return text.chars().allMatch(c -> c >= '0' && c <= '9');
  }
}
