package io.github.kafkak3s.operations.status.model;

import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The report of a broker's space guard, which is about its fullest disk. All amounts are in bytes.
 *
 * @param values the entries of the usage report; empty if the broker has no guard
 */
public record SpaceReport(Map<String, Long> values) {

  public static SpaceReport of(AgentFindings findings) {
    return new SpaceReport(NodeUsage.withPrefix(findings.values(), "space."));
  }

  public boolean isGuarded() {
    return values.containsKey("rejecting");
  }

  public boolean rejectsWrites() {
    return get("rejecting") != 0;
  }

  /** Returns whether the disk has reached its limit for writes. */
  public boolean isFull() {
    return neededBytes() > 0;
  }

  public long freeBytes() {
    return get("free");
  }

  /** Returns the amount to free before the disk is no longer full. */
  public long neededBytes() {
    return get("neededBytes");
  }

  /** Returns whether the disk is almost at its limit. The agent lists topics only from then on. */
  public boolean isNearlyFull() {
    return !isFull() && !bytesByTopic().isEmpty();
  }

  /** Returns whether the file system supports snapshots, which keep the space of deleted files. */
  public boolean mayHaveSnapshots() {
    return get("snapshots") != 0;
  }

  /** Returns whether the agent has measured the segments since the disk became full. */
  public boolean hasMeasuredSegments() {
    return values.containsKey("deletingBytes");
  }

  /** Returns the size of the segments that Kafka has deleted, but whose files still exist. */
  public long deletingBytes() {
    return get("deletingBytes");
  }

  /** Returns the size of the replicas of the largest topics. */
  public Map<String, Long> bytesByTopic() {
    return NodeUsage.withPrefix(values, "topicBytes.");
  }

  /** Returns the age of a topic's newest record, which is negative if it is dated in the future. */
  public Duration idleTime(String topic) {
    return Duration.ofSeconds(get("idleSeconds." + topic));
  }

  public long bytesOf(String topic) {
    return get("topicBytes." + topic);
  }

  /** Returns the measured values of a topic's retention.bytes that would delete any segment. */
  public Stream<Long> sizeLimits(String topic) {
    // The prefix also matches the topics whose names continue with a dot.
    return NodeUsage.withPrefix(values, "frees." + topic + ".").keySet().stream()
        .filter(limit -> limit.matches("[0-9]{1,18}"))
        .map(Long::valueOf);
  }

  /** Returns the bytes that Kafka would delete for one of the {@link #sizeLimits}. */
  public long freedBy(String topic, long limit) {
    return get("frees." + topic + "." + limit);
  }

  private long get(String key) {
    return values.getOrDefault(key, 0L);
  }
}
