package io.github.kafkak3s.manifests.objects;

import io.github.kafkak3s.core.diagnostics.Digits;
import java.util.OptionalInt;

/**
 * Parses a Kubernetes pod count, which is a number such as {@code 1} or a percentage such as
 * {@code 25%}.
 */
public final class PodCountParser {
  private static final int MAX_DIGITS = 6;

  private PodCountParser() {}

  /**
   * Returns the number of pods, or empty if the text is neither a number nor a percentage.
   *
   * @param pods the total number of pods
   */
  public static OptionalInt parse(String text, int pods, boolean isRoundedUp) {
    boolean isPercentage = text.endsWith("%");
    int number = Digits.parseOrMinusOne(
        isPercentage ? text.substring(0, text.length() - 1) : text, MAX_DIGITS);
    if (number < 0) {
      return OptionalInt.empty();
    }
    long hundredfold = (long) number * pods + (isRoundedUp ? 99 : 0);
    return OptionalInt.of(
        isPercentage ? (int) Math.min(hundredfold / 100, Integer.MAX_VALUE) : number);
  }
}
