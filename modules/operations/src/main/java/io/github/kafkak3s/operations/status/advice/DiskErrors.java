package io.github.kafkak3s.operations.status.advice;

import io.github.kafkak3s.operations.status.model.FailureLog;
import io.github.kafkak3s.operations.status.model.ReleasedMessage;
import io.github.kafkak3s.operations.status.model.SystemError;
import io.github.kafkak3s.operations.status.problem.Help;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;
import java.util.List;

/** The errors of Kafka and its start scripts that concern the disk. */
public final class DiskErrors {
  private static final String READ_ONLY = "(?i)Read-only file system|ReadOnlyFileSystem";
  private static final String CLUSTER_ID =
      "Invalid cluster.id in.*Expected (\\S+), but read (\\S+)|Expected the cluster"
          + " ID to be (\\S+), but.* (\\S+)";

  private static final String FORMATTING_FORBIDDEN =
      "The controller's disk is empty, and the setting \"bootstrap: false\" in kafka.yaml forbids formatting it";

  static final ErrorTable<ErrorContext> TABLE = new ErrorTable<>(List.of(
      // Errors of the operating system come first. Their messages name a file, but that file is not
      // damaged.
      KnownError.of(
          "Kafka needs more free inodes",
          (error, match) -> Problem.error("The disk has almost no free inodes")
              .withHelp(
                  "on node " + error.nodeName()
                      + ", find the file system with df -i, and its directories with many files with du --inodes -x",
                  "delete files of other programs, but never Kafka's. The pod then starts by itself")
              .withRule("KK6002")),
      KnownError.of(
          "No space left on device|" + SystemError.DISK_QUOTA.regex(),
          (error, match) ->
              Problem.error("The disk is full").withHelp(fullDiskHelp(error)).withRule("KK6002")),
      // Kafka memory-maps its index files and cannot extend them on a full disk.
      KnownError.of(
          "unsafe memory access operation",
          (error, match) -> Problem.error("The disk is full or has failed")
              .withHelp(fullDiskHelp(error))
              .withRule("KK6002")),
      KnownError.of(
          ReleasedMessage.DISK_HUNG,
          (error, match) -> Problem.error("Kafka shut down, because its disk did not respond")
              .withHelp(
                  "keep the PVC, because the records are probably intact",
                  inspectStorage(error.nodeName()))),
      KnownError.when(
          READ_ONLY,
          error -> error.dataPaths().namesLogDirectoryWithoutWritableVolume(),
          (error, match) -> Problem.error(
                  "Kafka cannot write its data, because its log directory is not on a writable PVC")
              .withHelp(
                  "make sure that a PVC is mounted at the log directory, without readOnly. Any"
                      + " other kind of volume can lose or hide the records")
              .withRule("KK6010")),
      KnownError.when(
          READ_ONLY,
          error -> error.dataPaths().namesData(),
          (error, match) -> Problem.error(
                  "The data volume has become read-only, which usually follows I/O errors")
              .withHelp("keep the PVC, because the records are probably intact. Do not mount"
                  + " anything over Kafka's directories")
              .withSteps(
                  inspectStorage(error.nodeName()),
                  "repair the storage. If the file system needs fsck, take a snapshot or a"
                      + " copy first",
                  error.remountAdvice())),
      KnownError.when(
          READ_ONLY,
          error -> error.dataPaths().findPathOnRootFileSystem().isPresent(),
          (error, match) -> Problem.error("The container cannot write "
                  + error.unwritablePath()
                  + ", because its root file system is read-only")
              .withHelp(error
                  .advice()
                  .edit(
                      "mount an emptyDir at that directory with a spec.patches entry",
                      "mount an emptyDir at that directory"))
              .withRule("KK4012")
              .withQuotedValues(error.unwritablePath())
              .withTraits(Trait.EDITS_MANIFESTS)),
      KnownError.of(
          READ_ONLY,
          (error, match) -> Problem.error(
                  "The container cannot write a file, because a file system is read-only")
              .withHelp(
                  "find the path in the log: "
                      + error.kubectl(
                          "logs --previous " + error.pod().name() + " -c " + error.container()),
                  "if the path is on the data volume, check the storage for I/O errors. Keep"
                      + " the PVC, and do not mount anything over it",
                  "otherwise, configure the program to write to a directory that is already"
                      + " writable")),
      KnownError.of(
          "all log dirs in|log dir \\S+ has failed|" + FailureLog.IO_ERROR + "|"
              + SystemError.NOT_CONNECTED.regex(),
          (error, match) -> failingDisk(error)),
      KnownError.of(
          "AccessDeniedException|Permission denied|Operation not permitted",
          (error, match) -> Problem.error("Kafka has no permission to read or write a file")
              .withHelp(
                  "set an fsGroup that matches the user of the pod",
                  "if the disk was written by another user id, "
                      + error
                          .advice()
                          .editAndAccept(
                              "KK9506",
                              "set the node pool's runAsUser to that id",
                              "set runAsUser to that id"))
              .withRule("KK6004")
              .withTraits(Trait.EDITS_MANIFESTS, Trait.OF_POD_TEMPLATE)),
      KnownError.of(
          SystemError.OPEN_FILE_LIMIT.regex(),
          (error, match) -> Problem.error("Kafka has reached its limit of open files")
              .withHelp("raise LimitNOFILE of the K3s service on node " + error.nodeName()
                  + ", and restart K3s. Keep all of Kafka's files")),
      KnownError.when(
          CLUSTER_ID,
          ErrorContext::peersUseCommittedClusterId,
          (error, match) -> Problem.error(
                  "The disk belongs to another Kafka cluster. It has the cluster id "
                      + match.group(2) + ", but the other pods run with " + match.group(1))
              .withHelp(
                  "do not change the cluster id in the manifests. Check whether the PVC is"
                      + " bound to the wrong volume",
                  "the records on this disk may be the only copy of the other cluster's data."
                      + " Copy them if they are still needed",
                  "to give the pod an empty disk, follow docs/replace-a-disk.md")
              .withRule("KK9502")
              .withQuotedValues(match.group(2), match.group(1))
              .withTraits(Trait.REPLACES_DISK)),
      KnownError.of(
          CLUSTER_ID,
          (error, match) -> Problem.error("The disk has the cluster id " + match.group(2)
                  + ", but the manifests have " + match.group(1))
              .withHelp(
                  "to keep the records on the disk, "
                      + error
                          .advice()
                          .editAndAccept(
                              "KK9502",
                              "set clusterId to " + match.group(2),
                              "set the cluster id to " + match.group(2)),
                  "to discard the records and start with an empty disk instead, follow"
                      + " docs/replace-a-disk.md")
              .withRule("KK9502")
              .withQuotedValues(match.group(2), match.group(1))
              .withTraits(Trait.OF_POD_TEMPLATE, Trait.REPLACES_DISK, Trait.EDITS_MANIFESTS)),
      KnownError.of(
          "(?i)inconsistent_?cluster_?id|doesn't match stored clusterId",
          (error, match) -> Problem.error(
                  "The disks belong to different Kafka clusters (INCONSISTENT_CLUSTER_ID)")
              .withSteps(
                  "compare cluster.id in the meta.properties file of each disk, and find out"
                      + " which id belongs to the records that you need",
                  "copy each disk that has another id, because it may hold the only copy of"
                      + " some records",
                  "replace those disks (docs/replace-a-disk.md)")
              .withRule("KK2112")
              .withTraits(Trait.REPLACES_DISK)),
      // With kraft.version 1, a voter is identified by its node id and directory id.
      KnownError.of(
          "ReplicaKey\\(id=(\\d+),.*doesn't match the local key \\(OptionalInt\\[\\1\\]",
          (error, match) -> Problem.error(
                  "The controller has a new disk, but the quorum still expects its old disk")
              .withHelp("do not format another disk until this is resolved. Follow"
                  + " docs/replace-a-voter.md, \"If the new disk does not become a voter\"")),
      KnownError.of(
          "doesn't match the local key|another broker is"
              + " registered|DuplicateBrokerRegistration|DUPLICATE_BROKER_REGISTRATION",
          (error, match) -> Problem.error("Several Kafka nodes have the same node id")
              .withHelp(
                  "give each pod its own node.id. A pod whose disk holds records must keep the"
                      + " id in that disk's meta.properties")
              .withRule("KK2101")),
      KnownError.when(
          "[Ss]tored node id \\d+ doesn't match previous node id|Invalid node.id"
              + " in|Configured node.id .* doesn't match stored node.id",
          ErrorContext::poolUsesCommittedNodeIds,
          (error, match) -> Problem.error(
                  "The disk belongs to another Kafka node, although the node ids of the other"
                      + " pods match their disks")
              .withHelp("keep the disk, and do not change the node ids. Bind the PVC to the volume"
                  + " that has this pod's node id (docs/taking-over-disks.md)")
              .withRule("KK9503")),
      KnownError.of(
          "[Ss]tored node id (\\d+) doesn't match previous node id (\\d+)",
          (error, match) -> Problem.error("The disk has the node id " + match.group(1)
                  + ", but the manifests give the pod the id " + match.group(2))
              .withHelp("to keep the records on the disk, " + error.nodeIdAdvice(match.group(1)))
              .withRule("KK9503")
              .withQuotedValues(match.group(1), match.group(2))
              .withTraits(Trait.EDITS_MANIFESTS, Trait.OF_POD_TEMPLATE)),
      KnownError.of(
          "Invalid node.id in.*Expected (\\d+), but read (\\d+)|Configured node.id"
              + " `?(\\d+)`? doesn't match stored node.id `?(\\d+)",
          (error, match) -> Problem.error("The disk has the node id " + match.group(2)
                  + ", but the manifests give the pod the id " + match.group(1))
              .withHelp("to keep the records on the disk, " + error.nodeIdAdvice(match.group(2)))
              .withRule("KK9503")
              .withQuotedValues(match.group(2), match.group(1))
              .withTraits(Trait.EDITS_MANIFESTS, Trait.OF_POD_TEMPLATE)),
      // Printed by EmptyDisk, which queries the other controllers before it formats a disk.
      KnownError.of(
          ReleasedMessage.EMPTY_DISK,
          (error, match) -> Problem.error(match.group(1))
              .withHelp(
                  "check that the PVCs are bound to the right volumes, and start any stopped"
                      + " controller again with its existing disk",
                  error.advice().restoreLostCluster(),
                  "if the disks of the controllers are lost, follow docs/replace-a-disk.md")
              .withQuotedValues(match.group(1))),
      KnownError.of(
          ReleasedMessage.HELD_WITHOUT_AGENT,
          (error, match) -> Problem.error(
                  "The agent was turned off while it held this Kafka node back, whose start could erase records")
              .withHelp(
                  error.advice().edit("keep all files, and set \"agent: true\""),
                  "turn the agent off again once all pods are ready")
              .withTraits(Trait.OF_POD_TEMPLATE, Trait.EDITS_MANIFESTS)),
      KnownError.when(
          ReleasedMessage.FORMATTING_FORBIDDEN.pattern().pattern(),
          error -> error.context().committed().omitsAgent(),
          (error, match) -> Problem.error(FORMATTING_FORBIDDEN)
              .withHelp(new ManualFormat(error.context()).advise(error.pod()))),
      // Occurs with Kafka 3.9 and 4.0, and with manifests from older plugin versions.
      KnownError.of(
          ReleasedMessage.FORMATTING_FORBIDDEN,
          (error, match) -> Problem.error(FORMATTING_FORBIDDEN)
              .withHelp(
                  "keep \"bootstrap: false\", and continue only if all other controllers are"
                      + " healthy. Two controllers with empty disks can erase the cluster metadata",
                  error.advice().restoreLostCluster(),
                  "with Kafka 4.1 or later, run mvn kafka-k3s:generate, commit the result and"
                      + " deploy it. The regenerated manifests format the disk as soon as that is safe",
                  "with Kafka 3.9 or 4.0, add \"reformat: [" + error.pod().name()
                      + "]\" to kafka.yaml. Then run mvn kafka-k3s:generate, commit the result and"
                      + " deploy it. Remove \"reformat\" once the pod is ready (docs/replace-a-disk.md)")),
      KnownError.of(
          ReleasedMessage.DISK_OF_OTHER_INSTALLATION,
          (error, match) -> Problem.error(
                  "The disk holds records of another Kafka installation (" + match.group(1) + ")")
              .withHelp(
                  "to keep these records, follow docs/taking-over-disks.md. If mvn"
                      + " kafka-k3s:generate refuses to change logDir, clusterId or firstNodeId, run"
                      + " it with -Dkafka-k3s.accept=KK9502,KK9503,KK9506",
                  "to discard the records and start with an empty disk instead, follow"
                      + " docs/replace-a-disk.md")
              .withRule("KK0016")
              .withQuotedValues(match.group(1))),
      KnownError.of(
          "No readable meta.properties|No `?meta.properties`? found|is not formatted",
          (error, match) -> Problem.error("Kafka finds no meta.properties in its log directory")
              .withHelp(
                  "if the pod had records before, do not format the disk. Check that the right"
                      + " volume is mounted, and that log.dirs has not changed",
                  "if the disk is new, run \"kafka-storage format --ignore-formatted\" in an"
                      + " init container")
              .withRule("KK3004")),
      // Kafka rebuilds a broker's checkpoint files. The quorum depends on those of the metadata
      // log.
      KnownError.of(
          "(?:Malformed line|entries|version: \\d+) in checkpoint file(?: at:)?"
              + " \\[?(/(?!\\S*__cluster_metadata)[^\\s\\]]+/(?:leader-epoch|[a-z-]+-offset)-checkpoint)(?![^\\s\\]]*/)",
          (error, match) -> Problem.error("The checkpoint file " + match.group(1)
                  + " is damaged, which can happen after a power cut")
              .withHelp(
                  "keep the PVC, because the records are intact",
                  "remove " + error.describeFileOnNode(match.group(1))
                      + ", and no other file. Kafka recreates the checkpoint at its next start,"
                      + " within five minutes")
              .withQuotedValues(match.group(1))),
      // Without this file, Kafka takes the directory for that of a deleted topic.
      KnownError.of(
          "(?:Malformed line|File ended prematurely|Unrecogni[sz]ed"
              + " version)[^/]*(/\\S+/partition\\.metadata)\\b",
          (error, match) -> Problem.error("The file " + match.group(1)
                  + ", which holds the topic id of a partition, is damaged")
              .withHelp(
                  "do not remove or empty the file, because Kafka would then discard the"
                      + " records of the partition",
                  "overwrite " + error.describeFileOnNode(match.group(1))
                      + " with the partition.metadata of another partition or replica of the same topic",
                  "if no such file exists, write the two lines \"version: 0\" and \"topic_id:"
                      + " <id>\" into the damaged file. To find the id, look for the topic's"
                      + " TOPIC_RECORD in the output of kafka-dump-log.sh --cluster-metadata-decoder")
              .withQuotedValues(match.group(1))),
      // Only the reader of the metadata treats a wrong CRC as fatal.
      KnownError.when(
          "Record is corrupt \\(stored crc = \\d+, computed|minimum record overhead.*__cluster_metadata",
          ErrorContext::hasExitedWithError,
          (error, match) -> damagedMetadata(error)),
      KnownError.of(
          "File ended prematurely|checkpoint file.*__cluster_metadata|node ID not found in",
          (error, match) -> Problem.error("A file on the disk is damaged")
              .withHelp("do not delete individual files. Replace the whole disk by following"
                  + " docs/replace-a-disk.md")
              .withTraits(Trait.REPLACES_DISK))));

  /**
   * The metadata faults that no other table explains. All Kafka nodes replay the same records, so
   * only a peer that works shows that the disk is to blame.
   */
  static final ErrorTable<ErrorContext> METADATA_FAULTS = new ErrorTable<>(
      List.of(
          KnownError.when(
              FailureLog.METADATA_FAULT.pattern(),
              error -> error.hasExitedWithError() && error.hasWorkingPeer(),
              (error, match) -> damagedMetadata(error)),
          KnownError.when(
              FailureLog.METADATA_FAULT.pattern(),
              ErrorContext::hasExitedWithError,
              (error, match) -> Problem.error("Kafka cannot load the cluster metadata on its disk")
                  .withHelp(
                      "keep all disks and files, because no Kafka pod with these manifests has loaded the metadata",
                      "if the last commit changed Kafka's version or image, revert it",
                      "otherwise, copy the volumes, and follow docs/damaged-disks.md, \"Damaged metadata\""))));

  private DiskErrors() {}

  private static Problem damagedMetadata(ErrorContext error) {
    return Problem.error(
            "The cluster metadata on the disk of " + error.pod().name() + " is damaged")
        .withHelp(
            "do not delete individual files. Follow docs/damaged-disks.md, \"Damaged metadata\"")
        .withTraits(Trait.REPLACES_DISK);
  }

  public static Problem failingDisk(ErrorContext error) {
    return Problem.error("Kafka's disk on node " + error.nodeName() + " fails with I/O errors")
        .withHelp("keep the PVC and all files, because the records are probably intact")
        .withSteps(
            inspectStorage(error.nodeName()),
            "repair the storage. If the file system needs fsck, take a snapshot or a copy first",
            error.remountAdvice(),
            "only if the errors return, follow docs/replace-a-disk.md")
        .withTraits(Trait.REPLACES_DISK);
  }

  private static String fullDiskHelp(ErrorContext error) {
    return Help.lines("free space on node " + error.nodeName(), error.advice().freeDiskSpace());
  }

  /** Returns the advice for finding out why a disk has failed. */
  public static String inspectStorage(String node) {
    return "on node " + node
        + ", look for disk errors with dmesg, and check the volume in your storage system";
  }
}
