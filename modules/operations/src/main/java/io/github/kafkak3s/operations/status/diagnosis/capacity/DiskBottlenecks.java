package io.github.kafkak3s.operations.status.diagnosis.capacity;

import io.github.kafkak3s.operations.status.advice.PodDeletion;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.ServiceTimes;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reports disks for which producers wait. A write with {@code acks=all} waits for every in-sync
 * replica, and a slow follower stays in sync because the producers slow down with it.
 */
public final class DiskBottlenecks {
  /** Fewer requests or syncs in a minute give no reliable mean. A slow disk completes only few. */
  private static final long MIN_EVENTS = 5;

  private static final Duration SLOW_PRODUCE = Duration.ofMillis(100);

  /** A sync of a solid-state disk takes less. */
  private static final Duration SLOW_SYNC = Duration.ofMillis(10);

  /** A single disk stands out if its syncs take this long, and this many times the others' time. */
  private static final Duration OUTLIER_SYNC = Duration.ofMillis(50);

  private static final int OUTLIER_FACTOR = 4;

  /** A disk that syncs for less of the time has spare capacity. */
  private static final long BUSY_PERCENT = 50;

  /**
   * A producer waits up to six times as long, because Kafka handles its five requests in flight one
   * after the other, and measures only the current request.
   */
  private static final Duration QUEUED_PRODUCE = Duration.ofMillis(50);

  private static final long FREQUENT_SYNCS_PER_MINUTE = 3_000;

  /** Includes the wait for a CPU, because frequent syncs use much CPU time themselves. */
  private static final long FREQUENT_SYNCS_PERCENT = 75;

  private final StatusContext context;
  private final Map<PodState, ServiceTimes> brokers = new LinkedHashMap<>();

  public DiskBottlenecks(StatusContext context) {
    this.context = context;
    for (PodState pod : context.kafkaPods(PodState::isServing)) {
      ServiceTimes.of(context.findings(pod)).ifPresent(times -> brokers.put(pod, times));
    }
  }

  public Optional<Problem> diagnose() {
    Optional<Duration> produceTime = slowestProduceTime(SLOW_PRODUCE);
    if (produceTime.isEmpty()) {
      return Optional.empty();
    }
    List<PodState> syncing = brokers.keySet().stream()
        .filter(pod -> brokers.get(pod).syncs() >= MIN_EVENTS)
        .toList();
    return findBottleneck(syncing)
        .map(problem -> problem
            .withEvidence(describe(produceTime.get()))
            .withEvidence(syncing.stream()
                .map(pod -> "%s needs %s ms for a sync"
                    .formatted(pod.name(), syncTime(pod).toMillis()))));
  }

  /** Reports brokers that spend their time on many syncs, even if each sync is fast. */
  public Optional<Problem> diagnoseFrequentSyncs() {
    List<PodState> busy = brokers.keySet().stream()
        .filter(pod -> brokers.get(pod).syncs() >= FREQUENT_SYNCS_PER_MINUTE)
        .filter(pod -> brokers.get(pod).syncPercent() >= FREQUENT_SYNCS_PERCENT)
        .toList();
    if (2 * busy.size() <= brokers.size()) {
      return Optional.empty();
    }
    return slowestProduceTime(QUEUED_PRODUCE)
        .map(time -> CapacityMessages.frequentSyncs()
            .withPods(PodState.names(busy))
            .withEvidence(describe(time))
            .withEvidence(busy.stream()
                .map(pod -> "%s synced %s times in the last minute"
                    .formatted(pod.name(), brokers.get(pod).syncs()))));
  }

  private Optional<Duration> slowestProduceTime(Duration minimum) {
    return brokers.values().stream()
        .filter(times -> times.produceRequests() >= MIN_EVENTS)
        .flatMap(times -> times.produceTime().stream())
        .max(Comparator.naturalOrder())
        .filter(time -> time.compareTo(minimum) >= 0);
  }

  private static String describe(Duration produceTime) {
    return "a produce request takes up to %s ms".formatted(produceTime.toMillis());
  }

  private Optional<Problem> findBottleneck(List<PodState> syncing) {
    List<PodState> saturated = syncing.stream().filter(this::isSaturated).toList();
    for (PodState pod : saturated) {
      if (standsOut(pod, syncing)) {
        return Optional.of(CapacityMessages.oneDiskLimitsWrites(pod.nodeName())
            .withPods(List.of(pod.name()))
            .withMoreHelp(new PodDeletion(context).takeOutAdvice(pod.nodeName(), "disk")));
      }
    }
    // Taking out several brokers would stop the writes.
    if (2 * saturated.size() > syncing.size()) {
      return Optional.of(CapacityMessages.disksLimitWrites().withPods(PodState.names(saturated)));
    }
    return Optional.empty();
  }

  /** Assumes that all waiting for a CPU has happened in syncs, so a busy CPU blames no disk. */
  private boolean isSaturated(PodState pod) {
    ServiceTimes times = brokers.get(pod);
    long diskPercent = times.syncPercent() - times.cpuWaitPercent();
    if (diskPercent < BUSY_PERCENT) {
      return false;
    }
    Duration diskTime = syncTime(pod).multipliedBy(diskPercent).dividedBy(times.syncPercent());
    return diskTime.compareTo(SLOW_SYNC) >= 0;
  }

  private boolean standsOut(PodState pod, List<PodState> syncing) {
    return syncing.size() > 1
        && syncTime(pod).compareTo(OUTLIER_SYNC) >= 0
        && syncing.stream()
            .filter(other -> !other.equals(pod))
            .allMatch(other ->
                syncTime(other).multipliedBy(OUTLIER_FACTOR).compareTo(syncTime(pod)) <= 0);
  }

  private Duration syncTime(PodState pod) {
    return brokers.get(pod).syncTime().orElse(Duration.ZERO);
  }
}
