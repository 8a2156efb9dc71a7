package io.github.kafkak3s.lint.report;

/** Formats numbers for reports, independently of the locale. */
public final class NumberFormat {
  private NumberFormat() {}

  /** Formats a count with thousands separators, such as {@code 12,480}. */
  public static String formatCount(long number) {
    StringBuilder digits = new StringBuilder(Long.toString(number));
    int first = number < 0 ? 1 : 0;
    for (int at = digits.length() - 3; at > first; at -= 3) {
      digits.insert(at, ',');
    }
    return digits.toString();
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
    return formatDecimal(ms / 1000.0) + " s";
  }

  /** Formats a number with one decimal place, such as {@code 12.5}. */
  public static String formatDecimal(double number) {
    long tenths = Math.round(Math.abs(number) * 10);
    return (number < 0 && tenths != 0 ? "-" : "") + tenths / 10 + "." + tenths % 10;
  }
}
