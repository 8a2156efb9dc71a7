package io.github.kafkak3s.operations.status.advice;

import io.github.kafkak3s.operations.status.problem.Help;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;
import java.util.List;

/** The pressure conditions and taints of Kubernetes nodes, and their eviction messages. */
public final class NodePressureErrors {
  private static final String DISK_PRESSURE_HELP = Help.lines(
      "free up space until at least 15% of the node's disk is free. Evicted pods"
          + " then start again within a few minutes",
      "to see what fills the disk, run this on the node: df -h; df -i; du -xh -d 3"
          + " / | sort -h | tail");
  private static final String MEMORY_PRESSURE_HELP =
      "stop other pods or programs on the node, and set memory requests that match"
          + " the real usage. Evicted pods then start again within a few minutes";

  public static final ErrorTable<Advice> TABLE = new ErrorTable<>(List.of(
      KnownError.of(
          "DiskPressure|disk-pressure",
          (advice, match) -> Problem.error(advice.nodesThatHave("DiskPressure")
                  + " too little free disk space or too few free inodes (DiskPressure)")
              .withHelp(advice.freeDiskSpace(), DISK_PRESSURE_HELP)
              .withRule("KK6002")),
      KnownError.of(
          "MemoryPressure|memory-pressure",
          (advice, match) -> Problem.error(advice.nodesThatHave("MemoryPressure")
                  + " too little free memory (MemoryPressure)")
              .withHelp(MEMORY_PRESSURE_HELP)
              .withRule("KK7016")),
      KnownError.of(
          "PIDPressure|pid-pressure",
          (advice, match) -> Problem.error(
                  advice.nodesThatHave("PIDPressure") + " too many processes (PIDPressure)")
              .withHelp(
                  "stop some processes on the node. Evicted pods then start again within a few"
                      + " minutes")
              .withRule("KK7016")),
      KnownError.of(
          "EmptyDir|ephemeral local storage usage",
          (advice, match) -> Problem.error(
                  "The pod was evicted, because it exceeded its limit of ephemeral storage")
              .withHelp(advice.edit(
                  "raise the limit with a spec.patches entry",
                  "raise the sizeLimit of the emptyDir, or the ephemeral-storage limit"))
              .withRule("KK6017")
              .withTraits(Trait.EDITS_MANIFESTS)),
      KnownError.of(
          "low on resource: (memory)",
          (advice, match) -> Problem.error(
                  "The Kubernetes node evicted the pod, because the node was low on "
                      + match.group(1))
              .withHelp(MEMORY_PRESSURE_HELP)
              .withRule("KK7016")
              .withQuotedValues(match.group(1))),
      KnownError.of(
          "low on resource: ([^.]+)",
          (advice, match) -> Problem.error(
                  "The Kubernetes node evicted the pod, because the node was low on "
                      + match.group(1))
              .withHelp(advice.freeDiskSpace(), DISK_PRESSURE_HELP)
              .withRule("KK6002")
              .withQuotedValues(match.group(1)))));

  private NodePressureErrors() {}
}
