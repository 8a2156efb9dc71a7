package io.github.kafkak3s.program.placement;

import io.github.kafkak3s.program.state.DesiredState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;

/**
 * A simulated cluster that provides the planner's input and applies its plans the way Kafka
 * completes reassignments.
 */
final class SimulatedCluster {
  /**
   * A limit that is higher than any test needs. Reaching it means that the planner does not
   * terminate.
   */
  private static final int MAX_BATCHES = 2_000;

  private final Map<Integer, String> racks = new HashMap<>();
  private final Map<Integer, Long> room = new HashMap<>();
  private final Map<TopicPartition, Long> sizes = new HashMap<>();
  private final Map<TopicPartition, Partition> partitions = new LinkedHashMap<>();
  private final Set<Integer> cordoned = new HashSet<>();
  private long copiedBytes;

  /** Checks a batch before it is applied. */
  interface BatchCheck {
    void verify(ReassignmentPlan plan);
  }

  /**
   * Creates a cluster with one running broker for each given rack, which may be null. The brokers
   * have large disks and are numbered from 0.
   */
  static SimulatedCluster withRacks(String... racks) {
    SimulatedCluster cluster = new SimulatedCluster();
    for (int id = 0; id < racks.length; id++) {
      cluster.racks.put(id, racks[id]);
      cluster.room.put(id, Long.MAX_VALUE);
    }
    return cluster;
  }

  static SimulatedCluster withBrokers(int count) {
    return withRacks(new String[count]);
  }

  void setUsableBytes(int broker, long bytes) {
    room.put(broker, bytes);
  }

  void cordon(int broker) {
    cordoned.add(broker);
  }

  void addPartition(Partition partition, long bytes) {
    partitions.put(partition.id(), partition);
    sizes.put(partition.id(), bytes);
  }

  /** Adds a healthy partition of 100 bytes, as partition 0 of a topic. */
  void addPartition(String topic, Integer... replicas) {
    List<Integer> ids = Arrays.asList(replicas);
    addPartition(new Partition(new TopicPartition(topic, 0), ids, ids, true), 100);
  }

  /** Adds a healthy topic whose replicas are placed round-robin on the first brokers. */
  void addTopic(String topic, int count, int factor, int brokers, long partitionBytes) {
    int start = partitions.size();
    for (int number = 0; number < count; number++) {
      List<Integer> ids = new ArrayList<>();
      for (int replica = 0; replica < factor; replica++) {
        ids.add((start + number + replica) % brokers);
      }
      addPartition(
          new Partition(new TopicPartition(topic, number), ids, ids, true), partitionBytes);
    }
  }

  /** Stops a broker. Like Kafka, this keeps the last in-sync replica of a partition in the ISR. */
  void stop(int broker) {
    racks.remove(broker);
    partitions.replaceAll((id, partition) -> {
      List<Integer> inSync = inSyncReplicas(partition);
      boolean hasLeader = inSync.stream().anyMatch(racks::containsKey);
      if (hasLeader) {
        inSync.remove(Integer.valueOf(broker));
      }
      return new Partition(id, partition.replicas(), inSync, hasLeader);
    });
  }

  static List<Integer> inSyncReplicas(Partition partition) {
    List<Integer> ids = new ArrayList<>(partition.replicas());
    ids.removeIf(id -> !partition.isInSync(id));
    return ids;
  }

  /**
   * Returns a partition's state after a reassignment. New replicas are in sync, and existing
   * replicas keep their state.
   */
  static Partition afterReassignment(Partition partition, List<Integer> target) {
    List<Integer> inSync = new ArrayList<>(target);
    inSync.removeIf(id -> partition.replicas().contains(id) && !partition.isInSync(id));
    return new Partition(partition.id(), target, inSync, true);
  }

  ReassignmentPlan applyPlansUntilDone(Set<Integer> underfilled, String... state) {
    return applyPlansUntilDone(underfilled, List.of(state), plan -> {});
  }

  /**
   * Plans and applies batches until the planner returns a batch without moves, and returns that
   * last plan.
   */
  ReassignmentPlan applyPlansUntilDone(
      Set<Integer> underfilled, List<String> state, BatchCheck check) {
    PlacementGoals goals = new PlacementGoals(new DesiredState(state));
    for (int batch = 0; batch < MAX_BATCHES; batch++) {
      ReassignmentPlan plan =
          Planner.planNextBatch(layout(), disks(), goals, underfilled, ReplicaMover.BATCH_LIMIT);
      if (plan.moves().isEmpty()) {
        return plan;
      }
      check.verify(plan);
      plan.moves().forEach((partition, target) -> {
        long bytes = sizes.get(partition.id());
        for (int receiver : plan.receivingBrokersOf(partition)) {
          copiedBytes += bytes;
          room.merge(receiver, -bytes, Long::sum);
        }
        partitions.put(partition.id(), afterReassignment(partition, target));
      });
    }
    throw new AssertionError("still moving after " + MAX_BATCHES + " batches");
  }

  ClusterLayout layout() {
    return new ClusterLayout(racks, new ArrayList<>(partitions.values()), Map.of());
  }

  DiskUsage disks() {
    return new DiskUsage(sizes, room, cordoned);
  }

  long copiedBytes() {
    return copiedBytes;
  }

  /** Returns the replicas of partition 0 of a topic. */
  List<Integer> replicas(String topic) {
    return partitions.get(new TopicPartition(topic, 0)).replicas();
  }

  Map<Integer, Integer> preferredLeaderCounts() {
    Map<Integer, Integer> counts = new TreeMap<>();
    partitions.values().forEach(each -> counts.merge(each.replicas().get(0), 1, Integer::sum));
    return counts;
  }
}
