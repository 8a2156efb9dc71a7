package io.github.kafkak3s.operations.status.advice;

import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Help;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The advice to verify disks and to repair replicas, which depends on the pods' defaults version.
 */
public record ReplicaRepair(StatusContext context) {

  private static final String KEEP_DISKS =
      "do not replace any disk yet, because a new disk can copy the damage";
  private static final int MAX_COMMANDS = 10;

  /** Returns how to repair the replicas that are damaged in a pod. */
  public String forDamage(PodState pod, List<String> partitions) {
    if (!new PodCommands(context).canRunIn(pod)) {
      return Help.lines(
          KEEP_DISKS,
          "once " + pod.name()
              + " is running again, run the status goal, which prints how to repair the damage");
    }
    if (!hasCommands(pod)) {
      return Help.lines(KEEP_DISKS, manualRepair());
    }
    List<String> lines = new ArrayList<>(List.of(KEEP_DISKS));
    partitions.stream()
        .limit(MAX_COMMANDS)
        .forEach(partition -> lines.add("to copy " + partition
            + " again from a verified replica, run " + command(pod, "repair " + partition)));
    if (partitions.size() > MAX_COMMANDS) {
      lines.add("then run the status goal again for the other partitions");
    }
    lines.add("the command refuses if no replica is intact. See docs/damaged-disks.md");
    return Help.lines(lines);
  }

  /** Returns how to find and repair the damage that a backup has reported. */
  public String forDamageFoundByBackup() {
    return Help.lines(
        KEEP_DISKS,
        verifyCommand(List.of())
            .map(verify -> Help.lines(
                "verify all replicas: " + verify,
                "then run the status goal again, which prints the repair command"))
            .orElse(manualRepair()));
  }

  /** Returns the step before the disks of some pods are discarded; empty if no pod can take it. */
  String beforeDiscarding(List<String> pods) {
    return verifyCommand(pods)
        .map(verify ->
            "before you discard a disk, make sure that this command finds no damage on the other disks: "
                + verify)
        .orElse("");
  }

  private Optional<String> verifyCommand(List<String> excludedPods) {
    return new PodCommands(context)
        .runningBrokers().stream()
            .filter(pod -> !excludedPods.contains(pod.name()) && hasCommands(pod))
            .findFirst()
            .map(pod -> command(pod, "verify"));
  }

  private String command(PodState pod, String arguments) {
    return new PodCommands(context).exec(pod, "sh /tmp/replicas " + arguments).orElseThrow();
  }

  private static String manualRepair() {
    return "copy the replica again from an intact one. Follow docs/damaged-disks.md, \"Repair a replica\"";
  }

  /** The commands need an agent beside every replica. */
  private boolean hasCommands(PodState pod) {
    return context.findings(pod).verifiesDisks() && context.podsWithoutAgent().isEmpty();
  }
}
