package io.github.kafkak3s.program.placement;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** A batch of reassignments, with the load and disk space that the brokers will have after it. */
public final class ReassignmentPlan {
  /** Decides when a batch is large enough. */
  interface BatchLimit {
    boolean isReached(int partitions, long bytes);
  }

  private final DiskUsage disks;
  private final BatchLimit limit;
  private final Map<Partition, List<Integer>> moves = new LinkedHashMap<>();
  private final Map<Obstacle, List<TopicPartition>> obstacles = new EnumMap<>(Obstacle.class);
  private final Map<Integer, Long> incomingBytes = new HashMap<>();
  private final BrokerLoad replicas = new BrokerLoad();
  private final BrokerLoad leaders = new BrokerLoad();
  private final Set<Partition> unplaced = new HashSet<>();
  private long bytes;

  public ReassignmentPlan(ClusterLayout layout, DiskUsage disks, BatchLimit limit) {
    this.disks = disks;
    this.limit = limit;
    layout.partitions().forEach(partition -> adjustLoad(partition, 1));
  }

  private void adjustLoad(Partition partition, int change) {
    String topic = partition.id().topic();
    List<Integer> brokers = replicasOf(partition);
    brokers.forEach(broker -> replicas.add(topic, broker, change));
    leaders.add(topic, brokers.get(0), change);
  }

  /** Stops counting a partition as load of its brokers, until it is assigned replicas. */
  void markUnplaced(Partition partition) {
    adjustLoad(partition, -1);
    unplaced.add(partition);
  }

  /** Returns the number of other partitions of which a broker is the preferred leader. */
  int otherLeaderships(Partition partition, int broker) {
    boolean isCounted = !unplaced.contains(partition) && replicasOf(partition).get(0) == broker;
    return leaders.total(broker) - (isCounted ? 1 : 0);
  }

  /** Returns the replicas that a partition will have after this batch. */
  List<Integer> replicasOf(Partition partition) {
    return moves.getOrDefault(partition, partition.replicas());
  }

  public void assignReplicas(Partition partition, List<Integer> target) {
    for (int broker : target) {
      if (!replicasOf(partition).contains(broker)) {
        incomingBytes.merge(broker, disks.partitionBytes(partition), Long::sum);
        bytes += disks.partitionBytes(partition);
      }
    }
    if (!unplaced.remove(partition)) {
      adjustLoad(partition, -1);
    }
    if (target.equals(partition.replicas())) {
      moves.remove(partition);
    } else {
      moves.put(partition, List.copyOf(target));
    }
    adjustLoad(partition, 1);
  }

  void recordObstacle(Obstacle obstacle, Partition partition) {
    obstacles.computeIfAbsent(obstacle, key -> new ArrayList<>()).add(partition.id());
  }

  boolean fitsOnBroker(Partition partition, int broker) {
    return partition.replicas().contains(broker)
        || disks.partitionBytes(partition)
            <= disks.usableBytes(broker) - incomingBytes.getOrDefault(broker, 0L);
  }

  boolean isFull() {
    return limit.isReached(moves.size(), bytes);
  }

  /** Returns the target replicas of each partition that this batch reassigns. */
  Map<Partition, List<Integer>> moves() {
    return moves;
  }

  /** Returns the brokers that receive a new replica of a partition. */
  List<Integer> receivingBrokersOf(Partition partition) {
    return replicasOf(partition).stream()
        .filter(broker -> !partition.replicas().contains(broker))
        .collect(Collectors.toList());
  }

  /**
   * Returns the partitions that cannot move, keyed by obstacle. The result is complete only if this
   * batch has no moves.
   */
  Map<Obstacle, List<TopicPartition>> obstacles() {
    return obstacles;
  }

  boolean hasObstacleWithEffect(Obstacle.Effect effect) {
    return obstacles.keySet().stream().anyMatch(obstacle -> obstacle.effect() == effect);
  }

  BrokerLoad replicaLoad() {
    return replicas;
  }

  BrokerLoad leaderLoad() {
    return leaders;
  }
}
