package io.github.kafkak3s.compiler.spec;

import static io.github.kafkak3s.core.diagnostics.InputRules.WRONG_TYPE;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.KafkaReleases;
import io.github.kafkak3s.core.kafka.OptionCatalogue;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.core.kafka.OptionScope;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The value of a Kafka config property or quota as it is written in kafka.yaml, such as
 * {@code retention.ms: 7d} or {@code retention.bytes: 1Gi}.
 *
 * @param name the name of the property, which determines its unit
 * @param findings receives the errors and warnings of a conversion
 */
public record ConfigValue(String name, String text, SourceLocation location, Findings findings) {
  private static final Map<String, Duration> TIME_UNITS_BY_SUFFIX = Map.of(
      "ms", Duration.ofMillis(1),
      "seconds", Duration.ofSeconds(1),
      "minutes", Duration.ofMinutes(1),
      "hours", Duration.ofHours(1));
  private static final Pattern PLAIN_NUMBER = Pattern.compile("[-+]?[0-9]{1,18}");
  private static final Pattern NO_LIMIT =
      Pattern.compile("(?i)forever|unlimited|infinite|infinity");
  private static final Pattern SIZE_PROPERTY =
      Pattern.compile(".*(?:\\.bytes(?:\\..*)?|\\.(?:buffer|receive)\\.size|_byte_rate)");

  /** The properties for which -1 means "no limit". */
  private static final Pattern RETENTION_PROPERTY =
      Pattern.compile("(?:log\\.)?(?:local\\.)?retention\\.(?:ms|minutes|hours|bytes)");

  /** The properties in milliseconds whose usual values are hours or days. */
  private static final Pattern LONG_TIME_PROPERTY = Pattern.compile(
      "(?:log\\.)?(?:cleaner\\.)?(?:(?:local\\.|delete\\.)?retention|segment|roll|m(?:in|ax)\\.compaction\\.lag)\\.ms");

  /** The properties in bytes whose usual values are megabytes or more. */
  private static final Pattern LARGE_SIZE_PROPERTY = Pattern.compile(
      "(?:(?:log\\.)?(?:local\\.)?retention|max\\.message|message\\.max)\\.bytes|(?:producer|consumer)_byte_rate");

  /** Parses a number that may have a unit. Returns empty if it is invalid or ambiguous. */
  public static Optional<Long> parseNumber(String property, String text) {
    return new ConfigValue(property, text, SourceLocation.ofFile(property), new Findings())
        .toNumberText()
        .filter(number -> number.matches("[-+]?[0-9]{1,19}"))
        .map(BigInteger::new)
        .filter(number -> number.bitLength() < Long.SIZE)
        .map(BigInteger::longValue);
  }

  /**
   * Returns the value of a config property as Kafka reads it, or reports an ambiguous value and
   * returns empty. The properties of plugins are never converted, because a plugin may parse units
   * itself.
   */
  Optional<String> toPropertyText() {
    return PLAIN_NUMBER.matcher(text).matches() || needsConversion()
        ? toNumberText()
        : Optional.of(text);
  }

  /**
   * Converts the value to a number in the unit of its name, or reports an ambiguous value and
   * returns empty. Text that does not resemble a number is returned for the caller to validate.
   */
  Optional<String> toNumberText() {
    String number = NumberText.withoutGrouping(text);
    if (PLAIN_NUMBER.matcher(number).matches()) {
      warnIfUnitSeemsMissing(Long.parseLong(number));
      return Optional.of(number);
    }
    if (RETENTION_PROPERTY.matcher(name).matches()) {
      if (NO_LIMIT.matcher(text).matches()) {
        return Optional.of("-1");
      }
      if (text.matches("[A-Za-z ]+")) {
        return reject(
            "is not a limit", "write a number with a unit, or -1 or \"unlimited\" for no limit");
      }
    }
    if (SIZE_PROPERTY.matcher(name).matches() && text.matches("[0-9].*[A-Za-z].*")) {
      return toBytes();
    }
    String suffix = name.substring(name.lastIndexOf('.') + 1);
    if (TIME_UNITS_BY_SUFFIX.containsKey(suffix)
        && (DurationText.parse(text).isPresent() || DurationText.hasMonthsOrYears(text))) {
      return toTimeUnit(suffix);
    }
    return Optional.of(number);
  }

  private Optional<String> toBytes() {
    boolean isRate = name.endsWith("_rate") || name.endsWith(".per.second");
    String size = isRate ? text.replaceFirst("/s$", "") : text;
    return NumberText.parseBytes(size)
        .map(BigInteger::toString)
        .or(() -> reject("is not an exact size", NumberText.sizeHelp(size)));
  }

  private Optional<String> toTimeUnit(String unitName) {
    Optional<Duration> duration = DurationText.parse(text);
    if (duration.isEmpty()) {
      return reject("has no fixed length", DurationText.syntaxHelp(text));
    }
    // Minutes instead of months would delete records.
    if (name.contains("retention") && DurationText.mayMeanMonths(text)) {
      return reject(
          "could mean minutes or months",
          "write %smin for minutes, or a number of days, such as 90d"
              .formatted(duration.get().toMinutes()));
    }
    Duration unit = TIME_UNITS_BY_SUFFIX.get(unitName);
    if (duration.get().toMillis() % unit.toMillis() != 0) {
      return reject("is not a whole number of " + unitName, "round it to whole " + unitName);
    }
    return Optional.of(Long.toString(duration.get().dividedBy(unit)));
  }

  private void warnIfUnitSeemsMissing(long number) {
    if (number <= 0) {
      return;
    }
    long smallestLikelySize = RETENTION_PROPERTY.matcher(name).matches() ? 100_000 : 1000;
    if (number < smallestLikelySize && LARGE_SIZE_PROPERTY.matcher(name).matches()) {
      warn(number + " bytes", number + "Mi", number + "B");
    }
    if (!LONG_TIME_PROPERTY.matcher(name).matches()) {
      return;
    }
    // A value such as 86400 is whole hours if read as seconds, but not whole minutes as it stands.
    boolean looksLikeSeconds = number % 3600 == 0 && number % 60_000 != 0 && number < 1_000_000_000;
    if (number < 1000) {
      warn(number + " milliseconds", number + "d", number + "ms");
    } else if (looksLikeSeconds) {
      warn(
          number + " milliseconds, not seconds",
          DurationText.format(Duration.ofSeconds(number)),
          number + "ms");
    }
  }

  private void warn(String meaning, String likelyValue, String exactValue) {
    findings.add(new Finding(
        WRONG_TYPE,
        Severity.WARNING,
        location,
        "%s has no unit, so Kafka reads it as %s".formatted(name, meaning),
        "add a unit, as in %s. If the value is intended, write %s"
            .formatted(likelyValue, exactValue)));
  }

  private Optional<String> reject(String problem, String help) {
    findings.add(
        WRONG_TYPE,
        location,
        "%s is \"%s\", which %s".formatted(name, Texts.shortenForDisplay(text), problem),
        help);
    return Optional.empty();
  }

  /** Returns whether Kafka needs a number, and cannot parse the value as it is written. */
  private boolean needsConversion() {
    if (!text.matches(" *(?:[Pp][Tt]?)?[0-9].*")
        && !RETENTION_PROPERTY.matcher(name).matches()) {
      return false;
    }
    OptionCatalogue newest = new OptionCatalogues().of(KafkaReleases.newest());
    return Stream.of(OptionScope.values())
        .flatMap(scope -> newest.findProperty(scope, name).stream())
        .anyMatch(option -> option.isNumber() && option.findProblem(text).isPresent());
  }
}
