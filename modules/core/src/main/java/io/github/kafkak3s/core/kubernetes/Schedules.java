package io.github.kafkak3s.core.kubernetes;

import io.github.kafkak3s.core.diagnostics.Digits;
import java.util.Locale;

/**
 * Validates CronJob schedules. The syntax follows the Kubernetes documentation page "CronJob" and
 * the standard parser of robfig/cron.
 */
public final class Schedules {
  private static final int[] FIELD_MINIMUMS = {0, 0, 1, 1, 0};
  private static final int[] FIELD_MAXIMUMS = {59, 23, 31, 12, 6};
  private static final String MONTHS = "jan feb mar apr may jun jul aug sep oct nov dec ";
  private static final String DAYS = "sun mon tue wed thu fri sat ";

  private Schedules() {}

  /** Returns whether Kubernetes accepts a schedule. */
  public static boolean isValidSchedule(String text) {
    if (text.matches("@(yearly|annually|monthly|weekly|daily|midnight|hourly)")) {
      return true;
    }
    if (text.startsWith("@every ")) {
      return text.length() > 8;
    }
    String[] fields = text.trim().split("\\s+");
    if (fields.length != FIELD_MINIMUMS.length) {
      return false;
    }
    for (int i = 0; i < fields.length; i++) {
      for (String part : fields[i].split(",", -1)) {
        if (!isValidPart(part, i)) {
          return false;
        }
      }
    }
    return true;
  }

  private static boolean isValidPart(String part, int field) {
    int slash = part.indexOf('/');
    String range = slash < 0 ? part : part.substring(0, slash);
    if (slash >= 0 && Digits.parseOrMinusOne(part.substring(slash + 1), 4) < 1) {
      return false;
    }
    if (range.equals("*") || range.equals("?")) {
      return true;
    }
    int hyphen = range.indexOf('-');
    int first = parseFieldValue(hyphen < 0 ? range : range.substring(0, hyphen), field);
    int last = hyphen < 0 ? first : parseFieldValue(range.substring(hyphen + 1), field);
    return first >= FIELD_MINIMUMS[field] && last >= first && last <= FIELD_MAXIMUMS[field];
  }

  private static int parseFieldValue(String text, int field) {
    String names = field == 3 ? MONTHS : field == 4 ? DAYS : "";
    int at = text.length() == 3 ? names.indexOf(text.toLowerCase(Locale.ROOT) + " ") : -1;
    return at >= 0 ? at / 4 + FIELD_MINIMUMS[field] : Digits.parseOrMinusOne(text, 4);
  }
}
