package io.github.kafkak3s.operations.status.diagnosis.topics;

import io.github.kafkak3s.operations.status.problem.Problem;

/** The messages about partition moves. */
final class MoveMessages {
  private MoveMessages() {}

  static Problem moving(String progress) {
    return Problem.info("Partitions are being reassigned between brokers, with " + progress)
        .withHelp("no action is needed. To wait until the reassignment is done, run the status"
            + " goal with -Dkafka-k3s.wait=3600");
  }

  static Problem stalledMove(String progress, String correction) {
    return Problem.warning(
            "Replicas still have to move to other brokers, but no reassignment is running ("
                + progress + ")")
        .withHelp(
            "read the log of the topic provisioner, which starts the reassignments, and"
                + " fix the error that it reports",
            "then " + correction);
  }

  static Problem slowMove(String progress, String receivers) {
    return Problem.info("Partitions are being reassigned between brokers, with " + progress
            + ". The current batch has been running for several minutes")
        .withHelp(
            "wait, because large partitions can take hours. Run the status goal again to"
                + " see whether the remaining size falls",
            "if the size does not fall, raise rebalance.throttle in kafka.yaml above the"
                + " rate at which clients write",
            "also check that " + receivers + " can reach the other brokers");
  }

  static Problem moveWaitsForBroker(String partitions, String brokersWithVerb, String brokers) {
    return Problem.warning("Replicas of " + partitions + " cannot move to other brokers while "
            + brokersWithVerb + " out of sync")
        .withHelp("bring " + brokers + " back in sync. The reassignment then continues by itself");
  }

  static Problem failingMover(String progress) {
    return Problem.warning("The topic provisioner cannot reassign some replicas to other brokers ("
            + progress + ")")
        .withHelp(
            "fix the error shown above. The reassignment is then retried automatically",
            "Kafka places no new replicas on a cordoned broker. If only cordoned brokers"
                + " are left, remove cordoned.log.dirs from one of them, or add a broker");
  }

  static Problem noRoom(String partitions, String size) {
    return Problem.error(
            "Replicas cannot move, because no broker has enough disk space for " + partitions)
        .withHelp(
            "add a broker or free disk space. A lower retention also frees space, but"
                + " deletes the oldest records",
            "the smallest replica that has to move needs " + size
                + ". A reassignment may use only half of a broker's free space, and must leave"
                + " 10% of its disk free, or 12.5% of a small disk");
  }

  static Problem cannotDrain(String brokers, String partitions) {
    return Problem.warning(
            brokers + " cannot be drained, because every other broker already has a replica of "
                + partitions)
        .withHelp(
            "before you remove the broker, add another broker or lower the"
                + " replicationFactor of the topic",
            "if you only want to replace the broker's Kubernetes node or disk, the"
                + " broker does not have to be empty. Wait until no partition is moving or"
                + " under-replicated");
  }

  static Problem tooFewBrokers(String partitions) {
    return Problem.warning("Too few brokers are left to hold all replicas of " + partitions)
        .withHelp(
            "add a broker, or lower the replicationFactor of the topic",
            "if a commit removed or drained a broker by mistake, revert that commit")
        .withRule("KK9505");
  }

  static Problem removedTooEarly(String partitions, String brokers) {
    return Problem.error(
            "These partitions are offline, because only a removed broker has their records: "
                + partitions)
        .withHelp("keep the PVCs of the removed broker (" + brokers
            + "), because no other broker has these records")
        .withSteps(
            "revert the commit that removed the broker, and deploy the revert",
            "drain the broker (docs/scaling.md, \"Remove brokers\")",
            "remove the broker when the status goal shows it as \"empty, safe to remove\"")
        .withRule("KK9505");
  }

  static Problem stillRegistered(String brokers, String commands) {
    return Problem.warning("Kafka still has a registration for the removed " + brokers
            + ", which blocks the next upgrade of the metadata version")
        .withHelp("unregister the broker: " + commands);
  }
}
