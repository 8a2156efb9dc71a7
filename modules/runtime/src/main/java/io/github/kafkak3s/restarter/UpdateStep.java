package io.github.kafkak3s.restarter;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The next step of an unfinished update: evict one pod, delete pods, or wait. A ready pod is only
 * ever evicted, so that the PodDisruptionBudget has the last word.
 *
 * <p>A restarted container keeps its pod's revision, but a deleted pod cannot get it back. Pods
 * that have been ready are therefore replaced one at a time, and not while the new revision is
 * failing.
 */
final class UpdateStep {
  /**
   * The time without a ready broker after which waiting is unlikely to help. It is much longer than
   * the moment for which a restarted kubelet reports its pods as not ready.
   */
  private static final Duration STALL_TIMEOUT = Duration.ofMinutes(5);

  private final List<KafkaPod> podsToDelete;
  private final Optional<KafkaPod> podToEvict;
  private final String message;

  private UpdateStep(List<KafkaPod> podsToDelete, Optional<KafkaPod> podToEvict, String message) {
    this.podsToDelete = podsToDelete;
    this.podToEvict = podToEvict;
    this.message = message;
  }

  /**
   * Chooses the next step.
   *
   * @param pods all Kafka pods in restart order, of which at least one is outdated or unavailable
   */
  static UpdateStep next(List<KafkaPod> pods) {
    List<KafkaPod> outdated = filter(pods, KafkaPod::isOutdated);
    List<KafkaPod> unavailable = filter(pods, pod -> !pod.isAvailable());

    List<KafkaPod> down = stoppedPodsToDelete(pods, outdated);
    if (!down.isEmpty()) {
      return delete(down, "Kafka was not running");
    }
    for (KafkaPod pod : outdated) {
      if (unavailable.isEmpty() || unavailable.equals(List.of(pod))) {
        return evictUnlessCrashing(pod, pods);
      }
    }
    List<KafkaPod> stalled = stalledPodsToDelete(pods, filter(outdated, pod -> !pod.isReady()));
    if (!stalled.isEmpty()) {
      return delete(
          stalled, "no broker has been ready for " + STALL_TIMEOUT.toMinutes() + " minutes");
    }
    return waitFor(describeBlockers(unavailable), outdated);
  }

  /**
   * Chooses the next step that loads a renewed certificate. It only ever evicts a pod, and only
   * while all other pods are available, so a Secret that Kafka cannot use stops one pod at most.
   *
   * @param stale the pods with an old certificate, in restart order
   */
  static UpdateStep renew(List<KafkaPod> pods, List<KafkaPod> stale) {
    List<KafkaPod> unavailable = filter(pods, pod -> !pod.isAvailable());
    for (KafkaPod pod : stale) {
      if (unavailable.isEmpty() || unavailable.equals(List.of(pod))) {
        return new UpdateStep(
            List.of(),
            Optional.of(pod),
            "Evicted " + pod.name() + " to load a renewed certificate.");
      }
    }
    return waitFor(
        describeBlockers(unavailable) + " Pods with an old certificate: " + namesOf(stale) + ".");
  }

  private static String describeBlockers(List<KafkaPod> unavailable) {
    return unavailable.stream()
        .map(pod -> "Waiting for " + pod.name() + ", which " + pod.reasonUnavailable() + ".")
        .collect(joining(" "));
  }

  static UpdateStep waitFor(String message) {
    return new UpdateStep(List.of(), Optional.empty(), message);
  }

  private static UpdateStep evictUnlessCrashing(KafkaPod pod, List<KafkaPod> pods) {
    Optional<KafkaPod> restarted = new NewRevision(pods).findRecentlyRestartedPod();
    // A pod that has never been ready has no working revision to lose.
    if (restarted.isEmpty() || !pod.hasBeenReady()) {
      return new UpdateStep(List.of(), Optional.of(pod), "Evicted " + pod.name() + ".");
    }
    return waitFor(
        "Waiting for " + restarted.get().name() + ", which has restarted and must keep running for "
            + NewRevision.CRASH_FREE_TIME.toMinutes() + " minutes.",
        filter(pods, KafkaPod::isOutdated));
  }

  private static UpdateStep waitFor(String blockers, List<KafkaPod> outdated) {
    return waitFor(
        outdated.isEmpty() ? blockers : blockers + " Outdated pods: " + namesOf(outdated) + ".");
  }

  /** Returns the pods to delete because Kafka is not running, and the commit may be their fix. */
  private static List<KafkaPod> stoppedPodsToDelete(List<KafkaPod> pods, List<KafkaPod> outdated) {
    List<KafkaPod> stopped = filter(outdated, pod -> !pod.isRunning() && !pod.isReady());
    List<KafkaPod> neverReady = filter(stopped, pod -> !pod.hasBeenReady());
    if (!neverReady.isEmpty()) {
      return neverReady;
    }
    // Such a pod may be between two crashes, and is then the one to try the new revision.
    boolean hasUnprovenPod =
        outdated.stream().anyMatch(pod -> !pod.hasBeenReady() && !NewRevision.isStable(pod));
    return !hasUnprovenPod && new NewRevision(pods).works() ? longestUnready(stopped) : List.of();
  }

  /**
   * Returns the pods to delete if Kafka runs but no broker becomes ready, so that no eviction would
   * ever be granted.
   *
   * @param candidates the outdated pods that are not ready
   */
  private static List<KafkaPod> stalledPodsToDelete(
      List<KafkaPod> pods, List<KafkaPod> candidates) {
    List<KafkaPod> brokers = filter(pods, KafkaPod::isBroker);
    boolean isStalled = !candidates.isEmpty()
        && brokers.stream().noneMatch(KafkaPod::isReady)
        && pods.stream()
            .allMatch(pod ->
                pod.isReady() || pod.isUnreadyFor(STALL_TIMEOUT) || pod.isStuckTerminating());
    if (!isStalled) {
      return List.of();
    }
    List<KafkaPod> dispensable = dispensablePods(pods, candidates);
    List<KafkaPod> neverReady = filter(dispensable, pod -> !pod.hasBeenReady());
    if (!neverReady.isEmpty()) {
      return neverReady;
    }
    return new NewRevision(pods).mayEndOutage() ? longestUnready(dispensable) : List.of();
  }

  /** Returns the candidates that can stop although brokers that are not ready may serve clients. */
  private static List<KafkaPod> dispensablePods(List<KafkaPod> pods, List<KafkaPod> candidates) {
    if (pods.stream().filter(KafkaPod::isBroker).noneMatch(KafkaPod::acceptsConnections)) {
      return candidates;
    }
    if (pods.stream().allMatch(KafkaPod::acceptsConnections)) {
      return candidates.subList(0, 1);
    }
    return filter(candidates, pod -> !pod.acceptsConnections());
  }

  /** Returns at most one pod: the first to have failed. */
  private static List<KafkaPod> longestUnready(List<KafkaPod> pods) {
    return pods.stream()
        .sorted(Comparator.comparing(KafkaPod::readinessChangeTime))
        .limit(1)
        .collect(toList());
  }

  private static UpdateStep delete(List<KafkaPod> pods, String reason) {
    return new UpdateStep(
        pods, Optional.empty(), "Deleted " + namesOf(pods) + ", because " + reason + ".");
  }

  private static List<KafkaPod> filter(List<KafkaPod> pods, Predicate<KafkaPod> condition) {
    return pods.stream().filter(condition).collect(toList());
  }

  private static String namesOf(List<KafkaPod> pods) {
    return pods.stream().map(KafkaPod::name).collect(joining(", "));
  }

  List<KafkaPod> podsToDelete() {
    return podsToDelete;
  }

  Optional<KafkaPod> podToEvict() {
    return podToEvict;
  }

  /** Returns the line to log once the step has been carried out. */
  String message() {
    return message;
  }
}
