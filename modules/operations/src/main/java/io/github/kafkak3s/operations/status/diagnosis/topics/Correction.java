package io.github.kafkak3s.operations.status.diagnosis.topics;

import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.model.Provisioning;
import io.github.kafkak3s.operations.status.model.StatusContext;
import java.util.Locale;
import java.util.stream.Collectors;

/** The step after which the provisioner corrects a difference between Kafka and the commit. */
final class Correction {
  static final String RESUME =
      "set provisioner.paused to false" + CommittedManifests.APPLY_EDIT_ADVICE;

  private Correction() {}

  /** Returns the step as an imperative, to complete a line such as "to recreate the topic, …". */
  static String step(Provisioning provisioning) {
    return step(provisioning, provisioning.declared().isPaused());
  }

  private static String step(Provisioning provisioning, boolean isPaused) {
    StatusContext context = provisioning.context();
    if (!provisioning.isDeployed()) {
      return "deploy the commit: " + context.applyCommand();
    }
    if (isPaused) {
      return RESUME;
    }
    if (!provisioning.hasProcessedCommit()
        || provisioning.isContinuous() && provisioning.currentReport().isEmpty()) {
      return "make sure that the topic provisioner works: " + logCommand(context);
    }
    if (provisioning.isContinuous()) {
      return "wait for the next pass of the topic provisioner, which starts within a minute";
    }
    return "rerun the topic provisioner: " + new ProvisionProblems(context).rerunCommand();
  }

  /** Returns the step after which the provisioner revokes access. */
  static String revocationStep(Provisioning provisioning) {
    return step(
        provisioning, provisioning.declared().isPaused() && !provisioning.keepsRestrictions());
  }

  static String logCommand(StatusContext context) {
    return context.committed().provisioners().stream()
        .map(each -> context.kubectlCommand(
            "logs " + each.kind().toLowerCase(Locale.ROOT) + "/" + each.name() + " -c provision"))
        .collect(Collectors.joining("; "));
  }
}
