package io.github.kafkak3s.operations.status.model;

import io.github.kafkak3s.operations.status.text.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The results of the checks that a Kafka node's agent runs on its disks, its clock and the pod
 * network. Pods with defaults version 12 or earlier report none.
 *
 * @param values the entries of the usage report
 */
public record AgentFindings(Map<String, Long> values) {
  /** The hook without which a new, damaged or old disk can erase other replicas. */
  public static final String LOG_COMPARISON_HOOK = "log-comparison";

  static final AgentFindings NONE = new AgentFindings(Map.of());

  /** The kinds of damage. The names are part of the report. */
  public enum DamageKind {
    BATCH,
    GAP,
    TIME_INDEX,
    SNAPSHOT,
    UNREADABLE
  }

  /** The damage in one replica. */
  public record Damage(DamageKind kind, String partition, long offset) {
    public boolean isInMetadata() {
      return partition.equals("__cluster_metadata-0");
    }
  }

  public List<Damage> damage() {
    List<Damage> all = new ArrayList<>();
    for (DamageKind kind : DamageKind.values()) {
      withPrefix("damage." + kind + ".")
          .forEach((partition, offset) -> all.add(new Damage(kind, partition, offset)));
    }
    return all;
  }

  public List<String> partitionsUnderRepair() {
    return List.copyOf(withPrefix("repair.").keySet());
  }

  public List<Hold> holds() {
    return Stream.of(Hold.Reason.values())
        .flatMap(reason -> hold(reason).stream())
        .toList();
  }

  public Optional<Hold> hold(Hold.Reason reason) {
    String key = switch (reason) {
      case NEW_DISK -> "newDisk.waiting";
      case CLOCK -> "clock.held";
      case COMPARING, SHORT_LOG, FOREIGN_DISK, DAMAGE -> "hold." + reason;
    };
    List<String> subjects = List.copyOf(withPrefix(key + ".").keySet());
    if (!values.containsKey(key) && subjects.isEmpty()) {
      return Optional.empty();
    }
    Optional<Duration> duration = Optional.ofNullable(values.get("holdSeconds." + reason))
        .map(seconds -> Duration.ofSeconds(seconds + values.getOrDefault("age", 0L)));
    return Optional.of(new Hold(reason, subjects, duration));
  }

  public boolean isHeldFor(Hold.Reason reason) {
    return hold(reason).isPresent();
  }

  /** Returns the time for which every run of a background task has failed, by task name. */
  public Map<String, Duration> failingTasks() {
    Map<String, Duration> tasks = new TreeMap<>();
    withPrefix("failing.").forEach((task, seconds) -> tasks.put(task, Duration.ofSeconds(seconds)));
    return tasks;
  }

  /** Returns the hooks that Kafka has never called, although the broker is running. */
  public List<String> missedHooks() {
    return withPrefix("hook.").entrySet().stream()
        .filter(hook -> hook.getValue() == 0)
        .map(Map.Entry::getKey)
        .toList();
  }

  /**
   * Returns whether the agent reports its hooks, as running brokers do from defaults version 14.
   */
  public boolean reportsHooks() {
    return !withPrefix("hook.").isEmpty();
  }

  /** Returns whether the pod verifies its disks, and has the command that repairs a replica. */
  public boolean verifiesDisks() {
    return values.containsKey("scrub.completed");
  }

  /** Returns the end of the last full verification of the pod's disks. */
  public Optional<Instant> lastVerification() {
    return Optional.ofNullable(values.get("scrub.completed"))
        .filter(seconds -> seconds > 0)
        .flatMap(Timestamps::ofEpochSecond);
  }

  /** Returns the time by which this clock is ahead of each peer's clock, by pod name. */
  public Map<String, Duration> clockOffsets() {
    Map<String, Duration> offsets = new TreeMap<>();
    withPrefix("clock.offsetMillis.")
        .forEach((host, millis) -> offsets.put(podOf(host), Duration.ofMillis(millis)));
    return offsets;
  }

  /** Returns the state of the link to each pod, if it has lasted for some rounds of probes. */
  public Map<String, Link.State> links(int minRounds) {
    Map<String, Link.State> links = new TreeMap<>();
    for (Link.State state : Link.State.values()) {
      withPrefix("network." + state + ".").forEach((host, rounds) -> {
        if (rounds >= minRounds) {
          links.put(podOf(host), state);
        }
      });
    }
    return links;
  }

  /** Returns the time for which a step of the clock has frozen Kafka's timers. */
  public Optional<Duration> clockStepBack() {
    return Optional.ofNullable(values.get("clock.steppedBackMillis")).map(Duration::ofMillis);
  }

  /** Returns whether the agent's test write fails, although the disk has free space. */
  public boolean isDiskFailing() {
    return values.getOrDefault("disk.failing", 0L) != 0;
  }

  /** Returns the rate at which the broker receives records from leaders; 0 if unknown. */
  public long replicationBytesPerSecond() {
    return values.getOrDefault("traffic.replicationBytesIn", 0L);
  }

  /** Returns the uncleanable partitions plus the dead cleaner threads; empty if not measured. */
  public OptionalLong cleanerFailures() {
    return sumOf("cleaner.uncleanablePartitions", "cleaner.deadThreads");
  }

  /** Returns the failed partitions plus the dead fetcher threads; empty if not measured. */
  public OptionalLong fetcherFailures() {
    return sumOf("fetcher.failedPartitions", "fetcher.deadThreads");
  }

  private OptionalLong sumOf(String... keys) {
    return Stream.of(keys).filter(values::containsKey).mapToLong(values::get).reduce(Long::sum);
  }

  /** Returns whether the agent may elect leaders and restart Kafka without a request. */
  public boolean recoversAutomatically() {
    return values.getOrDefault("automaticRecovery", 1L) != 0;
  }

  private Map<String, Long> withPrefix(String prefix) {
    return NodeUsage.withPrefix(values, prefix);
  }

  private static String podOf(String host) {
    return host.replaceFirst("\\..*", "");
  }
}
