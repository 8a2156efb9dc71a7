package io.github.kafkak3s.core.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PropertyUnitTest {
  private static final OptionCatalogue CATALOGUE = OptionCatalogue.of(KafkaReleases.newest());

  @ParameterizedTest
  @CsvSource({
    "TOPIC, retention.hours, retention.ms, milliseconds",
        "TOPIC, retention.huors, retention.ms, milliseconds",
    "TOPIC, retention.years, retention.ms, milliseconds",
        "TOPIC, retention.mb, retention.bytes, bytes",
    "TOPIC, segment.minutes, segment.ms, milliseconds",
        "BROKER, log.retention.days, log.retention.ms, milliseconds",
    "BROKER, offsets.retention.ms, offsets.retention.minutes, minutes",
        "BROKER, log.retention.hour, log.retention.hours,",
    "BROKER, log.retension.hours, log.retention.hours,"
  })
  void neverChangesUnitSilently(OptionScope scope, String written, String suggested, String unit) {
    assertEquals(
        "did you mean \"" + suggested + "\"?"
            + (unit == null ? "" : " Convert the value to " + unit),
        CATALOGUE.status(scope, written, Map.of()).help());
  }
}
