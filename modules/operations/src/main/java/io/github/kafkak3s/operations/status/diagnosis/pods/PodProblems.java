package io.github.kafkak3s.operations.status.diagnosis.pods;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.operations.status.advice.Advice;
import io.github.kafkak3s.operations.status.advice.ErrorContext;
import io.github.kafkak3s.operations.status.advice.KafkaErrors;
import io.github.kafkak3s.operations.status.advice.NodePressureErrors;
import io.github.kafkak3s.operations.status.advice.PodDeletion;
import io.github.kafkak3s.operations.status.diagnosis.certificates.CertificateProblems;
import io.github.kafkak3s.operations.status.model.ContainerState;
import io.github.kafkak3s.operations.status.model.ContainerState.Termination;
import io.github.kafkak3s.operations.status.model.FailureLog;
import io.github.kafkak3s.operations.status.model.LiveObjects;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.ReleasedMessage;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Explains why a pod is not ready by finding the first startup step that fails. */
public record PodProblems(StatusContext context) {
  private static final String CANNOT_START = "cannot start";

  /** Returns the problem of a pod that is not ready. */
  public Problem diagnoseUnreadyPod(PodState pod) {
    // Skip terminating pods unless they were evicted, because a deleted pod also enters the Failed
    // phase when Kafka exits on the signal.
    if (pod.phase().equals("Failed") && (!pod.isTerminating() || pod.isEvicted())) {
      return withAffectedPod(pod, diagnoseStoppedPod(pod), "will be recreated");
    }
    if (pod.nodeName().isEmpty()) {
      return withAffectedPod(
          pod, new SchedulingProblems(context).diagnoseUnscheduledPod(pod), "cannot be scheduled");
    }
    if (pod.isTerminating()) {
      return withAffectedPod(
          pod,
          diagnoseTerminatingPod(pod),
          willBeRecreated(pod)
              ? "will be recreated after stopping"
              : "will not be recreated, because the StatefulSet was scaled down");
    }
    // A running container can be unready only because another container of its pod fails.
    Optional<ContainerState> unready = pod.containers().stream()
        .filter(each -> !each.isReadyOrCompleted())
        .min(Comparator.comparing(
            each -> !each.isInit() && each.runningSince().isPresent() && !each.isFailing()));
    if (unready.isPresent()) {
      return diagnoseUnreadyPod(pod, unready.get());
    }
    return pod.containers().isEmpty() ? diagnosePodSetup(pod) : diagnoseFailingReadiness(pod);
  }

  /**
   * Returns the problem of a ready pod: a deleted PVC, or restarts that may recur. The restarts of
   * Kafka itself are left to {@link RecentCrashes}.
   */
  public Optional<Problem> diagnoseReadyPod(PodState pod) {
    for (ContainerState container : pod.containers()) {
      Optional<Termination> end = container
          .lastTermination()
          .filter(Termination::isFailure)
          .filter(each -> !context.isOlderThan(each.finishedAt(), 60));
      boolean isRecurring = container.restarts() >= ContainerState.PERSISTENT_FAILURE_RESTARTS
          || end.map(each -> each.reason().equals("OOMKilled")).orElse(false);
      boolean isKafka = context.committed().runsKafka(pod, container);
      if (!container.isInit() && !isKafka && end.isPresent() && isRecurring) {
        return diagnoseContainerFailure(pod, container, end.get())
            .map(each -> withAffectedPod(
                pod,
                each.withSeverity(Severity.WARNING),
                "restarted because of this problem, and may restart again"));
      }
    }
    return diagnoseVolumesInUse(pod);
  }

  /** Returns the problem with the PVC of a scheduled pod, whether or not it is ready. */
  public Optional<Problem> diagnoseVolumesInUse(PodState pod) {
    return new VolumeProblems(context)
        .diagnoseVolumes(pod)
        .map(each -> withAffectedPod(
            pod,
            each,
            each.effect().isEmpty() ? "will lose the disk at the next restart" : each.effect()));
  }

  /**
   * Returns why a container's process failed, or empty if the restarted process has since
   * recovered.
   */
  private Optional<Problem> diagnoseContainerFailure(
      PodState pod, ContainerState container, Termination termination) {
    if (isFailurePast(pod, container, termination)) {
      return Optional.empty();
    }
    Problem problem = new ProcessProblems(context).diagnoseFailure(pod, container, termination);
    boolean isReplaced =
        Stream.concat(problem.facts().quotedValues().stream(), problem.evidence().stream())
                .anyMatch(FailureLog::isTlsError)
            && context.hasNewerCertificate(pod, termination);
    if (!problem.rule().equals(CertificateProblems.UNUSABLE_CERTIFICATE_RULE) && !isReplaced) {
      return Optional.of(problem);
    }
    // After several restarts, Kafka's CLI tools see a version of the Secret that is at least as new
    // as the version that made Kafka fail. If the tools can connect, the Secret has been corrected.
    boolean isCorrected = isReplaced
        || container.restarts() >= ContainerState.PERSISTENT_FAILURE_RESTARTS
            && context.kafka().leader().isPresent()
            && pod.requiredObjects("Secret").size() == 1;
    boolean isStarting = isCorrected && container.runningSince().isPresent();
    if (pod.isReady() || isStarting || context.log(pod).hasLoggedRaftTransition()) {
      return Optional.empty();
    }
    if (!isCorrected) {
      return Optional.of(problem);
    }
    String delete = new PodDeletion(context).safeDeletionAdvice(List.of(pod));
    return Optional.of(ProcessMessages.correctedSecret(delete)
        .withEvidence(termination.finishedAt().orElse(Instant.MIN), problem.cause()));
  }

  private boolean isFailurePast(PodState pod, ContainerState container, Termination termination) {
    boolean isKilled = termination.exitCode() > 128 && !termination.reason().equals("OOMKilled");
    if (isKilled && !context.findings(pod).holds().isEmpty()) {
      // A probe restarts a container in which the agent holds Kafka back.
      return true;
    }
    if (isKilled && new ProcessProblems(context).isRecoveringFromKill(pod, container)) {
      return true;
    }
    // On a busy machine, one start can take much longer than the last to reach the same error.
    boolean mayFailAgain = container.isFailing()
        && !container.hasStarted()
        && !context.isOlderThan(container.runningSince(), 2);
    return container.hasOutlivedFailure(context.time()) && !mayFailAgain;
  }

  private static Problem withAffectedPod(PodState pod, Problem problem, String effect) {
    return problem.withPods(List.of(pod.name()), effect);
  }

  /** Returns whether the StatefulSet will recreate the pod. */
  private boolean willBeRecreated(PodState pod) {
    return context.workloadOf(pod).flatMap(K8sObject::asWorkload).stream()
        .allMatch(each ->
            pod.ordinal() < each.firstOrdinal() + LiveObjects.desiredReplicas(each.object()));
  }

  private Problem diagnoseTerminatingPod(PodState pod) {
    return context.isTerminationOverdue(pod)
        ? PodMessages.stuckInTerminating(pod.nodeName())
        : PodMessages.terminating();
  }

  private Problem diagnoseStoppedPod(PodState pod) {
    String reason = pod.statusField("reason");
    String message = pod.statusField("message");
    return NodePressureErrors.TABLE
        .match(message, new Advice(context))
        .orElseGet(() -> PodMessages.stopped(
            reason.isEmpty() ? "" : " (reason: " + reason + ")", pod.nodeName()))
        .withEvidence(message);
  }

  private Problem diagnosePodSetup(PodState pod) {
    Problem problem = new StartProblems(context).diagnoseStartFailure(pod);
    return withAffectedPod(pod, problem, problem.isError() ? CANNOT_START : "cannot run yet");
  }

  private Problem diagnoseUnreadyPod(PodState pod, ContainerState container) {
    StartProblems start = new StartProblems(context);
    Optional<Problem> image = start.diagnoseImagePull(pod, container);
    if (image.isPresent()) {
      return withAffectedPod(pod, image.get(), CANNOT_START);
    }
    String waiting = container.waitingReason();
    Optional<Termination> failure = container
        .failure()
        .or(() -> container
            .lastTermination()
            .filter(end -> end.exitCode() == 0 && waiting.equals("CrashLoopBackOff")));
    boolean isSetUp = container.isAwaitingFirstStart();
    if (isSetUp && failure.isEmpty()) {
      return diagnosePodSetup(pod);
    }
    if (!isSetUp && !waiting.isEmpty() && !waiting.equals("CrashLoopBackOff")) {
      return withAffectedPod(
          pod,
          start.diagnoseStartFailure(pod, container, container.waitingMessage()),
          CANNOT_START);
    }
    Optional<Problem> failed =
        failure.flatMap(end -> diagnoseContainerFailure(pod, container, end));
    if (failed.isPresent()) {
      return container.hasOutlivedFailure(context.time())
          ? withAffectedPod(
              pod,
              failed
                  .get()
                  .withHelp(
                      "if you have fixed this, wait. The current start has lasted longer than the one that failed",
                      failed.get().help()),
              "has crashed repeatedly")
          : withAffectedPod(pod, failed.get(), "cannot run");
    }
    if (!container.isInit()) {
      return diagnoseFailingReadiness(pod);
    }
    return withAffectedPod(
        pod,
        diagnoseRunningInitContainer(pod, container),
        "cannot start Kafka until the init container has completed");
  }

  /**
   * Reports a pod whose init container is still running. If that container is waiting to format a
   * disk, its last log line starts with the pod name and gives the reason.
   */
  private Problem diagnoseRunningInitContainer(PodState pod, ContainerState container) {
    String last = context.log(pod, container, false).lastLine().orElse("").replaceFirst("\\.$", "");
    if (ReleasedMessage.CANNOT_FORM_CLUSTER.appearsIn(last)) {
      return new ErrorContext(context, pod, container.name(), last)
          .explainWith(KafkaErrors.TABLE)
          .orElseThrow();
    }
    if (ReleasedMessage.WAITING_FOR_BROKERS.appearsIn(last)) {
      return PodMessages.emptyBrokerWaits(pod.name()).withEvidence(last);
    }
    // Name the pod, so that each pod's reason for waiting is reported separately.
    String what = context.committed().isGenerated() && container.name().equals("format")
        ? "Init container \"format\" is still checking or formatting the disk of " + pod.name()
        : "Init container \"" + container.name() + "\" is still running";
    return PodMessages.initContainer(context, what, pod.name(), container.name())
        .withSeverity(
            context.isOlderThan(container.runningSince(), 5) ? Severity.WARNING : Severity.INFO)
        .withEvidence(last);
  }

  private Problem diagnoseFailingReadiness(PodState pod) {
    Problem problem = pod.containers().stream()
        .filter(each -> !each.isInit() && !each.isReadyOrCompleted())
        .findFirst()
        .map(container -> new ProcessProblems(context).diagnoseUnreadyContainer(pod, container))
        .orElseGet(() -> Problem.warning("All containers are ready, but the pod is not")
            .withEvidence(PodState.conditionMessage(pod.object(), "Ready").orElse("")));
    if (!pod.isServing()) {
      return withAffectedPod(pod, problem, "cannot serve clients yet");
    }
    if (!problem.isInfo()) {
      return withAffectedPod(pod, problem, "will stay unready until the problem is fixed");
    }
    String serving = context.committed().isBrokerPod(pod.name()) ? "can serve clients, but " : "";
    return withAffectedPod(pod, problem, serving + "should not be stopped yet");
  }
}
