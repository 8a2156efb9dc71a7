package io.github.kafkak3s.compiler.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimeTypesTest {
  private static final ValueType<Optional<Duration>> INTERVAL =
      TimeTypes.intervalOrNever("5m", "30m", "1h", "2h", "24h");

  private final Findings findings = new Findings();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-12-24T09:00:00Z",
        "2026-12-24 09:00:00Z",
        "2026-12-24T09:00:00.000Z",
        "2026-12-24T10:00:00+0100",
        "2026-12-24 09:00 UTC",
        "2026-12-24t09:00:00z",
        "2026-12-24 9:00 GMT",
        "2026-12-24 10:00:00+01",
        "2026-12-24 10:00 UTC+1",
        "2026-12-24 14:30 +5:30",
        "2026-12-24 04:00:00 -0500 EST",
        "2026-12-24 09:00:00,000 UTC"
      })
  void acceptsCommonSpellingsOfTimestamp(String text) {
    assertEquals(
        Optional.of(Instant.parse("2026-12-24T09:00:00Z")), read(TimeTypes.TIMESTAMP, text));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      2026-12-24T09:00:00           | has no time zone
      2026-12-24 09:00              | has no time zone
      2026-12-24                    | has no time of day
      2026-12-24 09:00 CST          | names its time zone
      2026-12-24 9:00 Europe/Berlin | names its time zone
      2026-12-24 09:00 PM           | 24-hour time
      2026-02-30T09:00:00Z          | is not a valid date and time
      2026-12-24T09:00:00+25:00     | is not a valid date and time
      24.12.2026 09:00 UTC          | year-month-day
      """)
  void rejectsAmbiguousTimestampWithCause(String text, String cause) {
    assertRejected(TimeTypes.TIMESTAMP, text, cause);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1h", "60m", "1H", "1 h", "PT1H", "pt60m", "3600s", "1 hour", "0h60m"})
  void acceptsCommonSpellingsOfInterval(String text) {
    assertEquals(Optional.of(Optional.of(Duration.ofHours(1))), read(INTERVAL, text));
  }

  @Test
  void neverIsAnEmptyInterval() {
    assertEquals(Optional.of(Optional.empty()), read(INTERVAL, "Never"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      90m   | write 1h or 2h.
      1h30m | write 1h or 2h.
      1m    | write 5m.
      2d    | write 24h.
      60    | has no unit
      nevr  | did you mean "never"?
      """)
  void rejectsUnsupportedIntervalWithNearestChoices(String text, String cause) {
    assertRejected(INTERVAL, text, cause);
  }

  @ParameterizedTest
  @ValueSource(strings = {"14d", "2w", "14 days", "2 Weeks", "P14D", "P2W", "336h", "1w 7d"})
  void acceptsCommonSpellingsOfDays(String text) {
    assertEquals(Optional.of(Duration.ofDays(14)), read(TimeTypes.WHOLE_DAYS, text));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      14              | write 14d for 14 days
      3m              | The unit "m" means minutes
      36h             | is not a whole number of days
      1 month         | months and years vary in length
      P1M             | months and years vary in length
      1y              | months and years vary in length
      0d              | from 1d to 9999d
      -1d             | write a number and a unit
      1d 1w           | write a number and a unit
      P               | write a number and a unit
      9999999999999w  | write a number and a unit
      """)
  void rejectsAmbiguousDaysWithCause(String text, String cause) {
    assertRejected(TimeTypes.WHOLE_DAYS, text, cause);
  }

  @ParameterizedTest
  @ValueSource(strings = {"90", "90s", "1m30s", "1.5 min"})
  void acceptsSecondsWithOrWithoutUnit(String text) {
    assertEquals(Optional.of(90), read(TimeTypes.seconds(1, 3600), text));
  }

  private <T> Optional<T> read(ValueType<T> type, String text) {
    YamlNode document = YamlReader.readSingleDocument(
            "kafka.yaml", "field: " + text, YamlLimits.KAFKA_YAML, findings)
        .orElseThrow();
    return type.read(document.at("field"), findings);
  }

  private void assertRejected(ValueType<?> type, String text, String cause) {
    assertEquals(Optional.empty(), read(type, text));
    assertEquals(1, findings.errorCount());
    Finding finding = findings.sorted().get(0);
    String printed = finding.message() + "\n" + finding.help();
    assertTrue(printed.contains(cause), printed);
  }
}
