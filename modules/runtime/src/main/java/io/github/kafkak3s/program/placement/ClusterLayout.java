package io.github.kafkak3s.program.placement;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** A snapshot of the running brokers, the partitions, and the reassignments in progress. */
public final class ClusterLayout {
  /** The rack of each running broker; null if the broker has no {@code broker.rack}. */
  private final Map<Integer, String> racks;

  private final List<Partition> partitions;
  private final Map<TopicPartition, PartitionReassignment> reassignments;

  ClusterLayout(
      Map<Integer, String> racks,
      List<Partition> partitions,
      Map<TopicPartition, PartitionReassignment> reassignments) {
    this.racks = new TreeMap<>(racks);
    this.partitions = partitions;
    this.reassignments = reassignments;
  }

  public static ClusterLayout read(Admin admin) throws ExecutionException, InterruptedException {
    Map<Integer, String> racks = new HashMap<>();
    admin.describeCluster().nodes().get().forEach(broker -> racks.put(broker.id(), broker.rack()));
    // Read the reassignments before the topics. In the opposite order, a reassignment that
    // completes between the two requests would look like extra replicas.
    Map<TopicPartition, PartitionReassignment> running =
        admin.listPartitionReassignments().reassignments().get();
    List<Partition> partitions = new ArrayList<>();
    for (TopicDescription topic : describeAllTopics(admin)) {
      for (TopicPartitionInfo info : topic.partitions()) {
        TopicPartition id = new TopicPartition(topic.name(), info.partition());
        List<Integer> replicas = ids(info.replicas());
        if (running.containsKey(id)) {
          replicas = new ArrayList<>(running.get(id).replicas());
          replicas.removeAll(running.get(id).addingReplicas());
        }
        boolean hasLeader =
            info.leader() != null && racks.containsKey(info.leader().id());
        partitions.add(new Partition(id, replicas, ids(info.isr()), hasLeader));
      }
    }
    return new ClusterLayout(racks, partitions, running);
  }

  static List<TopicDescription> describeAllTopics(Admin admin)
      throws ExecutionException, InterruptedException {
    return describeTopics(
        admin,
        admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get());
  }

  /** Describes those of the given topics that exist, sorted by name. */
  static List<TopicDescription> describeTopics(Admin admin, Set<String> names)
      throws ExecutionException, InterruptedException {
    List<TopicDescription> topics = new ArrayList<>();
    for (KafkaFuture<TopicDescription> topic :
        new TreeMap<>(admin.describeTopics(names).topicNameValues()).values()) {
      try {
        topics.add(topic.get());
      } catch (ExecutionException e) {
        // Skip a topic that was deleted after it was listed, or that this broker has not learned
        // about yet.
        if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
          throw e;
        }
      }
    }
    return topics;
  }

  private static List<Integer> ids(List<Node> nodes) {
    return nodes.stream().map(Node::id).collect(Collectors.toList());
  }

  /** Returns the ids of the running brokers in ascending order. */
  public Set<Integer> runningBrokerIds() {
    return racks.keySet();
  }

  /** Returns all partitions, sorted by topic. */
  public List<Partition> partitions() {
    return partitions;
  }

  public Map<TopicPartition, PartitionReassignment> reassignments() {
    return reassignments;
  }

  /**
   * Returns whether a partition's reassignment has copied all new replicas, but stays open because
   * a replica that it keeps is out of sync. Before Kafka 4.3, the controller completes a
   * reassignment only when all target replicas are in sync (KAFKA-19975).
   */
  boolean awaitsRemainingReplica(Partition partition) {
    PartitionReassignment running = reassignments.get(partition.id());
    return running != null
        && partition.hasLeader()
        && running.addingReplicas().stream().allMatch(partition::isInSync)
        && !targetOf(running).stream().allMatch(partition::isInSync);
  }

  private static List<Integer> targetOf(PartitionReassignment running) {
    List<Integer> target = new ArrayList<>(running.replicas());
    target.removeAll(running.removingReplicas());
    return target;
  }

  /**
   * Returns the layout from which to plan the next batch. A partition that
   * {@linkplain #awaitsRemainingReplica awaits a remaining replica} has its target replicas.
   *
   * @param excluded the partitions that must not be moved
   */
  ClusterLayout forPlanning(Set<TopicPartition> excluded) {
    List<Partition> planned = new ArrayList<>();
    for (Partition partition : partitions) {
      if (excluded.contains(partition.id())) {
        continue;
      }
      planned.add(
          awaitsRemainingReplica(partition)
              ? new Partition(
                  partition.id(),
                  targetOf(reassignments.get(partition.id())),
                  partition.inSyncReplicas(),
                  true)
              : partition);
    }
    return new ClusterLayout(racks, planned, reassignments);
  }

  /**
   * Returns the spread over the racks that the goals declare, or else over the brokers' own racks.
   * During a rolling update, only some brokers report their new racks.
   */
  RackSpread rackSpread(PlacementGoals goals) {
    return new RackSpread(goals.racks().isEmpty() ? racks : goals.racks());
  }

  /** Returns whether the goals spread replicas over racks, and a partition is spread unevenly. */
  public boolean hasUnevenPartition(PlacementGoals goals) {
    RackSpread spread = new RackSpread(goals.racks());
    List<Integer> candidates = new ArrayList<>(runningBrokerIds());
    candidates.retainAll(goals.racks().keySet());
    return partitions.stream().anyMatch(each -> spread.canImprove(each.replicas(), candidates));
  }

  /** Returns the replica count of each broker that has replicas, including stopped brokers. */
  public Map<Integer, Integer> replicaCounts() {
    Map<Integer, Integer> counts = new TreeMap<>();
    for (Partition partition : partitions) {
      partition.replicas().forEach(broker -> counts.merge(broker, 1, Integer::sum));
    }
    return counts;
  }

  /** Returns the topics that need more replicas, each with the size of its smallest replica set. */
  public Map<String, Integer> topicsNeedingMoreReplicas(PlacementGoals goals) {
    Map<String, Integer> growing = new TreeMap<>();
    for (Partition partition : partitions) {
      if (partition.replicas().size() < goals.replicationFactor(partition)) {
        growing.merge(partition.id().topic(), partition.replicas().size(), Math::min);
      }
    }
    return growing;
  }

  /** Returns the replicas of every partition, for comparing two snapshots. */
  Map<TopicPartition, List<Integer>> assignment() {
    return partitions.stream().collect(Collectors.toMap(Partition::id, Partition::replicas));
  }
}
