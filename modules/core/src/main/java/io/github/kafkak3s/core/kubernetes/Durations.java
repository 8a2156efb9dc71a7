package io.github.kafkak3s.core.kubernetes;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses and formats durations like Go's {@code time.Duration}, the form that the API server
 * stores.
 */
public final class Durations {
  private static final Pattern HOURS_MINUTES_SECONDS =
      Pattern.compile("(?:([0-9]{1,9})h)?(?:([0-9]{1,9})m)?(?:([0-9]{1,9})s)?");

  private Durations() {}

  /**
   * Returns the stored form of a duration, such as {@code 1h0m0s} for {@code 60m}. Returns empty
   * unless the text consists of whole hours, minutes and seconds.
   */
  public static Optional<String> toCanonicalForm(String text) {
    OptionalLong whole = parseSeconds(text);
    if (whole.isEmpty()) {
      return Optional.empty();
    }
    long seconds = whole.getAsLong();
    String rest = seconds % 60 + "s";
    if (seconds >= 3600) {
      rest = seconds / 3600 + "h" + seconds / 60 % 60 + "m" + rest;
    } else if (seconds >= 60) {
      rest = seconds / 60 + "m" + rest;
    }
    return Optional.of(rest);
  }

  /**
   * Parses a duration that consists of whole hours, minutes and seconds, and returns it in seconds.
   */
  public static OptionalLong parseSeconds(String text) {
    Matcher parts = HOURS_MINUTES_SECONDS.matcher(text);
    if (text.isEmpty() || !parts.matches()) {
      return OptionalLong.empty();
    }
    long seconds = 0;
    for (int i = 1; i <= 3; i++) {
      seconds = seconds * 60 + (parts.group(i) == null ? 0 : Long.parseLong(parts.group(i)));
    }
    return OptionalLong.of(seconds);
  }
}
