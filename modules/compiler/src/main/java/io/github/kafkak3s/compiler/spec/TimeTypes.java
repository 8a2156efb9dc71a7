package io.github.kafkak3s.compiler.spec;

import static io.github.kafkak3s.core.diagnostics.InputRules.WRONG_TYPE;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.Json;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The value types for times and durations. Each type accepts the common spellings of a value, and
 * rejects an ambiguous value with its cause.
 */
final class TimeTypes {
  /** A point in time. The time zone is required, so that the result does not depend on the host. */
  static final ValueType<Instant> TIMESTAMP = new TimestampType();

  /** A duration of 1 to 9999 whole days. */
  static final ValueType<Duration> WHOLE_DAYS =
      new DurationType(Duration.ofDays(1), Duration.ofDays(9999), Duration.ofDays(1));

  private static final String DURATION_TYPE_NAME = "a duration";
  private static final String DURATION_DEFINITION =
      "numbers with the units ms, s, m (minutes), h, d or w, such as `90s`, `1h30m`, `2 weeks` or"
          + " `PT1H`";

  private TimeTypes() {}

  /** A duration of whole seconds within a range. */
  static ValueType<Duration> duration(Duration min, Duration max) {
    return new DurationType(min, max, Duration.ofSeconds(1));
  }

  /** A number of seconds within a range, written as an integer or as a duration. */
  static ValueType<Integer> seconds(int min, int max) {
    return new SecondsType(
        ValueTypes.integer(min, max), duration(Duration.ofSeconds(min), Duration.ofSeconds(max)));
  }

  /**
   * One of the given intervals in any spelling, or {@code never}, which is parsed to empty.
   *
   * @param intervals the supported intervals in ascending order, as messages show them
   */
  static ValueType<Optional<Duration>> intervalOrNever(String... intervals) {
    return new IntervalType(List.of(intervals));
  }

  /** Formats a duration with the largest unit that fits, such as {@code 90m} or {@code 14d}. */
  static String format(Duration duration) {
    return DurationText.format(duration);
  }

  private static <T> Optional<T> reject(
      YamlScalar scalar, String problem, String help, Findings findings) {
    findings.add(
        WRONG_TYPE,
        scalar.location(),
        "%s is \"%s\", which %s"
            .formatted(
                SectionType.dottedPathOf(scalar), Texts.shortenForDisplay(scalar.text()), problem),
        help);
    return Optional.empty();
  }

  private static boolean isBareNumber(YamlScalar scalar) {
    return scalar.text().matches("[0-9]{1,9}");
  }

  private record TimestampType() implements ValueType.Scalar<Instant> {
    private static final String EXAMPLE = "2026-12-24T09:00:00Z";
    private static final Pattern SYNTAX =
        Pattern.compile("(?<date>[0-9]{4}-[0-9]{2}-[0-9]{2})(?:(?:T| +)"
            + "(?<time>[0-9]{1,2}:[0-9]{2}(?::[0-9]{2}(?:[.,][0-9]{1,9})?)?) *"
            + "(?:(?<utc>Z|UTC|GMT)|(?:UTC|GMT)?(?<offset>[-+][0-9]{1,2}(?::?[0-9]{2})?)"
            // Go prints the zone's name after the offset.
            + "(?: +[A-Z]{3,5})?|(?<zoneName>[A-Z][A-Z/_]+))?)?");

    @Override
    public Optional<Instant> parse(YamlScalar scalar, Findings findings) {
      Matcher parts = SYNTAX.matcher(scalar.text().strip().toUpperCase(Locale.ROOT));
      if (!parts.matches()
          || List.of("AM", "PM").contains(String.valueOf(parts.group("zoneName")))) {
        return ValueTypes.reportInvalid(
            scalar,
            description(),
            "write year-month-day, a 24-hour time and the time zone",
            WRONG_TYPE,
            findings);
      }
      String date = parts.group("date");
      if (parts.group("time") == null) {
        return reject(
            scalar,
            "has no time of day and no time zone",
            "add both, as in %sT09:00:00Z".formatted(date),
            findings);
      }
      String time = parts.group("time").replace(',', '.').replaceFirst("^(?=[0-9]:)", "0");
      if (parts.group("utc") == null && parts.group("offset") == null) {
        return reject(
            scalar,
            parts.group("zoneName") == null
                ? "has no time zone"
                : "names its time zone instead of giving the offset from UTC",
            "write %1$sT%2$sZ if the time is in UTC, or give the offset, as in %1$sT%2$s+01:00"
                .formatted(date, time),
            findings);
      }
      try {
        ZoneOffset offset = parts.group("offset") == null
            ? ZoneOffset.UTC
            : ZoneOffset.of(parts.group("offset").replaceFirst("^(.)(?=[0-9]:)", "$10"));
        return Optional.of(LocalDate.parse(date).atTime(LocalTime.parse(time)).toInstant(offset));
      } catch (DateTimeException e) {
        return reject(
            scalar,
            "is not a valid date and time",
            "write year-month-day and a 24-hour time, as in " + EXAMPLE,
            findings);
      }
    }

    @Override
    public Map<String, Object> schema(boolean partial) {
      return Json.object("type", "string", "pattern", "^[0-9]{4}-[0-9]{2}-[0-9]{2}[Tt ]");
    }

    @Override
    public String description() {
      return "a timestamp such as " + EXAMPLE;
    }

    @Override
    public String describeForReferencePage(Map<String, String> types) {
      return ValueType.registerNamedType(
          "a timestamp",
          "a date, a time and a time zone, such as `" + EXAMPLE + "`, `2026-12-24 09:00 UTC` or"
              + " `2026-12-24T10:00:00+01:00`",
          types);
    }
  }

  /**
   * A duration within a range.
   *
   * @param step the unit that the duration must be a multiple of: a second or a day
   */
  private record DurationType(Duration min, Duration max, Duration step)
      implements ValueType.Scalar<Duration> {
    @Override
    public Optional<Duration> parse(YamlScalar scalar, Findings findings) {
      boolean isDays = step.toDays() == 1;
      if (isBareNumber(scalar)) {
        return reject(
            scalar,
            "has no unit",
            isDays
                ? "write %1$sd for %1$s days".formatted(scalar.text())
                : "add s, m, h or d for seconds, minutes, hours or days",
            findings);
      }
      Optional<Duration> duration = DurationText.parse(scalar.text());
      if (duration.isEmpty()) {
        return ValueTypes.reportInvalid(
            scalar, description(), DurationText.syntaxHelp(scalar.text()), WRONG_TYPE, findings);
      }
      if (duration.get().toMillis() % step.toMillis() != 0) {
        return reject(
            scalar,
            "is not a whole number of " + (isDays ? "days" : "seconds"),
            DurationText.mayMeanMonths(scalar.text())
                ? "write a number of days, such as 90d for three months. The unit \"m\" means minutes"
                : "round it to whole " + (isDays ? "days" : "seconds"),
            findings);
      }
      if (duration.get().compareTo(min) < 0 || duration.get().compareTo(max) > 0) {
        return ValueTypes.reportInvalid(scalar, description(), "", WRONG_TYPE, findings);
      }
      return duration;
    }

    @Override
    public Map<String, Object> schema(boolean partial) {
      return DurationText.schema();
    }

    @Override
    public String description() {
      return DURATION_TYPE_NAME + range();
    }

    @Override
    public String describeForReferencePage(Map<String, String> types) {
      return ValueType.registerNamedType(DURATION_TYPE_NAME, DURATION_DEFINITION, types) + range();
    }

    private String range() {
      return " from %s to %s".formatted(format(min), format(max));
    }
  }

  private record SecondsType(ValueType<Integer> number, ValueType<Duration> withUnit)
      implements ValueType.Scalar<Integer> {
    @Override
    public Optional<Integer> parse(YamlScalar scalar, Findings findings) {
      return DurationText.parse(scalar.text()).isPresent()
          ? withUnit.read(scalar, findings).map(duration -> (int) duration.toSeconds())
          : number.read(scalar, findings);
    }

    @Override
    public Map<String, Object> schema(boolean partial) {
      return Map.of("anyOf", List.of(number.schema(partial), withUnit.schema(partial)));
    }

    @Override
    public String description() {
      return number.description();
    }

    @Override
    public String describeForReferencePage(Map<String, String> types) {
      return number.description() + ", or "
          + ValueType.registerNamedType(DURATION_TYPE_NAME, DURATION_DEFINITION, types);
    }
  }

  private record IntervalType(List<String> intervals)
      implements ValueType.Scalar<Optional<Duration>> {
    private static final String NEVER = "never";

    @Override
    public Optional<Optional<Duration>> parse(YamlScalar scalar, Findings findings) {
      if (scalar.text().equalsIgnoreCase(NEVER)) {
        return Optional.of(Optional.empty());
      }
      if (isBareNumber(scalar)) {
        return reject(scalar, "has no unit", "write " + description(), findings);
      }
      Optional<Duration> duration = DurationText.parse(scalar.text());
      if (duration.isEmpty()) {
        String help = NearestName.didYouMeanHint(scalar.text(), List.of(NEVER));
        return ValueTypes.reportInvalid(scalar, description(), help, WRONG_TYPE, findings);
      }
      List<String> neighbours = new ArrayList<>();
      for (String interval : intervals) {
        int order = DurationText.parse(interval).orElseThrow().compareTo(duration.get());
        if (order == 0) {
          return Optional.of(duration);
        }
        if (order < 0) {
          neighbours.clear();
        }
        neighbours.add(interval);
        if (order > 0) {
          break;
        }
      }
      return reject(
          scalar,
          "is not a supported interval",
          "write %s. The supported intervals are %s"
              .formatted(String.join(" or ", neighbours), Texts.joinWithAnd(intervals)),
          findings);
    }

    @Override
    public Map<String, Object> schema(boolean partial) {
      List<String> names = Stream.concat(intervals.stream(), Stream.of(NEVER)).toList();
      return Map.of("anyOf", List.of(Map.of("enum", names), DurationText.schema()));
    }

    @Override
    public String description() {
      return "one of " + String.join(", ", intervals) + " or " + NEVER;
    }
  }
}
