package io.github.kafkak3s.operations.status.model;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;

/**
 * How well a broker has served its clients in the last minute, by Kafka's own metrics.
 *
 * @param bytesIn the bytes per second from producers
 * @param bytesOut the bytes per second to consumers
 * @param produceTime the mean time of a produce request, without throttling; empty if there was
 *     none
 * @param syncTime the mean time of a log's sync; empty if there was none
 * @param syncPercent the time spent in syncs, which exceeds 100 if several threads sync at once
 * @param cpuWaitPercent the time for which those threads have waited for a CPU
 */
public record ServiceTimes(
    long bytesIn,
    long bytesOut,
    Optional<Duration> produceTime,
    long produceRequests,
    Optional<Duration> syncTime,
    long syncs,
    long syncPercent,
    long cpuWaitPercent) {

  /** Returns empty for a controller, and for an agent that does not measure the service. */
  public static Optional<ServiceTimes> of(AgentFindings findings) {
    Map<String, Long> values = findings.values();
    if (!values.containsKey("traffic.bytesIn")) {
      return Optional.empty();
    }
    return Optional.of(new ServiceTimes(
        values.get("traffic.bytesIn"),
        values.getOrDefault("traffic.bytesOut", 0L),
        micros(values, "produce.micros"),
        values.getOrDefault("produce.count", 0L),
        micros(values, "sync.micros"),
        values.getOrDefault("sync.count", 0L),
        values.getOrDefault("sync.busyPercent", 0L),
        values.getOrDefault("sync.cpuWaitPercent", 0L)));
  }

  private static Optional<Duration> micros(Map<String, Long> values, String key) {
    return Optional.ofNullable(values.get(key))
        .map(micros -> Duration.of(micros, ChronoUnit.MICROS));
  }
}
