package io.github.kafkak3s.lint.report;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;

/** Formats numbers for reports, independently of the locale. */
public final class NumberFormat {
  private NumberFormat() {}

  /** Formats a count with thousands separators, such as {@code 12,480}. */
  public static String formatCount(long number) {
    return java.text.NumberFormat.getIntegerInstance(Locale.ROOT).format(number);
  }

  /** Formats a count with a singular or plural noun, such as {@code 1 pod} or {@code 3 pods}. */
  public static String countWithNoun(long number, String noun) {
    return formatCount(number) + " " + noun + (number == 1 ? "" : "s");
  }

  /** Formats a duration in a suitable unit, such as {@code 40 ms} or {@code 9.4 s}. */
  public static String formatDuration(long ms) {
    return ms > -1000 && ms < 1000 ? ms + " ms" : formatSeconds(ms);
  }

  /** Formats a duration in seconds, such as {@code 0.4 s}. */
  public static String formatSeconds(long ms) {
    return BigDecimal.valueOf(ms, 3).setScale(1, RoundingMode.HALF_UP) + " s";
  }
}
