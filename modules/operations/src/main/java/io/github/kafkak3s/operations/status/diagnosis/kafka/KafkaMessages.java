package io.github.kafkak3s.operations.status.diagnosis.kafka;

import io.github.kafkak3s.operations.status.advice.Advice;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;

/** The messages about the quorum, brokers and partitions. */
final class KafkaMessages {
  private KafkaMessages() {}

  static Problem missingVoters(int voters, String missingWithVerb) {
    return Problem.error("The controller quorum has " + voters + " voters, but " + missingWithVerb
            + " missing from the manifests")
        .withEffect("cannot elect a quorum leader, because too few voters are left for a majority")
        .withHelp("keep the PVCs of the removed controllers. Revert the commit that removed"
            + " them, and deploy the revert")
        .withRule("KK9504");
  }

  static Problem lostDisks(int lost, int controllers, String survivors) {
    return Problem.error("The controller quorum cannot elect a leader, because " + lost + " of "
            + controllers + " controllers have lost their disks")
        .withEffect("cannot start until you allow one of the empty disks to be formatted")
        .withHelp(
            "keep the disk of " + survivors + ", because it has the only copy of the metadata",
            "follow docs/replace-a-disk.md, \"If two of three controllers have lost their"
                + " disks\"");
  }

  static Problem stillBootstrapping(StatusContext context) {
    return Problem.warning(
            "The cluster has formed, but bootstrap is still true. Controllers that lose their disks could form a new cluster, which erases all topics")
        .withHelp(new Advice(context).edit("set \"bootstrap: false\"") + ". No pod restarts");
  }

  static Problem offlinePartitions(String partitions, String brokers) {
    return Problem.error("These partitions are offline, because they have no leader: " + partitions)
        .withHelp("get " + brokers
            + " running again, because the last in-sync replicas of these partitions are"
            + " stored there");
  }

  static Problem readOnlyPartitions(String partitions, String brokers) {
    return Problem.error("These partitions reject writes with acks=all, because they have fewer"
            + " in-sync replicas than min.insync.replicas: " + partitions)
        .withHelp("get " + brokers
            + " running and in sync again, because the missing replicas are stored there");
  }

  static Problem scalingUp(
      StatusContext context,
      int voters,
      int controllers,
      int unreplicated,
      int partitions,
      String provisioner) {
    return Problem.info("The cluster is scaling up. So far, " + voters + " of " + controllers
            + " controllers are voters, and " + unreplicated + " of " + partitions
            + " partitions still have a single replica")
        .withEffect("will be ready after joining the controller quorum")
        .withHelp("wait until the scale-up is complete. To follow it, run "
            + context.kubectlCommand("rollout status deployment/" + provisioner));
  }

  static Problem replicaOnRemovedNode(String partitions, int brokerId) {
    return Problem.warning("Broker " + brokerId
            + " was removed, but it is still assigned replicas of " + partitions)
        .withHelp("move these replicas to another broker with kafka-reassign-partitions")
        .withRule("KK9505");
  }

  static Problem noMajority(int ready, int controllers) {
    return Problem.error("The controller quorum has no majority, because only " + ready + " of "
            + controllers + " controllers can vote")
        .withHelp(
            "start the stopped controllers again with their existing disks. The quorum"
                + " forms by itself once a majority is running",
            "if the disks of most controllers are lost, follow docs/replace-a-disk.md")
        .withTraits(Trait.REPLACES_DISK);
  }

  static Problem noLeader(StatusContext context, String logArguments) {
    return Problem.error("The controller quorum has no leader, so Kafka cannot elect partition"
            + " leaders or create topics")
        .withHelp("look for the reason in the logs of the controllers: "
            + context.kubectlCommand("logs " + logArguments));
  }

  static Problem slowResponse(StatusContext context, String pod) {
    return Problem.warning("Kafka did not answer the status queries in time, so this report may be"
            + " incomplete")
        .withHelp("look for the reason in the log of a Kafka pod: "
            + context.kubectlCommand("logs " + pod));
  }

  static Problem overriddenSetting(
      String setting, String live, String committed, String retentionWarning, String command) {
    return Problem.warning("The broker setting " + setting + " was changed dynamically to \"" + live
            + "\", which overrides the value \"" + committed + "\" in the committed manifests")
        .withHelp(retentionWarning, "to go back to the value in the manifests, run " + command);
  }
}
