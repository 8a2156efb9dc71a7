package io.github.kafkak3s.operations.status.diagnosis.kafka;

import io.github.kafkak3s.operations.status.model.ElectionObstacle;
import io.github.kafkak3s.operations.status.problem.Help;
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

  static Problem shortLog(String pod, String partitions) {
    return Problem.warning(
            pod + " has lost records of " + partitions + ", so its disk is damaged or old")
        .withEffect("will not start until other brokers lead these partitions")
        .withHelp(
            "start any absent broker, and keep all disks. This wait protects the other replicas from being erased",
            RUNBOOK);
  }

  static Problem comparing() {
    return Problem.info("After an outage, brokers compare their logs with the other replicas")
        .withEffect("will start after the comparison")
        .withHelp("wait. The comparison needs a majority of the controllers");
  }

  static Problem awaitsRequest(String partitions, String absent, String electCommand) {
    return KafkaMessages.offlinePartitions(partitions, absent)
        .withHelp(
            "the brokers hold no election by themselves, because automaticRecovery is false",
            startAgain(absent),
            "to elect the most complete running replicas, and discard any records that they lack, run "
                + electCommand,
            RUNBOOK);
  }

  static Problem hasOnlyShortLogs(
      String partitions, String absent, String startCommand, String restoreAdvice) {
    return KafkaMessages.offlinePartitions(partitions, absent)
        .withHelp(
            startAgain(absent),
            "to start a waiting broker, and discard the records that it lacks, run " + startCommand,
            restoreAdvice);
  }

  private static String startAgain(String absent) {
    return absent.isEmpty()
        ? ""
        : "if you can, start " + absent + " again without replacing any disk";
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
            startAgain(absent),
            "if the partitions stay offline for two minutes, the newest records may be only on "
                + absent + ", or the running replicas differ",
            "to discard such records for good, elect the most complete running replicas: "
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

  static String causeOf(ElectionObstacle obstacle, String partitions) {
    return switch (obstacle) {
      case REJECTED -> "Kafka has rejected the election of a leader for " + partitions;
      case UNREADABLE -> "A running broker does not answer for its replicas of " + partitions;
      case CONFLICT ->
        "The running replicas of " + partitions
            + " conflict, so an election may discard records of a running broker";
      case UNPROVEN ->
        "The brokers cannot prove that a running replica has all records of " + partitions;
    };
  }

  static String removeRejectedBroker(String logCommand, String reassignCommand) {
    return Help.lines(
        "a rejected election usually involves a broker that is cordoned or unregistered. To see"
            + " which, search for \"stays offline\" in " + logCommand,
        "if that broker is running, remove its cordoned.log.dirs setting",
        "if it is not running, take it out of the rejected partitions, which leaves them only"
            + " their running replicas: " + reassignCommand);
  }

  static String repairUnreadableBroker(String logCommand) {
    return Help.lines(
        "to see which broker does not answer, search for \"stays offline\" in " + logCommand,
        "repair that broker, or turn off its Kubernetes node. No election takes place until then");
  }

  static Problem hasNoRunningReplica(
      String partitions, String absent, String startCommand, String restoreAdvice) {
    return KafkaMessages.offlinePartitions(partitions, absent)
        .withHelp(
            absent.isEmpty()
                ? "all replicas of these partitions have lost their disks"
                : startAgain(absent),
            "to discard all records of these partitions, and start them empty, run " + startCommand,
            restoreAdvice);
  }
}
