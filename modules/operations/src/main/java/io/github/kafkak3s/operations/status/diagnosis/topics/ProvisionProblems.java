package io.github.kafkak3s.operations.status.diagnosis.topics;

import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.operations.status.advice.PodDeletion;
import io.github.kafkak3s.operations.status.diagnosis.pods.MissingPodProblems;
import io.github.kafkak3s.operations.status.model.ContainerState;
import io.github.kafkak3s.operations.status.model.ContainerState.Termination;
import io.github.kafkak3s.operations.status.model.FailureLog;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.Lines;
import io.github.kafkak3s.operations.status.text.Timestamps;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reports failures to provision the committed topics and users. */
public record ProvisionProblems(StatusContext context) {
  public List<Problem> findProblems() {
    return context.committed().provisioners().stream()
        .flatMap(each -> context.live().find(each).stream())
        .flatMap(each -> diagnoseProvisioner(each).stream())
        .toList();
  }

  /** Returns the commands that make the provisioner run again. */
  String rerunCommand() {
    return context.committed().provisioners().stream()
        .map(each -> each.hasKind("Job")
            ? rerunJobCommand(each)
            : new PodDeletion(context).restartCommand(each))
        .collect(Collectors.joining("; "));
  }

  private String rerunJobCommand(K8sObject job) {
    return context.kubectlCommand("delete job " + job.name()) + "; " + context.applyCommand();
  }

  private Optional<Problem> diagnoseProvisioner(K8sObject live) {
    return !live.hasKind("Job")
        ? diagnoseFailingDeployment(live)
        : PodState.isConditionTrue(live, "Complete")
            ? diagnoseRevertedJob(live)
            : diagnoseIncompleteJob(live);
  }

  /**
   * Reports a failing provisioner Deployment. Its init container applies the desired state and
   * retries indefinitely.
   */
  private Optional<Problem> diagnoseFailingDeployment(K8sObject deployment) {
    for (PodState pod : context.live().podsOf(deployment)) {
      for (ContainerState each : pod.containers()) {
        if (each.isInit() && !each.isReadyOrCompleted() && each.failure().isPresent()) {
          String reason =
              findErrorMessage(pod, each).map(". Its last error is: "::concat).orElse("");
          return Optional.of(
              ProvisionMessages.provisioningFails(context, reason, deployment.name(), each.name())
                  .withPods(List.of(pod.name())));
        }
      }
    }
    return Optional.empty();
  }

  private Optional<Problem> diagnoseIncompleteJob(K8sObject job) {
    List<PodState> pods = context.live().podsOf(job);
    Optional<String> reason = pods.stream()
        .flatMap(pod -> pod.containers().stream()
            .filter(each -> each.failure().isPresent())
            .flatMap(each -> findErrorMessage(pod, each).stream()))
        .reduce((before, last) -> last);
    if (PodState.isConditionTrue(job, "Failed")) {
      return Optional.of(ProvisionMessages.failedJob(
              job.name(), reason.map(": "::concat).orElse(""), rerunJobCommand(job))
          .withEvidence(PodState.conditionMessage(job, "Failed").orElseThrow()));
    }
    if (pods.isEmpty()) {
      return new MissingPodProblems(context).diagnoseRejectedPods(job);
    }
    return reason.map(words -> ProvisionMessages.retryingJob(context, job.name(), words));
  }

  /**
   * Returns the provisioner's error message. This is normally the last line of its log. While the
   * provisioner is retrying, it is the last line of the previous attempt's termination message.
   */
  private Optional<String> findErrorMessage(PodState pod, ContainerState container) {
    Optional<String> message =
        container.failure().flatMap(end -> new FailureLog(end.message()).lastLine());
    return message
        .filter(last -> container.runningSince().isPresent())
        .or(() -> context.log(pod, container, false).lastLine())
        .or(() -> message)
        .or(() -> container.failure().map(Termination::reason).filter("OOMKilled"::equals))
        .map(Lines::escapeAndTruncate);
  }

  /**
   * Reports a provisioning Job that did not run again after a commit was reverted. The Job's name
   * ends in a hash of its content, so a revert restores the name of a Job that has already
   * completed.
   */
  private Optional<Problem> diagnoseRevertedJob(K8sObject job) {
    String prefix = job.name().substring(0, job.name().lastIndexOf('-') + 1);
    Optional<Instant> end = Timestamps.parseField(job, "status", "completionTime");
    return context.live().ofKind("Job").stream()
        .filter(later -> context.committed().isGenerated()
            && !prefix.isEmpty()
            && later.name().startsWith(prefix)
            && !mountedConfigMapNames(later).equals(mountedConfigMapNames(job))
            && end.isPresent()
            && Timestamps.parseField(later, "status", "startTime")
                .map(end.get()::isBefore)
                .orElse(false))
        .findFirst()
        .map(later -> ProvisionMessages.revertedJob(job.name(), later.name(), rerunJobCommand(job))
            .withEvidence(job.name() + " completed on " + Timestamps.format(end) + ", and "
                + later.name() + " started on "
                + Timestamps.format(Timestamps.parseField(later, "status", "startTime"))));
  }

  /** Returns the ConfigMaps that a Job mounts. Their names end in a hash of the desired state. */
  private static List<String> mountedConfigMapNames(K8sObject job) {
    return job.node().itemsAt("spec", "template", "spec", "volumes").stream()
        .map(volume -> volume.textAt("configMap", "name"))
        .filter(name -> !name.isEmpty())
        .sorted()
        .toList();
  }
}
