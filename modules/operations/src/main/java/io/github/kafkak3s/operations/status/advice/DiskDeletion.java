package io.github.kafkak3s.operations.status.advice;

import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import io.github.kafkak3s.operations.status.model.AgentFindings;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.model.Partition;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Help;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Determines which records exist only on one pod's disk. Every help message that can lead the user
 * to delete a bound PVC must go through this class.
 */
public record DiskDeletion(StatusContext context) {
  private static final String KEEP_RECORDS_ADVICE = "First copy any disk that is still readable";

  /**
   * If a problem's help message may lead to replacing a disk, appends a warning about the records
   * that would be lost.
   */
  public Problem withDataLossWarning(Problem problem) {
    if (!problem.hasTrait(Trait.REPLACES_DISK)) {
      return problem;
    }
    List<String> pods =
        problem.pods().isEmpty() ? context.podNames(pod -> !pod.isServing()) : problem.pods();
    return problem
        .withMoreHelp(dataLossWarning(pods))
        .withMoreHelp(new ReplicaRepair(context).beforeDiscarding(pods));
  }

  /**
   * Returns the help lines that warn of the data that would be lost with the given pods' disks.
   * Returns an empty string if other Kafka nodes are known to have all data on those disks.
   */
  public String dataLossWarning(List<String> pods) {
    List<String> all =
        context.committed().brokers().stream().map(KafkaNode::podName).toList();
    List<String> brokers = pods.stream().filter(all::contains).toList();
    List<String> controllers = context.controllers().all();
    BackupAdvice backups = new BackupAdvice(context);
    if (!brokers.isEmpty() && brokers.containsAll(all)) {
      return Help.lines(
          deletionOf(brokers) + " loses all records, because no other broker has them. "
              + KEEP_RECORDS_ADVICE,
          backups.forLostCluster().orElse(""));
    }
    if (!controllers.isEmpty() && pods.containsAll(controllers)) {
      return Help.lines(
          deletionOf(controllers)
              + " loses all topics, because no other controller has the metadata. "
              + KEEP_RECORDS_ADVICE,
          backups.forLostCluster().orElse(""));
    }
    if (brokers.isEmpty()) {
      return "";
    }
    if (!context.kafka().topics().isKnown()) {
      return Help.lines(
          deletionOf(brokers)
              + " may lose records, because it is unknown whether other brokers have replicas. "
              + KEEP_RECORDS_ADVICE,
          new Advice(context).restoreLostCluster());
    }
    List<Partition> only = partitionsOnlyOn(brokers);
    List<Integer> ids = nodeIdsOf(brokers);
    List<Partition> lost =
        only.stream().filter(each -> ids.containsAll(each.replicas())).toList();
    List<Partition> surviving =
        only.stream().filter(each -> !lost.contains(each)).toList();
    List<String> lines = new ArrayList<>();
    if (!lost.isEmpty()) {
      lines.add(deletionOf(brokers) + " loses the records of "
          + NameLists.nounWithNames("partition", Partition.names(lost))
          + ", because no other broker has a replica. " + KEEP_RECORDS_ADVICE);
      backups.forLostRecords().ifPresent(lines::add);
    }
    if (!surviving.isEmpty()) {
      lines.add(deletionOf(brokers) + " can lose the newest records of "
          + NameLists.nounWithNames("partition", Partition.names(surviving))
          + ", because the replicas on other brokers are not in sync. " + KEEP_RECORDS_ADVICE);
      lines.add(erasureWarning());
    }
    List<String> damaged = context.podNames(
        pod -> !pods.contains(pod.name()) && !context.findings(pod).damage().isEmpty());
    if (!damaged.isEmpty()) {
      lines.add(deletionOf(brokers)
          + " can lose the last intact copy of some records. First repair the damage on "
          + NameLists.joinNames(damaged));
    }
    return Help.lines(lines);
  }

  /**
   * Returns the warning for a cluster whose brokers start with an empty disk at once, or an empty
   * string if they wait. A missed hook turns off the protection that the manifests promise.
   */
  public String erasureWarning() {
    CommittedManifests committed = context.committed();
    String warning = "do not let a broker start with an empty disk now. Kafka can elect it, and"
        + " the other brokers then erase their replicas";
    if (context.isAgentOff()) {
      return Help.sentences(
          warning, "first follow docs/power-cut.md, \"If partitions stay offline\"");
    }
    if (committed.protectsNewDisks()) {
      List<String> unprotected = context.podNames(
          pod -> context.findings(pod).missedHooks().contains(AgentFindings.LOG_COMPARISON_HOOK));
      return unprotected.isEmpty()
          ? ""
          : Help.sentences(
              "the log comparison is off in " + NameLists.joinNames(unprotected), warning);
    }
    return committed.isGenerated()
        ? Help.sentences(
            warning,
            "first follow the warning that mvn kafka-k3s:explain -Dpage=replace-a-disk prints")
        : warning;
  }

  private List<Integer> nodeIdsOf(List<String> pods) {
    return pods.stream()
        .flatMap(pod -> context.committed().nodeId(pod).stream())
        .toList();
  }

  private static String deletionOf(List<String> pods) {
    return "deleting the " + (pods.size() == 1 ? "disk of " : "disks of ")
        + NameLists.joinNames(pods);
  }

  /** Returns whether deleting a pod also deletes data that no other Kafka node is known to have. */
  boolean losesDataWithPod(PodState pod) {
    return losesDiskWithPod(pod) && !dataLossWarning(List.of(pod.name())).isEmpty();
  }

  /** Returns whether a pod has no persistent volume, or has a PVC that is already being deleted. */
  boolean losesDiskWithPod(PodState pod) {
    boolean isEphemeral = context
        .committed()
        .node(pod.name())
        .filter(node -> !node.hasPersistentLogDirectory())
        .filter(node -> pod.runningContainer().isPresent()
            || node.logDirectories().stream()
                .anyMatch(each -> each.kind() == LogDirectory.Kind.EMPTY_DIR))
        .isPresent();
    return !pod.nodeName().isEmpty()
        && (isEphemeral || context.pvcsOf(pod).anyMatch(PodState::isBeingDeleted));
  }

  /**
   * Returns what the user must do before it is safe to delete a pod's PVC, or empty if there is no
   * known risk of data loss.
   */
  Optional<String> findObstacleToDeletion(PodState pod) {
    List<Partition> single = partitionsOnlyOn(List.of(pod.name())).stream()
        .filter(each -> each.replicationFactor() == 1)
        .toList();
    if (!single.isEmpty() && pod.isServing()) {
      return Optional.of(Help.lines(
          "do not stop " + pod.name() + " yet, because it has the only replica of "
              + NameLists.nounWithNames("partition", Partition.names(single)),
          replicaMoveAdvice(pod)));
    }
    return Optional.of(dataLossWarning(List.of(pod.name())))
        .filter(warning -> !warning.isEmpty())
        .map(
            warning -> Help.lines(
                warning,
                "once you have a copy of the data, or know that it is lost, follow docs/replace-a-disk.md"));
  }

  private String replicaMoveAdvice(PodState pod) {
    CommittedManifests committed = context.committed();
    if (!committed.isGenerated()) {
      return "move its replicas to another broker with kafka-reassign-partitions";
    }
    return committed.brokers().size() == 1
        ? "add another broker, and move the replicas there (docs/scaling.md)"
        : "to move its replicas to other brokers, add " + pod.name() + " to the \"drain\" list"
            + CommittedManifests.APPLY_EDIT_ADVICE;
  }

  /**
   * Returns the partitions for which only brokers in the given pods are eligible to become leader.
   */
  private List<Partition> partitionsOnlyOn(List<String> pods) {
    List<Integer> ids = nodeIdsOf(pods);
    return context
        .kafka()
        .partitions(
            each -> !each.leaderCandidates().isEmpty() && ids.containsAll(each.leaderCandidates()));
  }
}
