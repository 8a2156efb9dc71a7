package io.github.kafkak3s.brokers.rehearse;

import static java.util.Collections.disjoint;

import io.github.kafkak3s.brokers.rehearse.TimelineRecorder.Replicas;
import io.github.kafkak3s.lint.proof.FailureType;
import io.github.kafkak3s.lint.proof.MinimalFailure;
import io.github.kafkak3s.lint.proof.Proof;
import io.github.kafkak3s.manifests.AvailabilityGuarantee;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.FailureDomain;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Uses the availability model to predict whether each promise holds during a failure. A promise is
 * a capability of the cluster: writes, reads, control (topic creation) or durability.
 *
 * <p>The model computes the smallest failure that breaks a promise under any replica placement, so
 * a smaller failure never breaks the promise. For larger failures, the prediction uses the actual
 * replica placement.
 */
final class AvailabilityPredictor {
  private final Optional<Proof> proof;
  private final List<KafkaNode> nodes;
  private final List<String> voters;

  AvailabilityPredictor(Optional<Proof> proof, KafkaCluster cluster) {
    this.proof = proof;
    this.nodes = cluster.nodes();
    Set<Integer> ids = cluster.voters().map(each -> each.ids()).orElse(Set.of());
    this.voters = cluster.controllers().stream()
        .filter(node -> node.nodeId().filter(ids::contains).isPresent())
        .map(KafkaNode::podName)
        .distinct()
        .toList();
  }

  /** Returns the smallest failure that breaks a promise, or empty if the model has no result. */
  Optional<MinimalFailure> smallestFailure(Capability promise, FailureType failure) {
    return proof.flatMap(all -> all.smallestFailure(promise, failure));
  }

  /**
   * Returns the smallest failure that breaks a guarantee's promise. The failure is counted in
   * Kubernetes nodes or in zones, depending on the guarantee.
   */
  Optional<MinimalFailure> smallestFailure(AvailabilityGuarantee guarantee) {
    return smallestFailure(
        guarantee.capability(),
        guarantee.domain() == FailureDomain.NODE ? FailureType.NODE : FailureType.ZONE);
  }

  /** Returns the smallest set of pods whose disk loss causes record loss. */
  Optional<MinimalFailure> smallestFailureThatLosesRecords() {
    return smallestFailure(Capability.DURABILITY, FailureType.POD);
  }

  /**
   * Returns the pods to kill in order to test a guarantee. They are taken from the smallest failure
   * that breaks the guarantee's promise, but cover only as many Kubernetes nodes or zones as the
   * guarantee tolerates. Returns an empty list if the model has no result.
   */
  List<String> podsToKill(AvailabilityGuarantee guarantee) {
    return smallestFailure(guarantee).stream()
        .flatMap(smallest -> smallest.failedPods().stream())
        .limit(guarantee.toleratedFailures())
        .flatMap(List::stream)
        .toList();
  }

  /**
   * Predicts whether a promise holds during a rolling update; empty if the model has no result.
   * Topic creation is not expected to work during the update.
   */
  Optional<Boolean> holdsDuringRollingUpdate(Capability promise, int brokers) {
    return smallestFailure(promise, FailureType.ROLL)
        .filter(found -> found.cause().replicas() <= brokers)
        .map(found -> found.size() > 0);
  }

  /**
   * Returns whether a rolling update breaks a promise only because several workloads are updated at
   * the same time.
   */
  boolean isBrokenByConcurrentUpdates(Capability promise) {
    List<String> planned = smallestFailure(promise, FailureType.ROLL)
        .filter(found -> found.size() == 0)
        .map(MinimalFailure::restartingPods)
        .orElse(List.of());
    long workloads = nodes.stream()
        .filter(node -> planned.contains(node.podName()))
        .map(KafkaNode::workload)
        .distinct()
        .count();
    return workloads > 1;
  }

  /**
   * Predicts whether a promise holds while some pods are down; empty if the model has no result.
   *
   * @param topics the topics that receive traffic, by name
   * @param assignments the replica assignment of each partition when the pods went down
   */
  Optional<Boolean> predictIsAvailable(
      Capability promise,
      Collection<String> downPods,
      Map<String, RehearsalContext.Topic> topics,
      Map<String, Replicas> assignments) {
    Optional<MinimalFailure> smallest = smallestFailure(promise, FailureType.POD);
    if (smallest.isEmpty() || downPods.size() < smallest.get().size()) {
      return smallest.map(each -> true);
    }
    boolean hasQuorum = hasQuorum(downPods);
    return switch (promise) {
      case CONTROL -> Optional.of(hasQuorum);
      case WRITES -> {
        // Without a quorum, the ISR cannot shrink. Existing producers then keep working unless an
        // in-sync replica is down, while new producers fail. So make no prediction if the quorum is
        // lost but all in-sync replicas are running.
        boolean isAwaited =
            assignments.values().stream().anyMatch(each -> !disjoint(each.inSync(), downPods));
        yield !hasQuorum && !isAwaited
            ? Optional.empty()
            : Optional.of(hasQuorum
                && assignments.entrySet().stream()
                    .allMatch(each -> survivingReplicas(each.getValue(), downPods)
                        >= topics.get(topicOfPartition(each.getKey())).minIsr()));
      }
      case READS ->
        Optional.of(assignments.values().stream()
            .allMatch(each -> survivingReplicas(each, downPods) > 0
                && (hasQuorum || !downPods.contains(each.leader()))));
      case DURABILITY -> predictRecordsSurviveDiskLoss(downPods, assignments);
    };
  }

  /**
   * Predicts whether all acknowledged records survive when the given pods lose their disks together
   * and restart. Empty if the model has no result.
   *
   * @param replicas the replica assignment of each partition
   */
  Optional<Boolean> predictRecordsSurviveDiskLoss(
      Collection<String> emptiedPods, Map<String, Replicas> replicas) {
    Optional<MinimalFailure> smallest = smallestFailureThatLosesRecords();
    if (smallest.isEmpty() || emptiedPods.size() < smallest.get().size()) {
      return smallest.map(each -> true);
    }
    if (replicas.values().stream().anyMatch(each -> emptiedPods.containsAll(each.all()))) {
      return Optional.of(false);
    }
    // If a majority of voters lose their disks, predict data loss only if the smallest failure in
    // the model is the loss of the quorum. Otherwise make no prediction, because the model does not
    // show whether the empty disks get formatted.
    boolean isQuorumLost =
        emptiedPods.stream().filter(voters::contains).count() > voters.size() / 2;
    return isQuorumLost
        ? smallest.filter(each -> each.cause().isQuorum()).map(each -> false)
        : Optional.of(true);
  }

  /**
   * Predicts whether all acknowledged records survive if no disk is lost. Empty if unclean leader
   * election may be enabled.
   */
  Optional<Boolean> predictRecordsSurviveWithoutDiskLoss() {
    boolean isClean = nodes.stream()
        .allMatch(node -> node.declaredConfig()
            .booleanValue("unclean.leader.election.enable")
            .filter(isUnclean -> !isUnclean)
            .isPresent());
    return isClean ? Optional.of(true) : Optional.empty();
  }

  List<String> voters() {
    return voters;
  }

  /** Returns the smallest majority of voters, taken from the start of the voter list. */
  List<String> majorityOfVoters() {
    return voters.stream().limit(voters.size() / 2 + 1).toList();
  }

  /**
   * Returns whether the given pods include so few voters that the remaining voters still form a
   * majority.
   */
  boolean isVoterMinority(Collection<String> pods) {
    return pods.stream().filter(voters::contains).count()
        <= voters.size() - majorityOfVoters().size();
  }

  /** Returns whether a majority of voters is still running while the given pods are down. */
  boolean hasQuorum(Collection<String> downPods) {
    return voters.stream().filter(voter -> !downPods.contains(voter)).count() > voters.size() / 2;
  }

  private static long survivingReplicas(Replicas replicas, Collection<String> downPods) {
    return replicas.all().stream().filter(pod -> !downPods.contains(pod)).count();
  }

  /** Returns the topic part of a partition name such as {@code topic-0}. */
  static String topicOfPartition(String partition) {
    return partition.substring(0, partition.lastIndexOf('-'));
  }
}
