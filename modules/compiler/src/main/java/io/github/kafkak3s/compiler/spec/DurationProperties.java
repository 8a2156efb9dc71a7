package io.github.kafkak3s.compiler.spec;

import static io.github.kafkak3s.core.diagnostics.InputRules.WRONG_TYPE;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.KafkaOption;
import io.github.kafkak3s.core.kafka.KafkaReleases;
import io.github.kafkak3s.core.kafka.OptionCatalogue;
import io.github.kafkak3s.core.kafka.OptionScope;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Converts a duration in a Kafka config property, such as {@code retention.ms: 7d}, to a number in
 * the unit that the property's name ends with.
 */
final class DurationProperties {
  private static final Map<String, Duration> UNITS_BY_SUFFIX = Map.of(
      "ms", Duration.ofMillis(1),
      "seconds", Duration.ofSeconds(1),
      "minutes", Duration.ofMinutes(1),
      "hours", Duration.ofHours(1));

  private DurationProperties() {}

  /**
   * Returns the value as Kafka reads it, or reports an ambiguous duration and returns empty. The
   * properties of plugins are never converted, because a plugin may parse units itself.
   */
  static Optional<String> convert(
      String name, String text, SourceLocation location, Findings findings) {
    String suffix = name.substring(name.lastIndexOf('.') + 1);
    Duration unit = UNITS_BY_SUFFIX.get(suffix);
    if (unit == null) {
      return Optional.of(text);
    }
    Optional<Duration> duration = DurationText.parse(text);
    if ((duration.isEmpty() && !DurationText.hasMonthsOrYears(text)) || !isKafkaNumber(name)) {
      return Optional.of(text);
    }
    String problem;
    String help;
    if (duration.isEmpty()) {
      problem = "has no fixed length";
      help = DurationText.syntaxHelp(text);
    } else if (name.contains("retention") && DurationText.mayMeanMonths(text)) {
      // Minutes instead of months would delete records.
      problem = "could mean minutes or months";
      help = "write %smin for minutes, or a number of days, such as 90d"
          .formatted(duration.get().toMinutes());
    } else if (duration.get().toMillis() % unit.toMillis() != 0) {
      problem = "is not a whole number of " + suffix;
      help = "round it to whole " + suffix;
    } else {
      return Optional.of(Long.toString(duration.get().dividedBy(unit)));
    }
    findings.add(
        WRONG_TYPE,
        location,
        "%s is \"%s\", which %s".formatted(name, Texts.shortenForDisplay(text), problem),
        help);
    return Optional.empty();
  }

  private static boolean isKafkaNumber(String name) {
    return Stream.of(OptionScope.BROKER, OptionScope.TOPIC)
        .flatMap(scope -> Newest.CATALOGUE.findProperty(scope, name).stream())
        .anyMatch(KafkaOption::isNumber);
  }

  /** Loads the catalogue on first use, because most files have no such duration. */
  private static final class Newest {
    private static final OptionCatalogue CATALOGUE = OptionCatalogue.of(KafkaReleases.newest());
  }
}
