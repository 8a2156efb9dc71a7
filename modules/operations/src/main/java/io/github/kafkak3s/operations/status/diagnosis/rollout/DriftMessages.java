package io.github.kafkak3s.operations.status.diagnosis.rollout;

import io.github.kafkak3s.operations.status.advice.Advice;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;

/** The messages about drift from the committed manifests. */
final class DriftMessages {
  private DriftMessages() {}

  static Problem rejectedManifests(String reason, String help) {
    return Problem.warning("The API server rejects the committed manifests, because they " + reason)
        .withHelp(
            "check that this checkout is up to date (git pull)",
            "if the rejected manifests come from a git revert, undo that revert",
            help)
        .withRule("KK9505");
  }

  static Problem immutableField(StatusContext context, String difference, String statefulSets) {
    return Problem.warning("The committed manifests change an immutable field. " + difference)
        .withHelp(
            "revert the change in Git, or recreate the StatefulSet",
            "if you recreate the StatefulSet, its pods keep running, and existing PVCs"
                + " keep their size and class",
            "to recreate it, run "
                + context.kubectlCommand("delete statefulset " + statefulSets
                    + " --cascade=orphan; " + context.applyCommand()))
        .withRule("KK9501");
  }

  static Problem otherVolumes(String difference) {
    return Problem.warning(
            "The committed manifests no longer have a volume that the pods use. " + difference)
        .withHelp("revert the change in Git. Do not recreate the StatefulSet, because its pods"
            + " would restart without the records on that volume")
        .withRule("KK9506");
  }

  static Problem moreKafkaNodes(String difference, String pods) {
    return Problem.warning(
            "The cluster has more Kafka nodes than the committed manifests. " + difference)
        .withHelp(
            "do not apply these manifests yet, because that would stop " + pods
                + ". You could lose the only copy of some records, or a voter that the"
                + " controller quorum needs",
            "check that this checkout is up to date (git pull)",
            "to remove a broker, drain it first (docs/scaling.md, \"Remove brokers\")")
        .withRule("KK9505");
  }

  static Problem changedByHand(StatusContext context, String difference, String retentionWarning) {
    Advice advice = new Advice(context);
    return Problem.warning("The cluster was changed by hand. " + difference)
        .withHelp(
            retentionWarning,
            "to keep the change, "
                + advice.edit("make the same change", "make the same change in the manifests"),
            "to undo the change, run " + context.applyCommand())
        .withTraits(Trait.EDITS_MANIFESTS);
  }

  static Problem drift(StatusContext context, String difference, String retentionWarning) {
    return Problem.warning("The cluster differs from the committed manifests. " + difference)
        .withHelp(
            retentionWarning,
            "check that this checkout is up to date (git pull). Then apply the manifests: "
                + context.applyCommand());
  }

  static Problem driftWithGitOps(String difference, String retentionWarning, String syncHint) {
    return Problem.warning("The cluster differs from the committed manifests. " + difference)
        .withHelp(
            retentionWarning,
            "check that this checkout is up to date (git pull) and pushed",
            syncHint);
  }

  static Problem otherConfigMap(
      StatusContext context, String configMap, String retentionWarning, String syncHint) {
    return Problem.error(configMap + " in the cluster differs from the committed version")
        .withEffect("may fail to start after a restart")
        .withHelp(
            retentionWarning,
            "before you restart any pod, apply the manifests again: " + context.applyCommand(),
            syncHint);
  }
}
