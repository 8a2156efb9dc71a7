package io.github.kafkak3s.backup;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/** Spreads the replicas of a restored topic over all brokers and racks. */
final class ReplicaAssignment {
  private final Admin admin;
  private final TopicToRestore topic;
  private final Map<TopicPartition, List<Integer>> replicas = new HashMap<>();

  ReplicaAssignment(Admin admin, TopicToRestore topic, Collection<Node> brokers) {
    this.admin = admin;
    this.topic = topic;
    List<Integer> ring = interleaveByRack(brokers);
    // Choose the first broker from a hash of the topic name, so that small topics do not all get
    // the same leader.
    int first = Math.floorMod(topic.name().hashCode(), ring.size());
    for (TopicPartition partition : topic.partitions()) {
      List<Integer> ids = new ArrayList<>();
      for (int replica = 0; replica < topic.replicationFactor(); replica++) {
        ids.add(ring.get((first + partition.partition() + replica) % ring.size()));
      }
      replicas.put(partition, ids);
    }
  }

  /**
   * Returns the broker ids interleaved by rack: the first broker of each rack, then the second
   * broker of each rack, and so on.
   */
  static List<Integer> interleaveByRack(Collection<Node> brokers) {
    List<Node> sorted = new ArrayList<>(brokers);
    sorted.sort(
        Comparator.comparing((Node node) -> String.valueOf(node.rack())).thenComparing(Node::id));
    Map<String, Integer> rackSizes = new HashMap<>();
    Map<Integer, Integer> positionInRack = new HashMap<>();
    List<Integer> ids = new ArrayList<>();
    for (Node node : sorted) {
      positionInRack.put(node.id(), rackSizes.merge(node.rack(), 1, Integer::sum));
      ids.add(node.id());
    }
    ids.sort(Comparator.comparing(positionInRack::get));
    return ids;
  }

  /** Fails if the new replicas would fill the disks of a broker. */
  void requireDiskSpace() throws BackupException, ExecutionException, InterruptedException {
    Map<Integer, Long> needed = new HashMap<>();
    replicas.forEach((partition, ids) ->
        ids.forEach(id -> needed.merge(id, topic.sizeInBytes(partition), Long::sum)));
    var directories = admin.describeLogDirs(needed.keySet()).allDescriptions().get();
    for (Map.Entry<Integer, Long> broker : needed.entrySet()) {
      long spare = 0;
      for (LogDirDescription directory : directories.get(broker.getKey()).values()) {
        spare += Disk.spareBytes(
            directory.usableBytes().orElse(0), directory.totalBytes().orElse(0));
      }
      if (spare < broker.getValue()) {
        throw new BackupException("Broker " + broker.getKey() + " has no room for its "
            + (broker.getValue() >> 20) + " MiB of this topic. Free space or enlarge its disk.");
      }
    }
  }

  /** Starts the partition reassignment. This method is idempotent. */
  void start() throws ExecutionException, InterruptedException {
    Map<TopicPartition, Optional<NewPartitionReassignment>> moves = new HashMap<>();
    replicas.forEach(
        (partition, ids) -> moves.put(partition, Optional.of(new NewPartitionReassignment(ids))));
    admin.alterPartitionReassignments(moves).all().get();
  }

  boolean isComplete() throws ExecutionException, InterruptedException {
    return admin
        .listPartitionReassignments(replicas.keySet())
        .reassignments()
        .get()
        .isEmpty();
  }
}
