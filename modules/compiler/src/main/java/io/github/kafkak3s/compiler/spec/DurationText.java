package io.github.kafkak3s.compiler.spec;

import io.github.kafkak3s.core.yaml.Json;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses and formats the durations of kafka.yaml, such as {@code 90m}, {@code 1h30m}, {@code 1.5
 * hours}, {@code 2w} or {@code PT1H}. Months and years are not units, because their length varies.
 */
final class DurationText {
  private static final int MAX_LENGTH = 60;
  private static final Pattern TERM =
      Pattern.compile(" *([0-9]{1,13}(?:\\.[0-9]{1,3})?) *([a-z]+) *");

  /** Matches ISO 8601 durations without years and months. */
  private static final Pattern ISO_8601 =
      Pattern.compile("p((?:[0-9.]+[wd])*)(?:t((?:[0-9.]+[hms])+))?");

  private static final Pattern MONTHS_OR_YEARS =
      Pattern.compile("(?i).*[0-9] *(?:mo|months?|y|yrs?|years?)(?![a-z]).*|p[^t]*[my].*");

  /** The units in descending order. The first name of each is its short form. */
  private enum Unit {
    WEEK(Duration.ofDays(7), "w", "wk", "wks", "week", "weeks"),
    DAY(Duration.ofDays(1), "d", "day", "days"),
    HOUR(Duration.ofHours(1), "h", "hr", "hrs", "hour", "hours"),
    MINUTE(Duration.ofMinutes(1), "m", "min", "mins", "minute", "minutes"),
    SECOND(Duration.ofSeconds(1), "s", "sec", "secs", "second", "seconds"),
    MILLISECOND(Duration.ofMillis(1), "ms", "millisecond", "milliseconds");

    private final long millis;

    // List.of returns an immutable list.
    @SuppressWarnings("ImmutableEnumChecker")
    private final List<String> names;

    Unit(Duration length, String... names) {
      this.millis = length.toMillis();
      this.names = List.of(names);
    }
  }

  private DurationText() {}

  /**
   * Parses a duration of whole milliseconds, ignoring case. Returns empty unless every number has a
   * unit and the units are in descending order.
   */
  static Optional<Duration> parse(String text) {
    if (text.length() > MAX_LENGTH) {
      return Optional.empty();
    }
    String terms = text.toLowerCase(Locale.ROOT);
    Matcher iso = ISO_8601.matcher(terms);
    if (iso.matches()) {
      terms = iso.group(1) + (iso.group(2) == null ? "" : iso.group(2));
    }
    Matcher term = TERM.matcher(terms);
    List<Unit> allowedUnits = List.of(Unit.values());
    BigDecimal millis = BigDecimal.ZERO;
    do {
      if (!term.lookingAt()) {
        return Optional.empty();
      }
      Optional<Unit> unit = allowedUnits.stream()
          .filter(each -> each.names.contains(term.group(2)))
          .findFirst();
      if (unit.isEmpty()) {
        return Optional.empty();
      }
      allowedUnits =
          allowedUnits.subList(allowedUnits.indexOf(unit.get()) + 1, allowedUnits.size());
      millis =
          millis.add(new BigDecimal(term.group(1)).multiply(BigDecimal.valueOf(unit.get().millis)));
      term.region(term.end(), terms.length());
    } while (term.regionStart() < terms.length());
    try {
      return Optional.of(Duration.ofMillis(millis.longValueExact()));
    } catch (ArithmeticException e) {
      return Optional.empty();
    }
  }

  /** Formats a duration with the largest unit up to days that divides it. */
  static String format(Duration duration) {
    long millis = duration.toMillis();
    for (Unit unit : List.of(Unit.DAY, Unit.HOUR, Unit.MINUTE, Unit.SECOND)) {
      if (millis != 0 && millis % unit.millis == 0) {
        return millis / unit.millis + unit.names.get(0);
      }
    }
    return millis == 0 ? "0s" : millis + "ms";
  }

  /** Returns whether a duration has only the unit {@code m}, which restic reads as months. */
  static boolean mayMeanMonths(String text) {
    return text.matches(" *[0-9]{1,2} *[mM] *");
  }

  /** Returns whether a text is a duration in months or years. */
  static boolean hasMonthsOrYears(String text) {
    return text.length() <= MAX_LENGTH && MONTHS_OR_YEARS.matcher(text).matches();
  }

  /** Returns the help for a text that {@link #parse} rejects. */
  static String syntaxHelp(String text) {
    return hasMonthsOrYears(text)
        ? "write a number of days, such as 30d, because months and years vary in length"
        : "write a number and a unit (s, m, h, d or w), such as 90s, 12h or 14d";
  }

  /** Returns a JSON Schema that accepts every duration, and rejects a number without a unit. */
  static Map<String, Object> schema() {
    return Json.object("type", "string", "pattern", "^(?:[0-9.]+ *[A-Za-z]|[Pp][Tt0-9])");
  }
}
