package io.github.kafkak3s.node.usage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.github.kafkak3s.node.internals.BrokerMetric;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ServiceReportTest {
  private final ServiceReport report = new ServiceReport();
  private final Map<BrokerMetric, Long> metrics = new EnumMap<>(BrokerMetric.class);
  private long nanos;

  /** Adds samples ten seconds apart, before each of which some metrics rise. */
  private Map<String, Long> sample(int count, Map<BrokerMetric, Long> increases) {
    for (int i = 0; i < count; i++) {
      for (BrokerMetric metric : BrokerMetric.values()) {
        metrics.merge(metric, increases.getOrDefault(metric, 0L), Long::sum);
      }
      nanos += TimeUnit.SECONDS.toNanos(10);
      report.add(nanos, new EnumMap<>(metrics));
    }
    return report.latest();
  }

  @Test
  void reportsLastMinuteOnly() {
    Map<String, Long> slow = sample(
        10,
        Map.of(
            BrokerMetric.BYTES_IN,
            50_000L,
            BrokerMetric.SYNCS,
            30L,
            BrokerMetric.SYNC_MILLIS,
            9_000L));
    assertEquals(5_000, slow.get("traffic.bytesIn"));
    assertEquals(300_000, slow.get("sync.micros"));
    assertEquals(90, slow.get("sync.busyPercent"));

    Map<String, Long> idle = sample(6, Map.of());
    assertEquals(0, idle.get("traffic.bytesIn"));
    assertNull(idle.get("sync.micros"));
  }

  @Test
  void leavesOutMetricsThatKafkaLacks() {
    report.add(0, Map.of());
    report.add(
        TimeUnit.SECONDS.toNanos(10),
        Map.of(BrokerMetric.BYTES_IN, 50L, BrokerMetric.DEAD_FETCHER_THREADS, 0L));

    assertEquals(
        Map.of(
            "traffic.bytesIn",
            5L,
            "fetcher.deadThreads",
            0L,
            "produce.count",
            0L,
            "sync.count",
            0L),
        report.latest());
  }

  @Test
  void reportsFailedPartitionOnlyAfterMinute() {
    sample(1, Map.of(BrokerMetric.FAILED_FETCH_PARTITIONS, 2L));

    assertEquals(0, sample(5, Map.of()).get("fetcher.failedPartitions"));
    assertEquals(2, sample(1, Map.of()).get("fetcher.failedPartitions"));
    assertEquals(
        0,
        sample(1, Map.of(BrokerMetric.FAILED_FETCH_PARTITIONS, -2L))
            .get("fetcher.failedPartitions"));
  }
}
