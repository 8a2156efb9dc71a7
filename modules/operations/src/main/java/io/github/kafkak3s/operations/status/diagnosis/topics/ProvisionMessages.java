package io.github.kafkak3s.operations.status.diagnosis.topics;

import io.github.kafkak3s.operations.status.advice.Advice;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;

/** The messages about the provisioner. */
public final class ProvisionMessages {
  private ProvisionMessages() {}

  static Problem provisioningFails(
      StatusContext context, String errorSuffix, String deployment, String container) {
    return Problem.error(
            "The topic provisioner cannot apply the declared topics and users" + errorSuffix)
        .withEffect("will keep retrying")
        .withHelp("fix the error shown above. To read the pod's full log, run "
            + context.kubectlCommand("logs deployment/" + deployment + " -c " + container));
  }

  static Problem failedJob(String job, String errorSuffix, String rerun) {
    return Problem.error("Job " + job + " failed" + errorSuffix)
        .withHelp("fix the error that made the Job fail. Then run the Job again: " + rerun);
  }

  static Problem retryingJob(StatusContext context, String job, String error) {
    return Problem.warning("Job " + job + " is retrying after this error: " + error)
        .withHelp(
            "look for details in the Job's log: " + context.kubectlCommand("logs job/" + job));
  }

  static Problem revertedJob(String job, String laterJob, String rerun) {
    return Problem.error("Job " + job
            + " did not run again after a commit was reverted. Kafka still has the topics"
            + " and users of the reverted commit, which Job " + laterJob + " applied")
        .withHelp("run the Job again: " + rerun);
  }

  public static Problem notYetProvisioned() {
    return Problem.info("The topic provisioner has not yet applied the topics of kafka.yaml to the"
            + " cluster")
        .withHelp(Advice.WAIT_FOR_ROLLOUT);
  }
}
