package io.github.kafkak3s.core.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.junit.jupiter.api.Test;

class BrokerConfigTest {
  private static BrokerConfig createConfig(String release, Map<String, String> written) {
    return new BrokerConfig(
        written, OptionCatalogue.of(KafkaReleases.find(release).orElseThrow()));
  }

  @Test
  void usesReleaseSpecificDefaults() {
    String option = "num.recovery.threads.per.data.dir";
    assertEquals(1, createConfig("3.9.2", Map.of()).longValue(option));
    assertEquals(2, createConfig("4.0.0", Map.of()).longValue(option));
    assertEquals(8, createConfig("4.0.0", Map.of(option, " 8")).longValue(option));
    assertEquals(2, createConfig("4.0.0", Map.of(option, "many")).longValue(option));
    assertEquals("", createConfig("4.0.0", Map.of()).stringValue("broker.rack"));
  }

  @Test
  void topicFallsBackToBrokerValue() {
    BrokerConfig broker = createConfig("4.3.1", Map.of("log.retention.bytes", "7"));
    assertEquals(7, broker.longValue(Map.of(), "retention.bytes"));
    assertEquals(9, broker.longValue(Map.of("retention.bytes", "9"), "retention.bytes"));
    assertEquals(604_800_000, broker.longValue(Map.of(), "retention.ms"));
  }

  @Test
  void prefersMostPreciseRetentionProperty() {
    BrokerConfig broker =
        createConfig("4.3.1", Map.of("log.retention.hours", "-1", "log.retention.minutes", "2"));
    assertEquals(120_000, broker.retentionMillis());
    assertFalse(broker.exceedsDefaultRetention(604_800_000));
    assertTrue(broker.exceedsDefaultRetention(604_800_001));
    assertTrue(broker.exceedsDefaultRetention(-1));
  }
}
