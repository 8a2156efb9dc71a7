package io.github.kafkak3s.program.placement;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Plans the next batch of reassignments. Planning is deterministic and does no I/O.
 *
 * <p>Required moves come first: replicas leave draining and removed brokers, and partitions get
 * their declared replication factor and their declared spread over racks. After that,
 * {@link ReplicaBalancer} gives new brokers their share of the replicas. No other partition
 * changes, so manual placements are kept.
 *
 * <p>Kafka removes a replica only after its replacement is in sync, so a move never shrinks the
 * ISR. A replication factor is lowered only while all remaining replicas are in sync.
 */
final class Planner {
  private final ClusterLayout layout;
  private final PlacementGoals goals;
  private final ReassignmentPlan plan;
  private final RackSpread spread;

  /** The running brokers that may receive replicas. */
  private final List<Integer> available;

  /** The running brokers that would be available if they were not cordoned. */
  private final List<Integer> cordoned;

  private Planner(
      ClusterLayout layout, DiskUsage disks, PlacementGoals goals, ReassignmentPlan plan) {
    this.layout = layout;
    this.goals = goals;
    this.plan = plan;
    this.spread = layout.rackSpread(goals);
    this.cordoned = withoutLeavingBrokers(new ArrayList<>(disks.cordonedBrokers()));
    this.available = withoutLeavingBrokers(new ArrayList<>(layout.runningBrokerIds()));
    available.removeAll(cordoned);
  }

  /**
   * Returns the next batch; it has no moves if nothing more can be done.
   *
   * @param underfilled the brokers that should receive their share of replicas and leaders
   */
  static ReassignmentPlan planNextBatch(
      ClusterLayout layout,
      DiskUsage disks,
      PlacementGoals goals,
      Set<Integer> underfilled,
      ReassignmentPlan.BatchLimit limit) {
    ReassignmentPlan plan = new ReassignmentPlan(layout, disks, limit);
    Planner planner = new Planner(layout, disks, goals, plan);
    for (Partition partition : layout.partitions()) {
      if (!plan.isFull()) {
        planner.planRequiredMove(partition);
      }
      if (layout.awaitsRemainingReplica(partition)) {
        plan.recordObstacle(Obstacle.MOVE_AWAITS_REPLICA, partition);
      }
    }
    if (plan.moves().isEmpty() && !underfilled.isEmpty() && planner.checkAllInSync()) {
      new ReplicaBalancer(layout, planner.spread, plan, planner.available, underfilled)
          .balanceReplicasAndLeaders();
    }
    return plan;
  }

  /**
   * Chooses all replicas of partitions that a restore has staged on one broker. That broker is a
   * candidate like any other. A partition with an obstacle gets no move.
   *
   * @param factors the staged partitions, each with its replication factor
   */
  static ReassignmentPlan planPlacement(
      ClusterLayout layout,
      DiskUsage disks,
      PlacementGoals goals,
      Map<TopicPartition, Integer> factors) {
    ReassignmentPlan plan = new ReassignmentPlan(layout, disks, (partitions, bytes) -> false);
    Planner planner = new Planner(layout, disks, goals, plan);
    List<Partition> staged = new ArrayList<>(layout.partitions());
    staged.removeIf(partition -> !factors.containsKey(partition.id()));
    staged.forEach(plan::markUnplaced);
    staged.forEach(partition -> planner.placeAllReplicas(partition, factors.get(partition.id())));
    return plan;
  }

  private void placeAllReplicas(Partition partition, int factor) {
    List<Integer> target = new ArrayList<>();
    if (factor > available.size()) {
      plan.recordObstacle(shortageOfBrokers(factor), partition);
    } else if (!addReplicas(partition, target, factor)) {
      plan.recordObstacle(Obstacle.NO_ROOM, partition);
    } else {
      choosePreferredLeader(partition, target);
      plan.assignReplicas(partition, target);
    }
  }

  /** Returns the reason why fewer brokers are available than a replication factor needs. */
  private Obstacle shortageOfBrokers(int factor) {
    return factor > available.size() + cordoned.size()
        ? Obstacle.TOO_FEW_BROKERS
        : Obstacle.CORDONED;
  }

  private void planRequiredMove(Partition partition) {
    List<Integer> current = partition.replicas();
    int factor = goals.replicationFactor(partition);
    long onCordonedBrokers = current.stream().filter(cordoned::contains).count();
    if (factor > current.size() && factor > available.size() + onCordonedBrokers) {
      plan.recordObstacle(shortageOfBrokers(factor), partition);
      factor = current.size();
    }
    List<Integer> target = withoutLeavingBrokers(current);
    if (target.size() == current.size() && factor == current.size()) {
      if (!goals.racks().isEmpty()) {
        spreadOverRacks(partition);
      }
      return;
    }
    if (!partition.hasLeader()) {
      boolean isLost = goals.removedBrokers().containsAll(current)
          || goals.removedBrokers().stream().anyMatch(partition::isInSync);
      plan.recordObstacle(isLost ? Obstacle.ONLY_ON_REMOVED_BROKER : Obstacle.NO_LEADER, partition);
      return;
    }
    boolean areAllInSync = target.stream().allMatch(partition::isInSync);
    removeSurplus(partition, target, factor);
    boolean isOutOfRoom = !addReplicas(partition, target, factor);
    List<Integer> stuck = keepUnreplacedReplicas(partition, target, factor);
    if (factor < current.size()
        && !(areAllInSync && stuck.stream().allMatch(partition::isInSync))) {
      plan.recordObstacle(Obstacle.NOT_IN_SYNC, partition);
      return;
    }
    recordUnreplacedReplicas(partition, isOutOfRoom, stuck);
    if (!target.contains(current.get(0))
        || goals.isLeaving(current.get(0))
        || target.size() > current.size()) {
      choosePreferredLeader(partition, target);
    }
    plan.assignReplicas(partition, target);
  }

  /** Moves replicas out of the racks that have more than their share. */
  private void spreadOverRacks(Partition partition) {
    List<Integer> target = new ArrayList<>(partition.replicas());
    if (!spread.canImprove(target, available)) {
      return;
    }
    if (!partition.hasLeader() || !target.stream().allMatch(partition::isInSync)) {
      plan.recordObstacle(
          partition.hasLeader() ? Obstacle.NOT_IN_SYNC : Obstacle.NO_LEADER, partition);
      return;
    }
    while (spread.canImprove(target, available)) {
      target.remove(chooseReplicaToRemove(partition, target));
      if (!addReplicas(partition, target, partition.replicas().size())) {
        plan.recordObstacle(Obstacle.NO_ROOM, partition);
        return;
      }
    }
    plan.assignReplicas(partition, target);
  }

  private void recordUnreplacedReplicas(
      Partition partition, boolean isOutOfRoom, List<Integer> stuck) {
    if (isOutOfRoom) {
      plan.recordObstacle(Obstacle.NO_ROOM, partition);
    } else if (!stuck.isEmpty() && !partition.replicas().containsAll(cordoned)) {
      plan.recordObstacle(Obstacle.CORDONED, partition);
    } else if (!stuck.isEmpty()) {
      boolean isRemoved = !Collections.disjoint(stuck, goals.removedBrokers());
      plan.recordObstacle(
          isRemoved ? Obstacle.NO_REPLACEMENT : Obstacle.NO_OTHER_BROKER, partition);
    }
  }

  private List<Integer> withoutLeavingBrokers(List<Integer> brokers) {
    return brokers.stream()
        .filter(broker -> !goals.isLeaving(broker))
        .collect(Collectors.toCollection(ArrayList::new));
  }

  /**
   * Removes the replicas that exceed the replication factor from the target list. If replicas are
   * moving off leaving brokers while two remaining replicas share a rack, also removes one of those
   * two, so that its replacement can go to an unused rack.
   */
  private void removeSurplus(Partition partition, List<Integer> target, int factor) {
    int leaving = partition.replicas().size() - target.size();
    while (target.size() > factor
        || (target.size() + leaving > factor && spread.canImprove(target, available))) {
      target.remove(chooseReplicaToRemove(partition, target));
    }
  }

  /**
   * Returns the best replica to remove. Prefers a replica in the rack with the most replicas, then
   * a follower, then the replica on the most loaded broker.
   */
  private Integer chooseReplicaToRemove(Partition partition, List<Integer> replicas) {
    return Collections.max(
        replicas,
        Comparator.comparing((Integer broker) -> spread.othersInRack(broker, replicas))
            .thenComparing(broker -> !broker.equals(partition.replicas().get(0)))
            .thenComparing(plan.replicaLoad().leastLoadedFirst(partition.id().topic())));
  }

  /**
   * Adds the least loaded brokers to the target list until the replication factor is reached or no
   * broker is left. Only brokers in the racks with the fewest replicas qualify, so that a full disk
   * never reduces rack diversity.
   *
   * @return false if a qualifying broker exists, but none has enough disk space
   */
  private boolean addReplicas(Partition partition, List<Integer> target, int factor) {
    while (target.size() < factor && !target.containsAll(available)) {
      Optional<Integer> next = spread.bestTargets(target, available).stream()
          .filter(broker -> plan.fitsOnBroker(partition, broker))
          .min(plan.replicaLoad().leastLoadedFirst(partition.id().topic()));
      if (next.isEmpty()) {
        return false;
      }
      target.add(next.get());
    }
    return true;
  }

  /**
   * Keeps the replicas on leaving brokers for which no replacement was found: adds those brokers to
   * the target list and returns them.
   */
  private List<Integer> keepUnreplacedReplicas(
      Partition partition, List<Integer> target, int factor) {
    List<Integer> leaving = new ArrayList<>(partition.replicas());
    leaving.removeIf(broker -> !goals.isLeaving(broker));
    boolean keepsAll = target.size() + leaving.size() <= factor;
    List<Integer> kept = new ArrayList<>();
    while (target.size() < factor && !leaving.isEmpty()) {
      // If all replicas on leaving brokers are kept, keep their order too, because reordering them
      // would cause a pointless reassignment.
      Integer best = keepsAll
          ? leaving.get(0)
          : Collections.min(
              leaving,
              Comparator.comparing((Integer broker) -> !partition.isInSync(broker))
                  .thenComparing(broker -> spread.othersInRack(broker, target)));
      leaving.remove(best);
      kept.add(best);
      target.add(best);
    }
    return kept;
  }

  /**
   * Moves the new preferred leader to the front of the target list. Among the brokers that are not
   * leaving, chooses the broker that is the preferred leader of the fewest other partitions.
   */
  private void choosePreferredLeader(Partition partition, List<Integer> target) {
    Optional<Integer> best = withoutLeavingBrokers(target).stream()
        .min(Comparator.comparingInt(broker -> plan.otherLeaderships(partition, broker)));
    if (best.isPresent()) {
      target.remove(best.get());
      target.add(0, best.get());
    }
  }

  /**
   * Returns whether all remaining replicas are in sync, and records an obstacle for each partition
   * where they are not. Rebalancing is optional, so it must not compete with replicas that are
   * catching up.
   */
  private boolean checkAllInSync() {
    for (Partition partition : layout.partitions()) {
      if (!withoutLeavingBrokers(partition.replicas()).stream()
          .allMatch(
              broker -> partition.isInSync(broker) && layout.runningBrokerIds().contains(broker))) {
        plan.recordObstacle(Obstacle.NOT_IN_SYNC, partition);
      }
    }
    return !plan.obstacles().containsKey(Obstacle.NOT_IN_SYNC);
  }
}
