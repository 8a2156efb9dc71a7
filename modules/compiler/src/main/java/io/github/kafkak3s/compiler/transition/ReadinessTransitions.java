package io.github.kafkak3s.compiler.transition;

import io.github.kafkak3s.core.diagnostics.TransitionRules;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.manifests.nodes.InSyncProbe;
import io.github.kafkak3s.manifests.nodes.LiveReadinessScript;

/**
 * Adds the manual step for a change that starts or stops the writes of an idle quorum. The active
 * controller's setting decides whether any metadata log grows, whereas each pod keeps the readiness
 * probe that it started with. The two therefore disagree during the rolling update.
 */
record ReadinessTransitions(IndexedBundle before, IndexedBundle after, BreakingChanges breaking) {
  void check() {
    if (watchesMetadata(before) && !writesWhileIdle(after)) {
      breaking.addStep(
          TransitionRules.ROLLING_RESTART,
          "to keep this update from stalling, leave %s at %s or less, and above 0. With the new value, readiness no longer detects an isolated pod or a hung disk. The old pods also become unready, although they work. If the update then waits, delete the unready old pods one at a time, and wait until each is ready again"
              .formatted(
                  LiveReadinessScript.IDLE_INTERVAL_PROPERTY,
                  LiveReadinessScript.MAX_INTERVAL_MILLIS));
    } else if (watchesMetadata(after) && !writesWhileIdle(before)) {
      breaking.addStep(
          TransitionRules.ROLLING_RESTART,
          "expect this update to wait, because updated pods stay unready until the active controller has the new %s. When Kafka runs in every pod, and status shows that all partitions are in sync, delete the pod of the active controller. Repeat that until an updated pod is the active controller"
              .formatted(LiveReadinessScript.IDLE_INTERVAL_PROPERTY));
    }
  }

  private static boolean watchesMetadata(IndexedBundle bundle) {
    return bundle.nodes().values().stream().anyMatch(InSyncProbe::watchesMetadataLog);
  }

  private static boolean writesWhileIdle(IndexedBundle bundle) {
    return InSyncProbe.writeWhileIdle(bundle.nodes(Role.CONTROLLER).values());
  }
}
