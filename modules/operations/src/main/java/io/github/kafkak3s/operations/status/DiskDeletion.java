package io.github.kafkak3s.operations.status;

import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.util.List;
import java.util.Optional;

/**
 * Determines which records exist only on one pod's disk. Every help message that can lead the user
 * to delete a bound PVC must go through this class.
 */
record DiskDeletion(StatusContext context) {
  private static final String KEEP_RECORDS_ADVICE =
      "To keep them, repair or copy the old disk (docs/taking-over-disks.md)";

  /**
   * If a problem's help message may lead to replacing a disk, appends a warning about the records
   * that would be lost.
   */
  Problem withDataLossWarning(Problem problem) {
    if (!problem.hasTrait(Trait.REPLACES_DISK)) {
      return problem;
    }
    List<String> pods =
        problem.pods().isEmpty() ? context.podNames(pod -> !pod.isServing()) : problem.pods();
    return problem.withHelp(problem.help() + dataLossWarning(pods));
  }

  /**
   * Returns a data loss warning to append to advice that replaces the given pods' disks. Returns an
   * empty string if other brokers are known to have all records on those disks.
   */
  String dataLossWarning(List<String> pods) {
    List<String> all =
        context.committed().brokers().stream().map(KafkaNode::podName).toList();
    List<String> brokers = pods.stream().filter(all::contains).toList();
    if (brokers.isEmpty()) {
      return "";
    }
    if (brokers.containsAll(all)) {
      return ". No other broker has the records, so deleting the "
          + (all.size() == 1 ? "PVC" : "PVCs") + " loses them all. " + KEEP_RECORDS_ADVICE;
    }
    if (!context.kafka().topics().isKnown()) {
      return ". Kafka has not listed its partitions, so it is unknown whether other brokers have all records of "
          + NameLists.joinNames(brokers) + ": copy a disk before you delete its PVC";
    }
    List<Partition> only = partitionsOnlyOn(brokers);
    return only.isEmpty()
        ? ""
        : ". No other broker has an in-sync replica of "
            + NameLists.joinNames(Partition.names(only))
            + ", so deleting the PVC loses their records. " + KEEP_RECORDS_ADVICE;
  }

  /**
   * Returns what the user must do before it is safe to delete a pod's PVC, or empty if there is no
   * known risk of data loss.
   */
  Optional<String> findObstacleToDeletion(PodState pod) {
    List<Partition> only = partitionsOnlyOn(List.of(pod.name()));
    List<Partition> single =
        only.stream().filter(each -> each.replicationFactor() == 1).toList();
    if (!single.isEmpty() && pod.isServing()) {
      return Optional.of(
          "first move the only replica of " + NameLists.joinNames(Partition.names(single))
              + " to another broker" + replicaMoveAdvice(pod) + ", and run this goal again");
    }
    if (!only.isEmpty()) {
      return Optional.of("first bring another replica of "
          + NameLists.joinNames(Partition.names(only)) + " in sync: only the disk of " + pod.name()
          + " has all their records. " + KEEP_RECORDS_ADVICE);
    }
    boolean isBroker = context.committed().isBrokerPod(pod.name());
    return pod.isServing() && isBroker && !context.kafka().topics().isKnown()
        ? Optional.of(
            PodDeletion.waitAdvice(pod, "the last in-sync replica of a partition may be lost"))
        : Optional.empty();
  }

  private String replicaMoveAdvice(PodState pod) {
    CommittedManifests committed = context.committed();
    if (!committed.isGenerated()) {
      return " with kafka-reassign-partitions";
    }
    return committed.brokers().size() == 1
        ? ", which you have to add (docs/scaling.md)"
        : ": add " + pod.name() + " to drain" + CommittedManifests.APPLY_EDIT_ADVICE;
  }

  /**
   * Returns the partitions for which only brokers in the given pods are eligible to become leader.
   */
  private List<Partition> partitionsOnlyOn(List<String> pods) {
    List<Integer> ids =
        pods.stream().flatMap(pod -> context.committed().nodeId(pod).stream()).toList();
    return context
        .kafka()
        .partitions(
            each -> !each.leaderCandidates().isEmpty() && ids.containsAll(each.leaderCandidates()));
  }
}
