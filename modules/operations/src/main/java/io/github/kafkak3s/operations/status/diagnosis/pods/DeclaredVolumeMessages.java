package io.github.kafkak3s.operations.status.diagnosis.pods;

import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;

/** The messages about the volumes that the manifests declare. */
final class DeclaredVolumeMessages {
  private static final String PRINT_COMMAND = "mvn kafka-k3s:status -Dkafka-k3s.volumes";
  private static final String REBUILD_SECTION =
      "docs/rebuild-k3s.md, \"If an empty cluster has already formed\"";

  /** The test fails once the volume is bound, when removing the uid would make the PVC Lost. */
  private static final String RELEASE_PATCH =
      "[{\"op\":\"test\",\"path\":\"/status/phase\",\"value\":\"Released\"},"
          + "{\"op\":\"remove\",\"path\":\"/spec/claimRef/uid\"}]";

  private DeclaredVolumeMessages() {}

  static Problem missingDirectory(String node, String path) {
    return Problem.error("The directory " + path + " does not exist on node " + node)
        .withHelp(
            "if the pod had records there, check that the disk is mounted and that the path is"
                + " right. Do not create an empty directory in their place",
            "if the volume is new, or its records are gone for good (docs/replace-a-disk.md),"
                + " run this as root on " + node + ": mkdir -p " + path)
        .withQuotedValues(node, path);
  }

  static Problem missingVolume(StatusContext context) {
    return Problem.error("The declared PersistentVolumes have not been applied")
        .withHelp(
            "make sure that your account, or the project of Argo CD, may create"
                + " PersistentVolumes, which belong to no namespace",
            "then apply the manifests again: " + context.applyCommand());
  }

  static Problem releasedVolume(String volume, String directory) {
    return Problem.error("The volume " + volume + " is still reserved for a deleted PVC")
        .withHelp("to start the pod on the files in " + directory + ", run kubectl patch pv "
            + volume + " --type=json -p '" + RELEASE_PATCH + "'")
        .withQuotedValues(volume, directory);
  }

  static Problem binding() {
    return Problem.info("Kubernetes is binding the PVCs to their declared volumes");
  }

  static Problem deletedPvc(String pvc) {
    return Problem.warning(
            "PVC " + pvc + " was deleted while it was in use. Its declared directory is kept")
        .withHelp("if the pod is Pending after its next restart, run the status goal again. It"
            + " then prints the command that binds the volume to the new PVC")
        .withQuotedValues(pvc);
  }

  static Problem deletePolicy(String volumes) {
    return Problem.warning("Deleting a PVC would delete its declared directory, because the volume"
            + " that is bound to the PVC has the reclaim policy Delete")
        .withHelp("keep the directories: kubectl patch pv " + volumes
            + " -p '{\"spec\":{\"persistentVolumeReclaimPolicy\":\"Retain\"}}'");
  }

  static Problem rivalVolumes(String volumes) {
    return Problem.warning("Volumes that are no longer declared are still reserved for the PVCs."
            + " A new PVC could bind one of them instead of its declared volume")
        .withHelp(
            "remove these unused objects, which keeps their files: kubectl delete pv " + volumes);
  }

  static Problem otherDirectories() {
    return Problem.warning("Pods do not use their declared directories. After a rebuild of K3s,"
            + " they would start without their current records")
        .withHelp(
            "to switch to the declared directories, follow docs/kubernetes-nodes.md,"
                + " \"Move a volume\"",
            "to stay on the current directories, declare the entries that " + PRINT_COMMAND
                + " prints");
  }

  static Problem directoriesOfEarlierCluster() {
    return Problem.error("The manifests declare the directories of an earlier cluster, but the PVCs"
            + " are bound to other directories")
        .withHelp(
            "do not switch one pod at a time, because Kafka would mix the two clusters and"
                + " truncate records",
            "to return to the earlier cluster, follow " + REBUILD_SECTION,
            "to stay with the current cluster, declare the entries that " + PRINT_COMMAND
                + " prints");
  }

  static Problem mixedDirectories(String currentPvcs) {
    return Problem.error("The manifests mix directories of the current cluster (" + currentPvcs
            + ") with directories of an earlier cluster")
        .withHelp(
            "do not start pods on these directories together, because Kafka would truncate records",
            "declare the directories of only one cluster" + CommittedManifests.APPLY_EDIT_ADVICE,
            "to return to the earlier cluster, follow " + REBUILD_SECTION)
        .withQuotedValues(currentPvcs);
  }
}
