package io.github.kafkak3s.operations.status.diagnosis.topics;

import io.github.kafkak3s.operations.status.advice.Advice;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.util.List;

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

  static Problem staleReport(StatusContext context, String lastPass) {
    return Problem.warning("The topic provisioner has not completed a pass since " + lastPass
            + ", so topics, users and passwords may not follow Git")
        .withHelp(
            "check the clocks of this computer and of the Kubernetes nodes",
            "if they are right, look for the reason in the log: " + Correction.logCommand(context));
  }

  static Problem notReady(StatusContext context) {
    return Problem.warning(
            "The topic provisioner has not applied all topics and users, and its report cannot be read")
        .withHelp("look for the reason in its log: " + Correction.logCommand(context));
  }

  static Problem paused(boolean stillRevokes) {
    return Problem.warning(
            stillRevokes
                ? "The topic provisioner is paused, so it applies only revocations, new passwords and settings that keep more records"
                : "The topic provisioner is paused, so topics, users and passwords do not follow Git")
        .withHelp("to resume it, " + Correction.RESUME);
  }

  static Problem waiting(StatusContext context, String subjects) {
    return Problem.info("The topic provisioner is waiting to apply " + subjects)
        .withHelp("it tries again by itself. To follow it, run " + Correction.logCommand(context));
  }

  static Problem missingPassword(String users, List<String> secrets) {
    return Problem.warning("The topic provisioner cannot set the password of " + users
            + " without the " + NameLists.nounWithQuotedNames("Secret", secrets))
        .withHelp(
            "if clients already use a password, create the Secret with that password",
            "for a new user, run mvn kafka-k3s:secrets. It writes the Secret to a file and prints"
                + " the command that creates it",
            "the password reaches Kafka within three minutes after the Secret is created");
  }

  static Problem held(String subjects) {
    return Problem.warning("The topic provisioner holds back a change to " + subjects)
        .withHelp(
            "decide as shown above. All other changes are still applied (docs/data-safety.md)");
  }

  static Problem repeatedCorrection(StatusContext context, String subjects) {
    return Problem.error("The topic provisioner's corrections of " + subjects + " do not last")
        .withHelp(
            "stop the application or script that keeps changing Kafka",
            "an old provisioner pod can also keep running on a Kubernetes node that is not ready. To find that node, run "
                + context.kubectlCommand("get pods -o wide"));
  }

  static Problem superseded(String restartCommand) {
    return Problem.error(
            "The topic provisioner changes nothing, because another provisioner started after it")
        .withHelp("if no other provisioner runs, start a new pod: " + restartCommand);
  }

  static Problem recentCorrections(List<String> corrections) {
    return Problem.info(
            "The topic provisioner has corrected differences from kafka.yaml in the last 24 hours")
        .withEvidenceSample(corrections)
        .withHelp("to make a change last, declare it" + CommittedManifests.APPLY_EDIT_ADVICE)
        .withTraits(Trait.NOTICE);
  }

  static Problem failed(String subjects) {
    return Problem.error("The topic provisioner cannot apply " + subjects)
        .withHelp("fix the error shown above. The topic provisioner tries again every minute");
  }
}
