package io.github.kafkak3s.operations.status.diagnosis.pods;

import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.operations.status.advice.Advice;
import io.github.kafkak3s.operations.status.advice.ApiServerErrors;
import io.github.kafkak3s.operations.status.model.Event;
import io.github.kafkak3s.operations.status.model.LiveObjects;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Explains why a workload has too few pods. Usually the API server rejects them. */
public record MissingPodProblems(StatusContext context) {
  /**
   * Returns the problem of a live workload that is missing pods, or empty if it has all of them.
   */
  public Optional<Problem> diagnoseWorkload(Workload committed) {
    return context
        .live()
        .find(committed.object())
        .flatMap(live -> diagnoseWorkload(committed, live));
  }

  private Optional<Problem> diagnoseWorkload(Workload committed, K8sObject workload) {
    int wanted = LiveObjects.desiredReplicas(workload);
    if (wanted == 0 && context.committed().replicas(committed, workload) > 0) {
      String effect =
          context.committed().kafkaWorkloads().contains(committed) ? ", so Kafka does not run" : "";
      return Optional.of(PodMessages.scaledToZero(context, workload.displayName(), effect)
          .withExplainedDifference(workload.kind(), workload.name(), "replicas"));
    }
    List<PodState> pods = context.live().podsOf(workload);
    if (pods.size() >= wanted) {
      return Optional.empty();
    }
    Optional<Problem> rejected = diagnoseRejectedPods(workload);
    // Do not report missing pods while another pod is unready, because with OrderedReady that pod
    // blocks the creation of the next pod.
    if (rejected.isPresent() || pods.stream().anyMatch(pod -> !pod.isReady())) {
      return rejected;
    }
    return Optional.of(
        PodMessages.tooFewPods(context, workload.kind(), workload.name(), pods.size(), wanted));
  }

  /** Returns why the API server rejects a workload's pods, or empty if it does not. */
  public Optional<Problem> diagnoseRejectedPods(K8sObject workload) {
    Stream<K8sObject> replicaSets = context.live().ofKind("ReplicaSet").stream()
        .filter(each -> each.name().startsWith(workload.name() + "-"));
    return Stream.concat(Stream.of(workload), replicaSets)
        .flatMap(maker -> findRejectionMessage(maker).stream())
        .findFirst()
        .map(message -> explainRejection(message)
            .withEvidence(message)
            .withPods(List.of(workload.displayName()), "cannot create pods"));
  }

  private Optional<String> findRejectionMessage(K8sObject owner) {
    return context
        .live()
        .findLatestEvent(owner, "FailedCreate")
        .map(Event::message)
        .or(() -> PodState.conditionMessage(owner, "ReplicaFailure"));
  }

  private Problem explainRejection(String message) {
    return new MissingObjectProblems(context)
        .diagnoseErrorMessage(message, null)
        .or(() -> ApiServerErrors.TABLE.match(message, new Advice(context)))
        .orElseThrow();
  }

  /** Reports a namespace that is Terminating. Requires permission to list namespaces. */
  public Optional<Problem> diagnoseTerminatingNamespace() {
    return context
        .namespace()
        .filter(each -> each.node().textAt("status", "phase").equals("Terminating"))
        .map(each -> explainRejection("being terminated")
            .withEvidence(each.node().itemsAt("status", "conditions").stream()
                .filter(condition -> condition.textAt("status").equals("True"))
                .map(condition -> condition.textAt("message"))));
  }
}
