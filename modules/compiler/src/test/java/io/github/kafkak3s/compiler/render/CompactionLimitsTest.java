package io.github.kafkak3s.compiler.render;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompactionLimitsTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      1Gi  | config: {}                                           | 32  | 1000
      5Gi  | config: {}                                           | 32  | 7000
      10Gi | config: {}                                           | 51  | 10000
      10Gi | agent: false                                         | 51  | 10000
      2Ti  | config: {}                                           | 102 | 10000
      10Gi | config: {log.segment.delete.delay.ms: 60000}         | 51  | 60000
      10Gi | config: {log.cleaner.io.max.bytes.per.second: 8Mi/s} | 8   | 10000
      """)
  void fitsRateAndDelayToVolume(String size, String field, long rateMib, String delayMillis) {
    Map<String, String> config = Clusters.minimalCluster(
            "spec: {nodePools: {kafka: {replicas: 3, storage: {size: %s}}}, %s}"
                .formatted(size, field))
        .brokers()
        .get(0)
        .options();

    assertEquals(Long.toString(rateMib << 20), config.get("log.cleaner.io.max.bytes.per.second"));
    assertEquals(delayMillis, config.get("log.segment.delete.delay.ms"));
  }
}
