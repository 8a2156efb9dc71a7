package io.github.kafkak3s.lint.proof;

import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The properties of a Kafka cluster that determine which failures it survives.
 *
 * @param podGroups the groups of interchangeable pods, at most 64
 * @param topology the Kubernetes nodes and zones that the pods may run on
 * @param maxUnavailable the number of pods that a rolling update restarts at once, per workload, or
 *     {@link RollingUpdate#ONE_POD_OVERALL}
 * @param allowedEvictions the number of simultaneous evictions that each disruption budget allows
 * @param topics the topics, grouped by replication settings, or empty if they are unknown
 * @param voters the size of the controller quorum, or empty if it is unknown
 * @param reformatsEmptyDisks whether voters automatically format empty disks, or empty if this is
 *     unknown. If they do, losing a majority of their disks erases the cluster: in a test with
 *     three voters, the two with empty disks elected a leader, and the third truncated its log
 * @param areRacksKnown whether the racks of the brokers are known
 */
record FailureModel(
    List<PodGroup> podGroups,
    Topology topology,
    int[] maxUnavailable,
    int[] allowedEvictions,
    Optional<List<TopicGroup>> topics,
    OptionalInt voters,
    Optional<Boolean> reformatsEmptyDisks,
    boolean areRacksKnown) {

  /**
   * Receives a set of pods whose loss breaks a guarantee, such as availability for writes. The
   * array is reused between calls.
   */
  @FunctionalInterface
  interface BreakingSetVisitor {
    void visit(int[] pods, AffectedComponent cause);
  }

  /** Returns the model of the same pods with only the given topics. */
  FailureModel withOnlyTopics(TopicGroup group) {
    return new FailureModel(
        podGroups,
        topology,
        maxUnavailable,
        allowedEvictions,
        Optional.of(List.of(group)),
        voters,
        reformatsEmptyDisks,
        areRacksKnown);
  }

  /** Returns whether all facts needed to evaluate the given guarantee are known. */
  boolean canEvaluate(Capability promise) {
    return switch (promise) {
      case CONTROL -> voters.isPresent();
      case WRITES, READS -> voters.isPresent() && topics.isPresent();
      case DURABILITY ->
        topics.isPresent()
            && reformatsEmptyDisks.isPresent()
            && (!reformatsEmptyDisks.get() || voters.isPresent());
    };
  }

  /**
   * Visits every minimal set of pods whose loss breaks the given guarantee, and possibly some
   * supersets. Requires that {@link #canEvaluate} is true for the guarantee.
   *
   * @return whether the enumeration was complete
   */
  boolean visitBreakingSets(Capability promise, BreakingSetVisitor visitor) {
    PodSetEnumerator sets = new PodSetEnumerator(podGroupSizes());
    switch (promise) {
      case CONTROL -> visitQuorumLosses(sets, visitor);
      case WRITES -> {
        visitQuorumLosses(sets, visitor);
        for (TopicGroup each : topics.orElseThrow()) {
          visitReplicaLosses(sets, each, each.replicas() - each.minIsr() + 1, visitor);
        }
      }
      case READS -> {
        // Reads need the quorum only to elect new partition leaders, so losing the quorum breaks
        // reads only if a broker fails as well.
        visitQuorumLosses(sets, (pods, cause) -> visitWithFailedBroker(pods, cause, visitor));
        for (TopicGroup each : topics.orElseThrow()) {
          visitReplicaLosses(sets, each, each.replicas(), visitor);
        }
      }
      case DURABILITY -> {
        if (reformatsEmptyDisks.orElseThrow()) {
          visitQuorumLosses(sets, visitor);
        }
        for (TopicGroup each : topics.orElseThrow()) {
          // Skip a topic with more replicas than brokers. It cannot be created, so it has no data
          // to lose.
          if (each.replicas() <= countBrokers()) {
            visitReplicaLosses(sets, each, each.failuresThatLoseRecords(), visitor);
          }
        }
      }
    }
    return !sets.isTruncated();
  }

  /** Visits the smallest sets of voters whose loss leaves the quorum without a majority. */
  private void visitQuorumLosses(PodSetEnumerator sets, BreakingSetVisitor visitor) {
    int all = voters.orElseThrow();
    int majority = all / 2 + 1;
    long bits = 0;
    for (int kind = 0; kind < podGroups.size(); kind++) {
      bits |= podGroups.get(kind).isVoter() ? 1L << kind : 0;
    }
    sets.forEachSet(
        bits, all - majority + 1, pods -> visitor.visit(pods, AffectedComponent.QUORUM));
  }

  private void visitWithFailedBroker(
      int[] pods, AffectedComponent cause, BreakingSetVisitor visitor) {
    for (int kind = 0; kind < pods.length; kind++) {
      if (podGroups.get(kind).isBroker() && pods[kind] > 0) {
        visitor.visit(pods, cause);
        return;
      }
    }
    for (int kind = 0; kind < pods.length; kind++) {
      if (podGroups.get(kind).isBroker()) {
        pods[kind]++;
        visitor.visit(pods, cause);
        pods[kind]--;
      }
    }
  }

  /**
   * Visits the sets of {@code lostReplicas} brokers that may all hold a replica of the same
   * partition.
   *
   * @param lostReplicas the number of replicas that must be lost to break the guarantee
   */
  private void visitReplicaLosses(
      PodSetEnumerator sets, TopicGroup topicGroup, int lostReplicas, BreakingSetVisitor visitor) {
    int[] inRack = new int[countRacks()];
    long bits = 0;
    // A draining broker keeps its replicas only if too few other brokers can take them.
    int staying = countBrokers() - countDraining(podGroupSizes());
    for (int kind = 0; kind < podGroups.size(); kind++) {
      boolean isEmptied = podGroups.get(kind).isDraining() && staying >= topicGroup.replicas();
      if (podGroups.get(kind).isBroker() && !isEmptied) {
        bits |= 1L << kind;
        inRack[podGroups.get(kind).rack()] += podGroups.get(kind).size();
      }
    }
    if (topicGroup.replicas() > countBrokers()) {
      visitor.visit(new int[podGroups.size()], topicGroup.toAffectedComponent());
      return;
    }
    if (staying < topicGroup.replicas()) {
      // Every staying broker has a replica, whatever its rack. Draining brokers keep the others.
      int kept = topicGroup.replicas() - staying;
      sets.forEachSet(bits, lostReplicas, pods -> {
        if (countDraining(pods) <= kept) {
          visitor.visit(pods, topicGroup.toAffectedComponent());
        }
      });
      return;
    }
    ReplicaPlacement placement = new ReplicaPlacement(inRack, topicGroup.replicas());
    int[] held = new int[inRack.length];
    sets.forEachSet(bits, lostReplicas, pods -> {
      Arrays.fill(held, 0);
      for (int kind = 0; kind < pods.length; kind++) {
        if (pods[kind] > 0) {
          held[podGroups.get(kind).rack()] += pods[kind];
        }
      }
      if (placement.allowsReplicasPerRack(held)) {
        visitor.visit(pods, topicGroup.toAffectedComponent());
      }
    });
  }

  private int countDraining(int[] pods) {
    int draining = 0;
    for (int kind = 0; kind < pods.length; kind++) {
      draining += podGroups.get(kind).isDraining() ? pods[kind] : 0;
    }
    return draining;
  }

  int[] podGroupSizes() {
    int[] sizes = new int[podGroups.size()];
    for (int kind = 0; kind < sizes.length; kind++) {
      sizes[kind] = podGroups.get(kind).size();
    }
    return sizes;
  }

  int countBrokers() {
    int brokers = 0;
    for (PodGroup kind : podGroups) {
      brokers += kind.isBroker() ? kind.size() : 0;
    }
    return brokers;
  }

  private int countRacks() {
    int racks = 0;
    for (PodGroup kind : podGroups) {
      racks = Math.max(racks, kind.isBroker() ? kind.rack() + 1 : 0);
    }
    return racks;
  }
}
