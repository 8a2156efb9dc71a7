package io.github.kafkak3s.node.usage;

import io.github.kafkak3s.node.common.Reports;
import io.github.kafkak3s.node.internals.BrokerMetric;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Measures how well a broker has served its clients in the last minute. Kafka's own rates and
 * percentiles fade over several minutes, and would keep reporting a problem that has ended. One
 * thread adds the samples, and any thread may read the report.
 */
public final class ServiceReport {
  public static final long PAUSE_MILLIS = 10_000;

  private static final int SAMPLES_PER_MINUTE = 7;
  private static final Map<String, BrokerMetric> BYTE_RATES = Map.of(
      "traffic.bytesIn", BrokerMetric.BYTES_IN,
      "traffic.bytesOut", BrokerMetric.BYTES_OUT,
      "traffic.replicationBytesIn", BrokerMetric.REPLICATION_BYTES_IN);
  // Several threads sync at once, so these can exceed 100.
  private static final Map<String, BrokerMetric> TIME_SHARES = Map.of(
      "sync.busyPercent", BrokerMetric.SYNC_MILLIS,
      "sync.cpuWaitPercent", BrokerMetric.CPU_WAIT_MILLIS);
  private static final Map<String, BrokerMetric> FAILURES = Map.of(
      "cleaner.uncleanablePartitions", BrokerMetric.UNCLEANABLE_PARTITIONS,
      "cleaner.deadThreads", BrokerMetric.DEAD_CLEANER_THREADS,
      "fetcher.failedPartitions", BrokerMetric.FAILED_FETCH_PARTITIONS,
      "fetcher.deadThreads", BrokerMetric.DEAD_FETCHER_THREADS);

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
    reports.addGauge("dead_cleaner_threads", () -> latest.get("cleaner.deadThreads"));
    reports.addGauge("dead_fetcher_threads", () -> latest.get("fetcher.deadThreads"));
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
    BYTE_RATES.forEach((key, metric) ->
        increase(metric).ifPresent(bytes -> values.put(key, bytes * 1_000 / millis)));
    TIME_SHARES.forEach(
        (key, metric) -> increase(metric).ifPresent(time -> values.put(key, time * 100 / millis)));
    FAILURES.forEach((key, metric) -> lasting(metric).ifPresent(count -> values.put(key, count)));
    putMean(values, "produce", BrokerMetric.PRODUCE_REQUESTS, BrokerMetric.PRODUCE_MILLIS);
    putMean(values, "sync", BrokerMetric.SYNCS, BrokerMetric.SYNC_MILLIS);
    return values;
  }

  private void putMean(
      Map<String, Long> values, String prefix, BrokerMetric events, BrokerMetric millis) {
    long count = increase(events).orElse(0L);
    values.put(prefix + ".count", count);
    if (count > 0) {
      increase(millis).ifPresent(total -> values.put(prefix + ".micros", total * 1_000 / count));
    }
  }

  /** The CPU wait falls when a thread ends. */
  private Optional<Long> increase(BrokerMetric counter) {
    return Optional.ofNullable(samples.getLast().values.get(counter))
        .map(last -> Math.max(0, last - samples.getFirst().values.getOrDefault(counter, 0L)));
  }

  /** Returns the value that a gauge has kept for a minute. Leader changes raise some briefly. */
  private Optional<Long> lasting(BrokerMetric gauge) {
    if (!samples.getLast().values.containsKey(gauge)) {
      return Optional.empty();
    }
    return samples.size() < SAMPLES_PER_MINUTE
        ? Optional.of(0L)
        : samples.stream().map(sample -> sample.values.getOrDefault(gauge, 0L)).min(Long::compare);
  }
}
