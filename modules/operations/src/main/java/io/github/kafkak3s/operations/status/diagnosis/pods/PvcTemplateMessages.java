package io.github.kafkak3s.operations.status.diagnosis.pods;

import io.github.kafkak3s.operations.status.advice.Advice;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Help;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;

/** The messages about PVCs that differ from their template. */
final class PvcTemplateMessages {
  private PvcTemplateMessages() {}

  static Problem otherClass(StatusContext context, String current, String wanted) {
    return Problem.warning("PVCs still have the storage class \"%s\", but their template has \"%s\""
            .formatted(current, wanted))
        .withEffect("will get the new class only with a new volume")
        .withHelp(
            "to finish the change, replace the volume of one pod at a time. Follow docs/replace-a-disk.md, which first checks that other brokers have the records",
            "to keep the volumes instead, "
                + new Advice(context)
                    .editAndAccept(
                        "KK9506", "set storage.class to \"" + current + "\"", "restore the class"))
        .withRule("KK9506")
        .withTraits(Trait.REPLACES_DISK);
  }

  static Problem notExpanded(StatusContext context, String pvc, String current, String wanted) {
    return Problem.warning(describeSizes(pvc, current, wanted))
        .withHelp("expand the PVC: "
            + context.kubectlCommand(
                "patch pvc %s -p '{\"spec\":{\"resources\":{\"requests\":{\"storage\":\"%s\"}}}}'"
                    .formatted(pvc, wanted)))
        .withRule("KK9501");
  }

  static Problem cannotExpand(StatusContext context, String pvc, String current, String wanted) {
    return Problem.warning(
            describeSizes(pvc, current, wanted) + ". Its storage class does not allow expansion")
        .withHelp(
            "if the storage supports expansion, set allowVolumeExpansion: true in the StorageClass, and run the status goal again",
            otherwiseRestoreSize(context))
        .withRule("KK9501");
  }

  static Problem failedExpansion(StatusContext context, String pvc, String current, String wanted) {
    return Problem.warning(
            describeSizes(pvc, current, wanted) + ". The storage has not expanded it")
        .withHelp(
            "fix the cause in the storage system, and Kubernetes retries. To see the cause, run "
                + context.kubectlCommand("describe pvc " + pvc),
            otherwiseRestoreSize(context))
        .withRule("KK9501");
  }

  static Problem expanding(String pvc, String wanted) {
    return Problem.info("PVC " + pvc + " is being expanded to " + wanted)
        .withHelp("wait a few minutes");
  }

  static Problem awaitsRestart(String pvc, String deletionAdvice) {
    return Problem.warning("The volume of PVC " + pvc
            + " has been expanded, but its file system grows only when the pod restarts")
        .withHelp(deletionAdvice);
  }

  static Problem smallDisk(StatusContext context, String pvc, String disk, String wanted) {
    return Problem.warning(
            "The disk that holds PVC %s has %s, but the PVC's template now requests %s"
                .formatted(pvc, disk, wanted))
        .withHelp(
            "enlarge the disk, or move the volume to a larger disk (docs/kubernetes-nodes.md, \"Move a volume\")",
            otherwiseRestoreSize(context))
        .withRule("KK9501");
  }

  private static String describeSizes(String pvc, String current, String wanted) {
    return "PVC %s has %s, but its template requests %s".formatted(pvc, current, wanted);
  }

  private static String otherwiseRestoreSize(StatusContext context) {
    return Help.lines(
        "a smaller size can lower the size limit of topics, which deletes their oldest records",
        "if you accept that, you can instead "
            + new Advice(context)
                .editAndAccept(
                    "KK9506", "restore the previous storage.size", "restore the previous size"));
  }
}
