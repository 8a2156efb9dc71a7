package io.github.kafkak3s.operations.status;

import io.github.kafkak3s.core.yaml.YamlNode;
import java.util.Optional;

/** Explains why the scheduler finds no Kubernetes node for a pod. */
record SchedulingProblems(StatusContext context) {
  Problem of(PodState pod) {
    Optional<YamlNode> condition = PodState.condition(pod.object(), "PodScheduled");
    String message = condition.map(each -> each.textAt("message")).orElse("");
    // Check PVCs first: after choosing a node, the scheduler sets the condition only once the
    // volume is bound.
    Optional<Problem> claim = new VolumeProblems(context).of(pod);
    if (claim.isPresent()) {
      return claim.get();
    }
    if (condition.isEmpty()) {
      return Causes.of(context, context.isNew(pod.object(), 1) ? "new pod" : "no scheduler");
    }
    if (condition.get().textAt("reason").equals("SchedulingGated")) {
      return Causes.of(context, "scheduling gate").seen(message);
    }
    // Drop the part of the message about preemption.
    String nodes = message.replaceFirst("(?s)\\.? (no new claims to deallocate|preemption:).*", "");
    if (nodes.contains("persistentvolumeclaim") && nodes.contains("not found")) {
      return new VolumeProblems(context).deleted(pod).seen(nodes);
    }
    return KnownError.match("node", nodes, context::placeholderValue)
        .or(() -> new ErrorContext(context, pod, "").explain("scheduler", nodes))
        .orElseThrow()
        .seen(nodes);
  }
}
