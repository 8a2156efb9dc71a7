package io.github.kafkak3s.operations.status.diagnosis.pods;

import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.operations.status.advice.Advice;
import io.github.kafkak3s.operations.status.advice.ErrorContext;
import io.github.kafkak3s.operations.status.advice.NodePressureErrors;
import io.github.kafkak3s.operations.status.advice.SchedulerErrors;
import io.github.kafkak3s.operations.status.model.KubernetesNodes;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains why the scheduler finds no Kubernetes node for a pod. */
record SchedulingProblems(StatusContext context) {
  Problem diagnoseUnscheduledPod(PodState pod) {
    Optional<YamlNode> condition = PodState.condition(pod.object(), "PodScheduled");
    String message = condition.map(each -> each.textAt("message")).orElse("");
    // Check the PVCs first, because after the scheduler has chosen a node, it does not update the
    // PodScheduled condition until the volume is bound.
    Optional<Problem> claim = new VolumeProblems(context).diagnoseVolumes(pod);
    if (claim.isPresent()) {
      return claim.get();
    }
    if (condition.isEmpty()) {
      return context.wasCreatedWithin(pod.object(), 1)
          ? PodMessages.newPod()
          : PodMessages.noScheduler();
    }
    if (condition.get().textAt("reason").equals("SchedulingGated")) {
      return PodMessages.schedulingGate().withEvidence(message);
    }
    // Drop the part of the message about preemption.
    String nodes = message.replaceFirst("(?s)\\.? (no new claims to deallocate|preemption:).*", "");
    if (nodes.contains("persistentvolumeclaim") && nodes.contains("not found")) {
      return new VolumeProblems(context).diagnoseDeletedPvc(pod).withEvidence(nodes);
    }
    String reasons =
        context.nodeOf(pod).map(node -> removeReasonsForOtherNodes(nodes, node)).orElse(nodes);
    return NodePressureErrors.TABLE
        .match(reasons, new Advice(context))
        .orElseGet(() -> SchedulerErrors.explain(new ErrorContext(context, pod, "", reasons)))
        .withEvidence(nodes);
  }

  /**
   * Removes from a scheduler message the reasons that do not apply to the Kubernetes node that
   * holds the pod's volume. Repairing any other node would not help the pod.
   */
  private String removeReasonsForOtherNodes(String message, String node) {
    KubernetesNodes nodes = context.nodes();
    Map<String, Boolean> applies = Map.of(
        "unschedulable", nodes.cordonedNodeNames().contains(node),
        "not-ready|unreachable", nodes.isDown(node),
        "disk-pressure", nodes.nodesWithCondition("DiskPressure").contains(node),
        "memory-pressure", nodes.nodesWithCondition("MemoryPressure").contains(node),
        "pid-pressure", nodes.nodesWithCondition("PIDPressure").contains(node));
    Predicate<String> isOfOtherNode = reason -> nodes.isKnown()
        && applies.entrySet().stream()
            .anyMatch(each -> !each.getValue()
                && Pattern.compile(each.getKey()).matcher(reason).find());
    String reasons = Stream.of(message.split(", "))
        .filter(isOfOtherNode.negate())
        .collect(Collectors.joining(", "));
    // If no reason remains, the Kubernetes nodes have changed since the last scheduling attempt, so
    // keep the original message.
    return reasons.isEmpty() ? message : reasons;
  }
}
