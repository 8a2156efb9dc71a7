package io.github.kafkak3s.program.placement;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Gives underfilled brokers their share of the replicas, and then of the preferred leaders.
 *
 * <p>This class balances replica counts, not bytes. Partitions of one topic tend to have similar
 * sizes, so each topic is balanced first. If a topic does not divide evenly, the remainder goes to
 * the brokers with the lowest totals. The algorithm terminates because every step either improves a
 * topic's balance, or keeps that balance and improves the balance of the totals.
 */
final class ReplicaBalancer {
  /**
   * Moves a partition's replica or preferred leadership between two brokers in the plan if that is
   * allowed, and returns whether it did.
   */
  private interface Transfer {
    boolean tryTransfer(Partition partition, int from, int to);
  }

  /**
   * A source broker and a destination broker, with the partitions of one topic that have not yet
   * been considered for a move between them.
   */
  private static final class BrokerPair {
    private final int from;
    private final int to;
    private final Iterator<Partition> untried;

    private BrokerPair(int from, int to, List<Partition> partitions) {
      this.from = from;
      this.to = to;
      this.untried = partitions.iterator();
    }
  }

  private final RackSpread spread;
  private final ReassignmentPlan plan;
  private final List<Integer> brokers;
  private final Set<Integer> underfilled;
  private final Map<String, List<Partition>> topics = new LinkedHashMap<>();
  private final Set<Partition> tooLarge = new LinkedHashSet<>();

  /**
   * Creates a spreader that adds its moves to a plan.
   *
   * @param brokers the running brokers that are neither leaving nor cordoned
   */
  ReplicaBalancer(
      ClusterLayout layout,
      RackSpread spread,
      ReassignmentPlan plan,
      List<Integer> brokers,
      Set<Integer> underfilled) {
    this.spread = spread;
    this.plan = plan;
    this.brokers = brokers;
    this.underfilled = underfilled;
    for (Partition partition : layout.partitions()) {
      topics.computeIfAbsent(partition.id().topic(), name -> new ArrayList<>()).add(partition);
    }
  }

  void balanceReplicasAndLeaders() {
    balance(plan.replicaLoad(), this::tryMoveReplica, false);
    // Balance preferred leaders last, because moving a replica may also change a preferred leader.
    // Changing leaders copies no data, so an underfilled broker may also give up surplus
    // leadership.
    if (plan.moves().isEmpty()) {
      tooLarge.forEach(partition -> plan.recordObstacle(Obstacle.NO_ROOM_ON_NEW_BROKER, partition));
      balance(plan.leaderLoad(), this::tryMoveLeader, true);
    }
  }

  private void balance(BrokerLoad load, Transfer transfer, boolean inBothDirections) {
    for (boolean withRemainders : List.of(false, true)) {
      for (String topic : topics.keySet()) {
        if (!plan.isFull()) {
          balanceTopic(
              topic, load, transfer, buildBrokerPairs(topic, inBothDirections), withRemainders);
        }
      }
    }
  }

  private List<BrokerPair> buildBrokerPairs(String topic, boolean inBothDirections) {
    List<BrokerPair> routes = new ArrayList<>();
    for (int from : brokers) {
      for (int to : brokers) {
        if (underfilled.contains(to) || (inBothDirections && underfilled.contains(from))) {
          routes.add(new BrokerPair(from, to, topics.get(topic)));
        }
      }
    }
    return routes;
  }

  /** Repeatedly transfers one partition between the two brokers whose loads differ most. */
  private void balanceTopic(
      String topic,
      BrokerLoad load,
      Transfer transfer,
      List<BrokerPair> routes,
      boolean withRemainders) {
    Comparator<BrokerPair> byGap = Comparator.<BrokerPair>comparingInt(
            route -> topicLoadDifference(load, topic, route))
        .thenComparingInt(route -> totalLoadDifference(load, route));
    while (!plan.isFull()) {
      Optional<BrokerPair> widest = routes.stream()
          .filter(route -> route.untried.hasNext())
          .filter(route -> topicLoadDifference(load, topic, route) > 1
              || (withRemainders
                  && topicLoadDifference(load, topic, route) == 1
                  && totalLoadDifference(load, route) > 1))
          .max(byGap);
      if (widest.isEmpty()) {
        return;
      }
      BrokerPair route = widest.get();
      boolean isTransferred = false;
      while (!isTransferred && route.untried.hasNext()) {
        isTransferred = transfer.tryTransfer(route.untried.next(), route.from, route.to);
      }
    }
  }

  private static int topicLoadDifference(BrokerLoad load, String topic, BrokerPair route) {
    return load.countFor(topic, route.from) - load.countFor(topic, route.to);
  }

  private static int totalLoadDifference(BrokerLoad load, BrokerPair route) {
    return load.total(route.from) - load.total(route.to);
  }

  private boolean tryMoveReplica(Partition partition, int from, int to) {
    List<Integer> before = plan.replicasOf(partition);
    if (!before.contains(from) || before.contains(to)) {
      return false;
    }
    List<Integer> after = new ArrayList<>(before);
    after.set(after.indexOf(from), to);
    if (spread.othersInRack(to, after) > spread.othersInRack(from, before)) {
      return false;
    }
    if (!plan.fitsOnBroker(partition, to)) {
      tooLarge.add(partition);
      return false;
    }
    plan.assignReplicas(partition, after);
    return true;
  }

  private boolean tryMoveLeader(Partition partition, int from, int to) {
    List<Integer> before = plan.replicasOf(partition);
    if (before.get(0) != from || !before.contains(to)) {
      return false;
    }
    List<Integer> after = new ArrayList<>(before);
    Collections.swap(after, 0, after.indexOf(to));
    plan.assignReplicas(partition, after);
    return true;
  }
}
