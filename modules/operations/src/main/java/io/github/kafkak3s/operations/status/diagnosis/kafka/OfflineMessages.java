package io.github.kafkak3s.operations.status.diagnosis.kafka;

import io.github.kafkak3s.operations.status.problem.Problem;

/** The messages about replicated partitions without a leader, and about brokers with new disks. */
final class OfflineMessages {
  private static final String RUNBOOK = "for details, see docs/power-cut.md";

  private OfflineMessages() {}

  static Problem newDisk(String brokersWithVerb) {
    return Problem.warning(brokersWithVerb + " started with a new disk")
        .withEffect("will not start until other brokers lead the partitions of the old disk")
        .withHelp("keep the other brokers running with their disks. This wait protects their"
            + " records from being erased");
  }

  static Problem allDisksNew(String startCommand, String restoreAdvice) {
    return Problem.error("All brokers have new disks, but the cluster has topics")
        .withEffect("will not start until you give up the records of the old disks")
        .withHelp(
            "if an old disk still exists, give it back to its pod",
            "otherwise, discard the records and start the topics empty: " + startCommand,
            restoreAdvice);
  }

  static Problem awaitsAbsentBrokers(String partitions, String absent, String electCommand) {
    return KafkaMessages.offlinePartitions(partitions, absent)
        .withHelp(
            "if you can, start " + absent + " again without replacing any disk",
            "if the partitions stay offline for two minutes, the newest records may be only on "
                + absent,
            "to discard those records for good, elect the most complete running replicas: "
                + electCommand,
            RUNBOOK);
  }

  static Problem awaitsLostDisks(String partitions, String electCommand) {
    return KafkaMessages.offlinePartitions(partitions, "")
        .withHelp(
            "wait two minutes. The brokers elect a leader by themselves if that loses no record",
            "if the partitions stay offline, their newest records may have been only on lost disks,"
                + " or the replicas differ",
            "to discard such records, elect the most complete running replicas: " + electCommand,
            RUNBOOK);
  }

  static Problem hasNoRunningReplica(
      String partitions, String absent, String startCommand, String restoreAdvice) {
    return KafkaMessages.offlinePartitions(partitions, absent)
        .withHelp(
            absent.isEmpty()
                ? "all replicas of these partitions have lost their disks"
                : "if you can, start " + absent + " again without replacing any disk",
            "to discard all records of these partitions, and start them empty, run " + startCommand,
            restoreAdvice);
  }
}
