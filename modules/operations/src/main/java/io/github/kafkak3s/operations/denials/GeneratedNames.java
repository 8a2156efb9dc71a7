package io.github.kafkak3s.operations.denials;

import java.util.regex.Pattern;

/** Recognizes names of topics, groups and transactional ids that differ in each run. */
final class GeneratedNames {
  private static final String UUID = "\\p{XDigit}{8}(-?\\p{XDigit}{4}){3}-?\\p{XDigit}{12}";

  /**
   * Seconds since 1970, or a finer unit. Other numbers of up to 12 digits are probably fixed ids.
   */
  private static final String CLOCK_VALUE = "(?<![0-9])(1[6-9][0-9]{8}|[1-9][0-9]{12,})(?![0-9])";

  private static final String DATE_AND_TIME =
      "20[0-9]{2}-?[01][0-9]-?[0-3][0-9][T_-][0-2][0-9][:.-]?[0-5][0-9]";
  private static final Pattern SUFFIX =
      Pattern.compile("(" + String.join("|", UUID, CLOCK_VALUE, DATE_AND_TIME) + ").*");

  private GeneratedNames() {}

  static boolean isGenerated(String name) {
    return SUFFIX.matcher(name).find();
  }

  /** Returns the text before the first UUID or timestamp, or the whole name if it has neither. */
  static String fixedPrefix(String name) {
    return SUFFIX.matcher(name).replaceFirst("");
  }

  /** Returns the name, or a prefix with {@code *} that matches the name in every run. */
  static String toPattern(String name) {
    return SUFFIX.matcher(name).replaceFirst("*");
  }
}
