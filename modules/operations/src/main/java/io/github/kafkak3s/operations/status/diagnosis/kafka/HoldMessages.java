package io.github.kafkak3s.operations.status.diagnosis.kafka;

import io.github.kafkak3s.operations.status.problem.Problem;

/** The messages about held brokers. {@code HoldAdvice} adds the parts that all holds share. */
final class HoldMessages {
  private static final String WOULD_ERASE = "will not start yet, to protect the other replicas";

  private HoldMessages() {}

  static Problem newDisk(String brokersWithVerb, boolean hasOfflinePartitions) {
    return Problem.warning(brokersWithVerb + " started with a new disk")
        .withEffect(WOULD_ERASE)
        .withHelp(
            "keep the other brokers running with their disks, and start any that is absent",
            electFirst(hasOfflinePartitions));
  }

  static Problem allDisksNew(String restoreAdvice) {
    return Problem.error("All brokers have new disks, but the cluster has topics")
        .withEffect("will not start, because the topics would be empty")
        .withHelp("if an old disk still exists, give it back to its pod", restoreAdvice);
  }

  static Problem shortLog(String pod, String partitions, boolean hasOfflinePartitions) {
    return Problem.warning(pod + " has lost records of " + partitions
            + ". Its disk is damaged or old, or had not synced them before an outage")
        .withEffect(WOULD_ERASE)
        .withHelp("keep all disks, and start any absent broker", electFirst(hasOfflinePartitions));
  }

  private static String electFirst(boolean hasOfflinePartitions) {
    return hasOfflinePartitions
        ? "then follow the help for the offline partitions below, before you override the hold"
        : "";
  }

  static Problem comparing() {
    return Problem.info("After an outage, brokers compare their logs with the other replicas")
        .withEffect("will start after the comparison")
        .withHelp("wait. The comparison needs a majority of the controllers");
  }
}
