package io.github.kafkak3s.operations.status.model;

import io.github.kafkak3s.operations.status.text.Sizes;
import io.github.kafkak3s.operations.status.text.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The resources that a Kafka node uses, as measured by the agent in its JVM.
 *
 * @param heap the heap in use after the last garbage collection
 * @param disk the fullest file system that has a log directory
 * @param connectionsByListener the open connections; empty if unknown
 * @param connectionsByAddress the open connections of the addresses that have the most
 * @param producerIds the producer ids in memory, counted once for each partition
 * @param producerIdsByTopic the producer ids of the topics that have the most
 * @param shortenedExpirations the topics whose producers have expired early in the last hour
 * @param diskLatency the latency of the slowest disk
 * @param blockedElections the offline partitions that the agent has failed to give a leader
 * @param time the time of the report on the pod's clock, even if the report is too old to use
 * @param age the age of the report, as measured in the pod; empty in saved output
 */
public record NodeUsage(
    Optional<Space> heap,
    Optional<Space> disk,
    Map<String, Long> connectionsByListener,
    Map<String, Long> connectionsByAddress,
    Optional<Long> producerIds,
    Map<String, Long> producerIdsByTopic,
    Map<String, Duration> shortenedExpirations,
    DiskLatency diskLatency,
    Map<String, ElectionObstacle> blockedElections,
    AgentFindings findings,
    Optional<Instant> time,
    Optional<Duration> age) {
  public static final NodeUsage UNKNOWN = withoutValues(Optional.empty(), Optional.empty());

  /** The age at which a report is ignored. It allows for clocks that differ. */
  private static final Duration MAX_AGE = Duration.ofMinutes(5);

  /** The used and the total bytes of a heap or a disk. */
  public record Space(long used, long total) {
    public long percent() {
      return Math.round(100.0 * used / total);
    }

    /** Returns a text such as {@code 20 % of 10.0 GiB}. */
    public String describe() {
      return percent() + " % of " + Sizes.format(total);
    }
  }

  /**
   * The results of the agent's test writes. Both are zero if the agent does not measure them.
   *
   * @param usual the median time of the recent writes
   * @param pending the time for which the current write has been waiting
   */
  public record DiskLatency(Duration usual, Duration pending) {}

  /** Parses the agent's report. The result is unknown if the report is unreadable or outdated. */
  public static NodeUsage parse(String text, Instant now) {
    Map<String, Long> values = new TreeMap<>();
    text.lines()
        .map(line -> line.split("=", 2))
        .filter(pair -> pair.length == 2 && pair[1].matches("-?[0-9]{1,18}"))
        .forEach(pair -> values.put(pair[0], Long.parseLong(pair[1])));
    Optional<Instant> time =
        Optional.ofNullable(values.get("time")).flatMap(Timestamps::ofEpochSecond);
    Optional<Duration> age = Optional.ofNullable(values.get("age")).map(Duration::ofSeconds);
    AgentFindings findings = new AgentFindings(values);
    if (time.isEmpty()
        || age.orElseGet(() -> estimateAge(time.get(), findings, now)).compareTo(MAX_AGE) > 0) {
      return withoutValues(time, age);
    }
    Map<String, Duration> expirations = new TreeMap<>();
    withPrefix(values, "producerIds.expirationMillis.")
        .forEach((topic, millis) -> expirations.put(topic, Duration.ofMillis(millis)));
    Map<String, ElectionObstacle> blocked = new TreeMap<>();
    for (ElectionObstacle obstacle : ElectionObstacle.values()) {
      withPrefix(values, "election." + obstacle + ".")
          .keySet()
          .forEach(partition -> blocked.put(partition, obstacle));
    }
    return new NodeUsage(
        toSpace(withPrefix(values, "heap.")),
        toSpace(withPrefix(values, "disk.")),
        withPrefix(values, "connections.listener."),
        withPrefix(values, "connections.address."),
        Optional.ofNullable(values.get("producerIds")),
        withPrefix(values, "producerIds.topic."),
        expirations,
        new DiskLatency(
            Duration.ofMillis(values.getOrDefault("disk.syncMillis", 0L)),
            Duration.ofMillis(values.getOrDefault("disk.waitMillis", 0L))),
        blocked,
        findings,
        time,
        age);
  }

  /** Returns the age of a saved report, by the latest of the pod's own and its peers' clocks. */
  private static Duration estimateAge(Instant time, AgentFindings findings, Instant now) {
    return Duration.between(time, now)
        .plus(findings.clockOffsets().values().stream()
            .filter(Duration::isNegative)
            .min(Comparator.naturalOrder())
            .orElse(Duration.ZERO));
  }

  private static NodeUsage withoutValues(Optional<Instant> time, Optional<Duration> age) {
    return new NodeUsage(
        Optional.empty(),
        Optional.empty(),
        Map.of(),
        Map.of(),
        Optional.empty(),
        Map.of(),
        Map.of(),
        new DiskLatency(Duration.ZERO, Duration.ZERO),
        Map.of(),
        AgentFindings.NONE,
        time,
        age);
  }

  /** Returns whether the heap, the disk, the connections and the producer ids are all unknown. */
  public boolean isUnknown() {
    return heap.isEmpty() && disk.isEmpty() && connections().isEmpty() && producerIds.isEmpty();
  }

  static Map<String, Long> withPrefix(Map<String, Long> values, String prefix) {
    Map<String, Long> selected = new TreeMap<>();
    values.forEach((key, value) -> {
      if (key.startsWith(prefix)) {
        selected.put(key.substring(prefix.length()), value);
      }
    });
    return selected;
  }

  private static Optional<Space> toSpace(Map<String, Long> values) {
    long total = values.getOrDefault("total", 0L);
    return Optional.ofNullable(values.get("used"))
        .filter(used -> total > 0)
        .map(used -> new Space(used, total));
  }

  /** Returns the number of connections to all listeners. */
  public Optional<Long> connections() {
    return connectionsByListener.values().stream().reduce(Long::sum);
  }

  NodeUsage withFallbackDisk(Optional<Space> fallback) {
    return new NodeUsage(
        heap,
        disk.or(() -> fallback),
        connectionsByListener,
        connectionsByAddress,
        producerIds,
        producerIdsByTopic,
        shortenedExpirations,
        diskLatency,
        blockedElections,
        findings,
        time,
        age);
  }
}
