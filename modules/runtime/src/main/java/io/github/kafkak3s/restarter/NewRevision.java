package io.github.kafkak3s.restarter;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Judges from the pods that are not outdated whether another pod may get their revision. */
final class NewRevision {
  /** The uptime after which the kubelet, too, no longer counts a container's earlier exits. */
  static final Duration CRASH_FREE_TIME = Duration.ofMinutes(10);

  /** The time in which a pod normally becomes ready if the cluster has a quorum. */
  private static final Duration START_TIME = Duration.ofMinutes(5);

  /** The uptime after which Kafka has accepted its configuration. */
  private static final Duration STABLE_UPTIME = Duration.ofMinutes(1);

  private final List<KafkaPod> pods;

  /** Evaluates all Kafka pods, including the outdated pods. */
  NewRevision(List<KafkaPod> pods) {
    this.pods = pods;
  }

  /** Returns an updated pod that may be ready only between two crashes. */
  Optional<KafkaPod> findRecentlyRestartedPod() {
    return pods.stream()
        .filter(pod -> !pod.isOutdated() && pod.hasRestartedWithin(CRASH_FREE_TIME))
        .findFirst();
  }

  /** Returns whether every updated pod has been ready, and keeps running. */
  boolean works() {
    return findRecentlyRestartedPod().isEmpty()
        && pods.stream().allMatch(pod -> pod.isOutdated() || (pod.hasBeenReady() && isStable(pod)));
  }

  /**
   * Returns whether the revision may end an outage. Without a quorum, a pod with a fix cannot
   * become ready, so it only has to keep running.
   */
  boolean mayEndOutage() {
    return pods.stream()
        .filter(pod -> !pod.isOutdated() && !pod.isStuckTerminating())
        .noneMatch(this::failsRegardlessOfOutage);
  }

  private boolean failsRegardlessOfOutage(KafkaPod pod) {
    if (pod.isUnschedulable()) {
      return !worksInPoolOf(pod);
    }
    if (!isStable(pod)) {
      return true;
    }
    if (pod.hasBeenReady()) {
      // CRASH_FREE_TIME would never pass, because a broker exits after waiting that long for a
      // quorum.
      return pod.hasRestartedWithin(START_TIME);
    }
    return hadTimeToStartBeforeOutage(pod) && !worksInPoolOf(pod);
  }

  private boolean hadTimeToStartBeforeOutage(KafkaPod pod) {
    Instant due = pod.readinessChangeTime().plus(START_TIME);
    return pods.stream()
        .filter(other -> other.isBroker() && other.hasBeenReady())
        .anyMatch(broker -> broker.readinessChangeTime().isAfter(due));
  }

  private boolean worksInPoolOf(KafkaPod pod) {
    return pods.stream()
        .filter(other -> other.isInSamePoolAs(pod) && !other.isOutdated())
        .anyMatch(other -> other.hasBeenReady() && isStable(other));
  }

  /** Returns whether Kafka has got past the errors that stop it as it starts. */
  static boolean isStable(KafkaPod pod) {
    return pod.isAvailable() || pod.isRunningFor(STABLE_UPTIME);
  }
}
