package io.github.kafkak3s.operations.status.diagnosis.damage;

import io.github.kafkak3s.operations.status.model.AgentFindings.Damage;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.util.List;

/** The messages about damaged files and restored machines. */
public final class DamageMessages {
  private DamageMessages() {}

  static Problem damagedReplicas(String pod, List<String> partitions, String repairAdvice) {
    return Problem.error((partitions.size() == 1
                ? "The replica of %s on %s is damaged"
                : "The replicas of %s on %s are damaged")
            .formatted(NameLists.joinNames(partitions), pod))
        .withPods(List.of(pod), "can hide or alter records, and pass the damage on to new replicas")
        .withHelp(repairAdvice);
  }

  static Problem damagedMetadata(String pod, String repairAdvice) {
    return Problem.error("The cluster metadata on the disk of " + pod + " is damaged")
        .withPods(List.of(pod), "can pass the damage on to other Kafka nodes")
        .withHelp(repairAdvice);
  }

  static String describe(Damage damage) {
    String finding = switch (damage.kind()) {
      case BATCH -> "a batch with a wrong CRC or length";
      case GAP -> "a gap, for which another replica has records,";
      case TIME_INDEX -> "a time index that would expire records early";
      case SNAPSHOT -> "a damaged snapshot";
      case UNREADABLE -> "a file that the disk cannot read";
    };
    return damage.partition() + " has " + finding + " at offset " + damage.offset();
  }

  public static Problem underRepair(StatusContext context, String pod, String partitions) {
    return Problem.info(pod + " is repairing " + partitions)
        .withHelp(
            "keep the pod running, and wait until the replicas have been copied. To watch the repair, run "
                + context.kubectlCommand("logs -f " + pod + " -c kafka"));
  }

  static Problem twoInstallations() {
    return Problem.error("The disks come from two installations of the cluster")
        .withEffect("will not start, because the disks would overwrite each other's metadata")
        .withHelp(
            "keep all disks, and decide which installation has the records that you need",
            "follow docs/damaged-disks.md, \"Disks of two installations\"");
  }

  static Problem truncated(String partitions, String restoreAdvice) {
    return Problem.warning("Kafka has dropped committed records of " + partitions
            + ", because a replica with a shorter log became the leader")
        .withHelp(
            "check whether the leader has a damaged disk, or was restored from an image (docs/damaged-disks.md)",
            restoreAdvice);
  }
}
