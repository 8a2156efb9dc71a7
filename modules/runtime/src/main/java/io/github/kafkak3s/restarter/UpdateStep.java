package io.github.kafkak3s.restarter;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The next step of an unfinished update: evict one pod, delete pods, or wait. A ready pod is only
 * ever evicted, so that the PodDisruptionBudget has the last word.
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

    // A pod in which Kafka is not running serves no client, and the new template may be its fix.
    List<KafkaPod> down = filter(outdated, pod -> !pod.isRunning() && !pod.isReady());
    if (!down.isEmpty()) {
      return delete(down, "Kafka was not running");
    }
    for (KafkaPod pod : outdated) {
      if (unavailable.isEmpty() || unavailable.equals(List.of(pod))) {
        return new UpdateStep(List.of(), Optional.of(pod), "Evicted " + pod.name() + ".");
      }
    }
    List<KafkaPod> stalled = stalledPodsToDelete(pods, filter(outdated, pod -> !pod.isReady()));
    if (!stalled.isEmpty()) {
      return delete(
          stalled, "no broker has been ready for " + STALL_TIMEOUT.toMinutes() + " minutes");
    }
    String blockers = unavailable.stream()
        .map(pod -> "Waiting for " + pod.name() + ", which " + pod.reasonUnavailable() + ".")
        .collect(joining(" "));
    return new UpdateStep(
        List.of(),
        Optional.empty(),
        outdated.isEmpty() ? blockers : blockers + " Outdated pods: " + namesOf(outdated) + ".");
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
        && pods.stream().allMatch(pod -> pod.isReady() || pod.isUnreadyFor(STALL_TIMEOUT));
    if (!isStalled) {
      return List.of();
    }
    if (brokers.stream().noneMatch(KafkaPod::acceptsConnections)) {
      return candidates;
    }
    // Brokers that are not ready can still serve clients, so keep all but one pod running.
    return pods.stream().allMatch(KafkaPod::acceptsConnections)
        ? candidates.subList(0, 1)
        : List.of();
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
