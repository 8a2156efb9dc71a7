package io.github.kafkak3s.compiler.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.kafka.BrokerConfig;
import io.github.kafkak3s.core.kafka.KafkaReleases;
import io.github.kafkak3s.core.kafka.OptionCatalogue;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the default retention size per partition. Sizes are in MiB. */
class DefaultRetentionTest {
  @ParameterizedTest
  @CsvSource({
    "10Gi, 1, 1, 1536, 512",
    "10Gi, 3, 4, 1536, 512", // Four partitions spread over three volumes.
    "100Gi, 1, 1, 19456, 1024",
    "20Gi, 1, 6, 2048, 682",
    "1Gi, 1, 1, 140, 64",
    "1Gi, 1, 1000, 1, 64"
  })
  void derivesRetentionFromVolumeSize(
      String size, int volumes, int partitions, long retentionMib, long segment) {
    Map<String, String> options = DefaultRetention.defaultRetentionProperties(
        config(Map.of()), new Storage(size, "local-path", volumes, "kraft"), partitions);
    assertEquals(retentionMib, sizeInMebibytes(options, "log.retention.bytes", 0));
    assertEquals(segment, sizeInMebibytes(options, "log.segment.bytes", 1024));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "log.retention.bytes=-1",
        "log.retention.hours=720",
        "log.retention.hours=-1",
        "log.retention.minutes=10081",
        "log.retention.ms=-1",
        "log.cleanup.policy=compact"
      })
  void setsNoDefaultWhenUserConfiguresRetention(String option) {
    assertTrue(retentionDefaultsWith(option).isEmpty());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"log.retention.hours=72", "log.retention.ms=1000", "log.cleanup.policy=delete"})
  void setsDefaultWhenRetentionTimeIsShorter(String option) {
    assertEquals(1536, sizeInMebibytes(retentionDefaultsWith(option), "log.retention.bytes", 0));
  }

  @Test
  void segmentFitsLargestMessage() {
    assertEquals(
        801,
        sizeInMebibytes(
            retentionDefaultsWith("message.max.bytes=" + (800L << 20)), "log.segment.bytes", 1024));
  }

  @Test
  void keepsExplicitSegmentSize() {
    Map<String, String> options = retentionDefaultsWith("log.segment.bytes=" + (128L << 20));
    assertEquals(1920, sizeInMebibytes(options, "log.retention.bytes", 0));
    assertEquals(1, options.size());
  }

  private static BrokerConfig config(Map<String, String> properties) {
    return new BrokerConfig(
        properties, OptionCatalogue.of(KafkaReleases.find("4.3.1").orElseThrow()));
  }

  private static Map<String, String> retentionDefaultsWith(String option) {
    int equals = option.indexOf('=');
    return DefaultRetention.defaultRetentionProperties(
        config(Map.of(option.substring(0, equals), option.substring(equals + 1))),
        new Storage("10Gi", "local-path", 1, "kraft"),
        1);
  }

  private static long sizeInMebibytes(Map<String, String> options, String name, long defaultValue) {
    return options.containsKey(name) ? Long.parseLong(options.get(name)) >> 20 : defaultValue;
  }
}
