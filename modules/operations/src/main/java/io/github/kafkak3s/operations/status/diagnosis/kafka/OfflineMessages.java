package io.github.kafkak3s.operations.status.diagnosis.kafka;

import io.github.kafkak3s.operations.status.model.ElectionObstacle;
import io.github.kafkak3s.operations.status.problem.Help;
import io.github.kafkak3s.operations.status.problem.Problem;
import java.util.Optional;

/** The messages about replicated partitions without a leader. */
final class OfflineMessages {
  static final String RUNBOOK = "for details, see docs/power-cut.md";

  static final String AWAIT_HELD_REPLICA =
      "the partitions that wait for a held broker get a leader once it runs. If they are still"
          + " offline two minutes later, request the election again";

  private static final String ONLY_ON_REQUEST =
      "the brokers hold no election by themselves, because automaticRecovery is false";

  private static final String RETURN_OLD_DISK =
      "if an old disk still exists, give it back to its pod";

  private OfflineMessages() {}

  static Problem awaitsRequest(
      String partitions, String absent, String warning, String electCommand) {
    return KafkaMessages.offlinePartitions(partitions, absent)
        .withHelp(
            ONLY_ON_REQUEST,
            startAgain(absent),
            warning,
            "to elect the most complete running replicas, and discard any records that they lack, run "
                + electCommand);
  }

  static Problem awaitsSafeRequest(String partitions, String electCommand) {
    return KafkaMessages.offlinePartitions(partitions, "")
        .withHelp(
            ONLY_ON_REQUEST,
            "no replica is absent, so an election loses no records. To request it, run "
                + electCommand);
  }

  static Problem awaitsUncleanElection(String partitions, String absent, String electCommand) {
    return KafkaMessages.offlinePartitions(partitions, absent)
        .withHelp(
            absent.isEmpty()
                ? "wait two minutes, because Kafka elects the last leader once it has registered"
                : Help.sentences(
                    startAgain(absent),
                    "without the agent, Kafka waits for the last leader or an in-sync replica"),
            "the last resort is an unclean election. It takes the first running replica of every offline partition, however short its log is",
            "to discard all records that this replica lacks for good, including acknowledged records, run "
                + electCommand);
  }

  static String ignoresHeldLogs(String pods) {
    return "with defaults version 13 or earlier, an election ignores held brokers. It also discards"
        + " the records of these partitions that are only on " + pods;
  }

  static String startAfterElection(String pod, String startCommand) {
    return "only if " + pod + " is still held two minutes after the election, start it, and discard"
        + " the records that it lacks: " + startCommand;
  }

  static Problem hasOnlyShortLogs(
      String partitions, String absent, String startCommand, String restoreAdvice) {
    return KafkaMessages.offlinePartitions(partitions, absent)
        .withHelp(
            absent.isEmpty()
                ? "no replica of these partitions is complete. If a broker has an intact disk elsewhere, give it back to its pod"
                : startAgain(absent),
            "otherwise, start a held broker, and discard the records that it lacks: "
                + startCommand,
            restoreAdvice);
  }

  private static String startAgain(String absent) {
    return absent.isEmpty()
        ? ""
        : "if you can, start " + absent + " again without replacing any disk";
  }

  static Problem awaitsAbsentBrokers(
      String partitions, String absent, String warning, String electCommand) {
    return KafkaMessages.offlinePartitions(partitions, absent)
        .withHelp(
            startAgain(absent),
            "if the partitions stay offline for two minutes, the newest records may be only on "
                + absent + ", or the running replicas differ",
            warning,
            "to discard such records for good, elect the most complete running replicas: "
                + electCommand);
  }

  static Problem awaitsLostDisks(String partitions, String warning, String electCommand) {
    return KafkaMessages.offlinePartitions(partitions, "")
        .withHelp(
            "wait two minutes. The brokers elect a leader by themselves if that loses no record",
            "if the partitions stay offline, their newest records may have been only on lost disks,"
                + " or the replicas differ",
            warning,
            "to discard such records, elect the most complete running replicas: " + electCommand);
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
      case HELD_REPLICA ->
        "A held broker has a better log of " + partitions
            + " than the running replicas, so the election waits for that broker";
    };
  }

  static String removeRejectedBroker(String logCommand, Optional<String> reassignCommand) {
    return Help.lines(
        "a rejected election usually involves a broker that is cordoned or unregistered. To see"
            + " which, search for \"stays offline\" in " + logCommand,
        "if that broker is running, remove its cordoned.log.dirs setting",
        reassignCommand
            .map(command ->
                "if it is not running, take it out of the rejected partitions, which leaves them only"
                    + " their running replicas: " + command)
            .orElse(""));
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
                ? Help.sentences(
                    "all replicas of these partitions have lost their disks", RETURN_OLD_DISK)
                : startAgain(absent),
            "otherwise, discard all records of these partitions, and start them empty: "
                + startCommand,
            restoreAdvice);
  }
}
