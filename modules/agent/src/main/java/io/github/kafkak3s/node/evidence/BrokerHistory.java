package io.github.kafkak3s.node.evidence;

import static io.github.kafkak3s.node.evidence.ClusterHistory.NEVER;

import io.github.kafkak3s.node.evidence.ReplicaReport.State;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * The reports of one broker, as far back as its defaults are known to have been the same. A restart
 * can change the static defaults and the disks, so each run of the broker must report for itself.
 * All times are offsets of the metadata log.
 */
public final class BrokerHistory {
  private long runStart;
  private boolean hasRunReported;
  private boolean hasRunServed;

  private Optional<Durability> defaults = Optional.empty();
  private long defaultsSince;

  private long usuallyInSyncAt = NEVER;
  private Map<String, Long> inSyncAtByPartition = Map.of();

  /** Creates a history that ignores the reports from before an offset. */
  BrokerHistory(long start) {
    this.runStart = start;
  }

  /** Returns the broker's defaults, or empty if it may have served records with other defaults. */
  public Optional<Durability> defaults() {
    return hasRunServed && !hasRunReported ? Optional.empty() : defaults;
  }

  /** Returns the time from which the {@link #defaults} have been in effect. */
  public long defaultsSince() {
    return defaultsSince;
  }

  /**
   * Returns the last time at which the broker's present replica of a partition was in sync, or
   * {@link ClusterHistory#NEVER}. The broker must have had a replica at that time.
   */
  public long lastInSync(TopicPartition partition) {
    return hasRunReported ? lastInSync(partition.toString()) : NEVER;
  }

  private long lastInSync(String partition) {
    return inSyncAtByPartition.getOrDefault(partition, usuallyInSyncAt);
  }

  void startRun(long offset) {
    defaults = defaults();
    runStart = offset;
    hasRunReported = false;
    hasRunServed = false;
  }

  /** Notes that the broker is a leader or in an ISR, so that its defaults affect records. */
  void markServing() {
    hasRunServed = true;
  }

  void add(ReplicaReport report) {
    if (report.offset() < runStart) {
      return;
    }
    if (!defaults.equals(Optional.of(report.defaults()))) {
      defaults = Optional.of(report.defaults());
      defaultsSince = runStart;
      usuallyInSyncAt = NEVER;
      inSyncAtByPartition = Map.of();
    }
    hasRunReported = true;
    Set<String> named = new HashSet<>(report.exceptions().keySet());
    if (report.usualState() == State.LAGGING) {
      named.addAll(inSyncAtByPartition.keySet());
    }
    Map<String, Long> updated = new HashMap<>();
    for (String partition : named) {
      State state = report.exceptions().getOrDefault(partition, report.usualState());
      updated.put(partition, inSyncAt(state, report, lastInSync(partition)));
    }
    inSyncAtByPartition = updated;
    usuallyInSyncAt = inSyncAt(report.usualState(), report, usuallyInSyncAt);
  }

  private static long inSyncAt(State state, ReplicaReport report, long previous) {
    if (state == State.IN_SYNC) {
      return report.offset();
    }
    return state == State.LAGGING ? previous : NEVER;
  }
}
