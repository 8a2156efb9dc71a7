package io.github.kafkak3s.operations.status.advice;

import static io.github.kafkak3s.manifests.nodes.LiveReadinessScript.IDLE_INTERVAL_PROPERTY;

import io.github.kafkak3s.manifests.nodes.InSyncProbe;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.ReleasedMessage;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;
import java.util.Comparator;
import java.util.List;

/**
 * Explains a rolling update that stalls because it stops or starts the metadata writes of an idle
 * quorum. The active controller's setting decides whether these writes happen, whereas each pod
 * keeps the readiness probe that it started with.
 */
record IdleQuorum(StatusContext context) {
  /** Returns the outdated pods whose probe waits for writes that the update has stopped. */
  List<PodState> podsWithOldProbe() {
    boolean hasUpdatedLeader = context.kafka().leader().isPresent() && !hasOutdatedLeader();
    if (!hasUpdatedLeader || InSyncProbe.writeWhileIdle(context.committed().controllers())) {
      return List.of();
    }
    return context.kafkaPods(pod -> isOutdated(pod) && waitsForMetadata(pod)).stream()
        .filter(pod -> !context.isFencedWhileRunning(pod))
        .sorted(Comparator.comparing(PodState::ordinal).reversed())
        .toList();
  }

  Problem explainOldProbes() {
    return Problem.error("The readiness probe of the old pods waits for metadata writes, which the"
            + " new value of " + IDLE_INTERVAL_PROPERTY + " has stopped")
        .withHelp(
            "replace one old pod at a time, and run the status goal again before the next pod",
            new PodDeletion(context).safeDeletionAdvice(podsWithOldProbe()))
        .withTraits(Trait.DELETES_POD);
  }

  /**
   * Returns a hint for an updated pod that stores no metadata, or an empty string. The hint is
   * conditional, because the setting of an outdated pod is unknown.
   */
  String adviceForUpdatedPod(PodState pod) {
    return hasOutdatedLeader() && !isOutdated(pod)
        ? "if this update removes or lowers " + IDLE_INTERVAL_PROPERTY
            + ", follow docs/rolling-updates.md, \"Readiness\""
        : "";
  }

  private boolean waitsForMetadata(PodState pod) {
    return context
        .failingProbe(pod)
        .filter(probe -> ReleasedMessage.STALE_METADATA.appearsIn(probe.message()))
        .isPresent();
  }

  private boolean hasOutdatedLeader() {
    List<String> outdated = context.podNames(this::isOutdated);
    return context.kafka().leader().stream()
        .mapToObj(context.committed()::podNameOf)
        .anyMatch(outdated::contains);
  }

  private boolean isOutdated(PodState pod) {
    return context.workloadOf(pod).filter(pod::hasOldRevision).isPresent();
  }
}
