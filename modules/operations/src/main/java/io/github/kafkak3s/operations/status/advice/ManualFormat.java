package io.github.kafkak3s.operations.status.advice;

import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Help;

/** The advice for a controller with an empty disk, if no agent checks that its start is safe. */
record ManualFormat(StatusContext context) {
  String advise(PodState pod) {
    if (!context.hasLeader()) {
      return Help.lines(
          "keep \"bootstrap: false\", because controllers with empty disks can erase the cluster metadata",
          "start every controller that still has its disk, and run the status goal again",
          new Advice(context).restoreLostCluster(),
          "if most controllers have lost their disks, follow docs/replace-a-disk.md, \"If two of three controllers have lost their disks\"");
    }
    if (context.committed().isBrokerPod(pod.name()) && mayEraseReplicas()) {
      return Help.lines(
          new DiskDeletion(context).erasureWarning(),
          "once every replicated partition has a leader, the status goal prints the next step");
    }
    return Help.lines(
        "keep \"bootstrap: false\", and let only one controller at a time format its disk",
        new Advice(context).edit("set \"reformat: [" + pod.name() + "]\""),
        "remove \"reformat\" once the pod is ready (docs/replace-a-disk.md, \"Start the pod on its new disk\")");
  }

  private boolean mayEraseReplicas() {
    return !context.kafka().topics().isKnown()
        || !context
            .kafka()
            .partitions(each -> !each.hasLeader() && each.replicas().size() > 1)
            .isEmpty();
  }
}
