package io.github.kafkak3s.operations.status.diagnosis.rollout;

import io.github.kafkak3s.operations.status.advice.Advice;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;

/** The messages about rolling updates. */
final class UpdateMessages {
  private UpdateMessages() {}

  static Problem onDeleteStrategy(String workload, String deletionAdvice, String warning) {
    return Problem.warning(
            workload + " does not update its pods, because its updateStrategy is OnDelete")
        .withEffect("will keep running the old revision until deleted")
        .withHelp(warning, deletionAdvice)
        .withRule("KK7008");
  }

  static Problem updatePartition(String workload) {
    return Problem.warning(workload + " does not update all its pods, because"
            + " updateStrategy.rollingUpdate.partition is set")
        .withEffect("will keep the old revision, even if deleted")
        .withHelp("when all pods are ready, set updateStrategy.rollingUpdate.partition to 0")
        .withRule("KK7017");
  }

  static Problem oldRevision(String deletionAdvice) {
    return Problem.error("A pod is failing on the old revision of its StatefulSet, and the rolling"
            + " update has not replaced it")
        .withEffect("did not get the updated pod template")
        .withHelp(deletionAdvice);
  }

  static Problem rollingUpdate() {
    return Problem.info("A rolling update is in progress")
        .withEffect("will be replaced")
        .withHelp(Advice.WAIT_FOR_ROLLOUT);
  }

  static Problem updateWaits(String reasons, String pods) {
    return Problem.warning("The rolling update is waiting for " + reasons)
        .withEffect("will be restarted when all other pods are ready")
        .withHelp(
            "make " + pods + " ready again. The update then continues by itself",
            "to restart a pod anyway, at the risk of an outage, follow"
                + " docs/rolling-updates.md, \"Force an update\"");
  }

  static Problem updatePausedAfterRestart(StatusContext context, String pod, int minutes) {
    return Problem.warning(
            "The rolling update is paused, because Kafka has restarted in the updated pod " + pod)
        .withEffect("will be restarted when " + pod + " has run for " + minutes + " minutes")
        .withHelp("if the commit caused the restart, revert it. To see the cause, run "
            + context.kubectlCommand("logs --previous " + pod + " -c kafka"));
  }

  static Problem updateInProgress(String reasons) {
    return Problem.info("A rolling update is in progress, and is waiting for " + reasons)
        .withEffect("will be restarted when all other pods are ready")
        .withHelp(Advice.WAIT_FOR_ROLLOUT);
  }

  static Problem noRestarter(StatusContext context, String deployment) {
    return Problem.warning(
            "The restarter Deployment, which performs rolling updates, does not exist."
                + " Changes to the manifests therefore do not reach the Kafka pods")
        .withEffect("will keep the old revision")
        .withHelp("apply the manifests again to create Deployment " + deployment + ": "
            + context.applyCommand());
  }

  static Problem failingRestarter(String help) {
    return Problem.warning(
            "The restarter pod, which performs rolling updates, is not running. Changes"
                + " to the manifests therefore do not reach the Kafka pods")
        .withEffect("will keep the old revision")
        .withHelp(help);
  }

  static Problem stuckRestarter(StatusContext context, String symptom, String deployment) {
    return Problem.warning(
            "All Kafka pods are ready, but the restarter, which performs rolling updates, "
                + symptom)
        .withEffect("will keep the old revision")
        .withHelp(
            "read the restarter's log: " + context.kubectlCommand("logs deployment/" + deployment),
            "check that NetworkPolicies let the restarter reach the Kubernetes API"
                + " server, and that its Role and RoleBinding exist",
            "check that no other PodDisruptionBudget selects the Kafka pods");
  }
}
