package io.github.kafkak3s.operations.status.diagnosis.rollout;

import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.operations.status.advice.PodDeletion;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.Restarter;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Help;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;
import java.util.ArrayList;
import java.util.List;

/** Reports pods that still run an old revision of their StatefulSet. */
public record StaleRevisions(StatusContext context) {

  /**
   * Reports updates that are held back by the {@code OnDelete} strategy or a rolling update
   * partition.
   */
  public List<Problem> diagnoseHeldUpdates() {
    PodDeletion deletion = new PodDeletion(context);
    List<Problem> problems = new ArrayList<>();
    for (K8sObject workload : statefulSetsWithoutRestarter()) {
      List<PodState> old = deletion.outdatedPods(workload);
      String strategy = workload.node().textAt("spec", "updateStrategy", "type");
      if (!old.isEmpty() && strategy.equals("OnDelete")) {
        String warning = context.kafkaPods().size() > 1
            ? "delete only one pod at a time, and run the status goal again before the next pod"
            : "";
        problems.add(UpdateMessages.onDeleteStrategy(
                workload.displayName(), deletion.safeDeletionAdvice(old), warning)
            .withPods(PodState.names(old)));
      } else if (!old.isEmpty() && hasRollingUpdatePartition(workload)) {
        problems.add(
            UpdateMessages.updatePartition(workload.displayName()).withPods(PodState.names(old)));
      }
    }
    return problems;
  }

  private static boolean hasRollingUpdatePartition(K8sObject workload) {
    return !workload
        .node()
        .textAt("spec", "updateStrategy", "rollingUpdate", "partition")
        .matches("0?");
  }

  /**
   * Adjusts the help for an unready pod. If the manifests changed after the pod was created,
   * suggests deleting it, because Kubernetes may wait for the pod instead of replacing it.
   */
  public Problem withRevisionAdvice(PodState pod, Problem problem) {
    PodDeletion deletion = new PodDeletion(context);
    boolean isRepaired = context.workloadOf(pod).stream()
        .filter(each -> pod.hasOldRevision(each) && !hasRollingUpdatePartition(each))
        .anyMatch(each -> context.live().podsOf(each).stream()
            .allMatch(other -> other.hasOldRevision(each) || !other.isFailing()));
    if (!isRepaired || problem.isInfo() || pod.isTerminating()) {
      return deletion.withRolloutAdvice(pod, problem);
    }
    if (problem.hasTrait(Trait.DELETES_POD)) {
      return problem;
    }
    String delete = deletion.safeDeletionAdvice(List.of(pod));
    return problem.hasTrait(Trait.OF_POD_TEMPLATE)
        ? UpdateMessages.oldRevision(delete).withPods(problem.pods()).withEvidence(problem.cause())
        : problem.withMoreHelp(Help.sentences(
            "the pod still runs the old revision of its StatefulSet, and the new revision"
                + " may fix the problem",
            delete));
  }

  public List<Problem> diagnoseUpdatesInProgress() {
    return statefulSetsWithoutRestarter().stream()
        .map(new PodDeletion(context)::outdatedPods)
        .filter(old -> !old.isEmpty())
        .map(old -> UpdateMessages.rollingUpdate().withPods(PodState.names(old)))
        .toList();
  }

  /** Returns the StatefulSets that {@link RestarterProblems} does not report on. */
  private List<K8sObject> statefulSetsWithoutRestarter() {
    return context.live().ofKind("StatefulSet").stream()
        .filter(each -> !Restarter.manages(each))
        .toList();
  }
}
