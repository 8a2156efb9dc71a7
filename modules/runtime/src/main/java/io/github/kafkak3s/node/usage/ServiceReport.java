package io.github.kafkak3s.node.usage;

import io.github.kafkak3s.node.common.Reports;
import io.github.kafkak3s.node.internals.BrokerMetric;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Measures how well a broker has served its clients in the last minute. Kafka's own rates and
 * percentiles fade over several minutes, and would keep reporting a problem that has ended. One
 * thread adds the samples, and any thread may read the report.
 */
public final class ServiceReport {
  public static final long PAUSE_MILLIS = 10_000;

  private static final int SAMPLES_PER_MINUTE = 7;

  private static final class Sample {
    private final long nanos;
    private final Map<BrokerMetric, Long> values;

    Sample(long nanos, Map<BrokerMetric, Long> values) {
      this.nanos = nanos;
      this.values = values;
    }
  }

  private final Deque<Sample> samples = new ArrayDeque<>();
  private volatile Map<String, Long> latest = Map.of();

  /** Adds the results to the usage report and to the metrics. */
  public void publishTo(Reports reports) {
    reports.addUsage(values -> values.putAll(latest));
    reports.addGauge("bytes_in_per_second", () -> latest.get("traffic.bytesIn"));
    reports.addGauge("bytes_out_per_second", () -> latest.get("traffic.bytesOut"));
    reports.addGauge("produce_seconds", () -> toSeconds(latest.get("produce.micros")));
    reports.addGauge("log_sync_seconds", () -> toSeconds(latest.get("sync.micros")));
    reports.addGauge("uncleanable_partitions", () -> latest.get("cleaner.uncleanablePartitions"));
    reports.addGauge("failed_fetch_partitions", () -> latest.get("fetcher.failedPartitions"));
  }

  Map<String, Long> latest() {
    return latest;
  }

  private static Double toSeconds(Long micros) {
    return micros == null ? null : micros / 1e6;
  }

  /** Reads Kafka's metrics, and returns the milliseconds until the next run. */
  public long run() {
    add(System.nanoTime(), BrokerMetric.readAll());
    return PAUSE_MILLIS;
  }

  void add(long nanos, Map<BrokerMetric, Long> values) {
    samples.add(new Sample(nanos, values));
    if (samples.size() > SAMPLES_PER_MINUTE) {
      samples.remove();
    }
    long millis = TimeUnit.NANOSECONDS.toMillis(nanos - samples.getFirst().nanos);
    if (millis > 0) {
      latest = summarize(millis);
    }
  }

  private Map<String, Long> summarize(long millis) {
    Map<String, Long> values = new HashMap<>();
    values.put("traffic.bytesIn", increase(BrokerMetric.BYTES_IN) * 1_000 / millis);
    values.put("traffic.bytesOut", increase(BrokerMetric.BYTES_OUT) * 1_000 / millis);
    values.put(
        "traffic.replicationBytesIn", increase(BrokerMetric.REPLICATION_BYTES_IN) * 1_000 / millis);
    putMean(values, "produce", BrokerMetric.PRODUCE_REQUESTS, BrokerMetric.PRODUCE_MILLIS);
    putMean(values, "sync", BrokerMetric.SYNCS, BrokerMetric.SYNC_MILLIS);
    // Several threads sync at once, so these can exceed 100.
    values.put("sync.busyPercent", increase(BrokerMetric.SYNC_MILLIS) * 100 / millis);
    values.put("sync.cpuWaitPercent", increase(BrokerMetric.CPU_WAIT_MILLIS) * 100 / millis);
    values.put("cleaner.uncleanablePartitions", lasting(BrokerMetric.UNCLEANABLE_PARTITIONS));
    values.put("cleaner.deadThreads", lasting(BrokerMetric.DEAD_CLEANER_THREADS));
    values.put("fetcher.failedPartitions", lasting(BrokerMetric.FAILED_FETCH_PARTITIONS));
    values.put("fetcher.deadThreads", lasting(BrokerMetric.DEAD_FETCHER_THREADS));
    return values;
  }

  private void putMean(
      Map<String, Long> values, String prefix, BrokerMetric events, BrokerMetric millis) {
    long count = increase(events);
    values.put(prefix + ".count", count);
    if (count > 0) {
      values.put(prefix + ".micros", increase(millis) * 1_000 / count);
    }
  }

  /** The CPU wait falls when a thread ends. */
  private long increase(BrokerMetric counter) {
    return Math.max(
        0, samples.getLast().values.get(counter) - samples.getFirst().values.get(counter));
  }

  /** Returns the value that a gauge has kept for a minute. Leader changes raise some briefly. */
  private long lasting(BrokerMetric gauge) {
    if (samples.size() < SAMPLES_PER_MINUTE) {
      return 0;
    }
    return samples.stream().mapToLong(sample -> sample.values.get(gauge)).min().orElseThrow();
  }
}
