package io.github.kafkak3s.node.election;

import io.github.kafkak3s.node.common.PartitionState;
import io.github.kafkak3s.program.admin.ReassignmentOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;

/**
 * Changes the order of partitions' replicas. Such a reassignment copies no data, and completes at
 * once, even for an offline partition. An ongoing move continues.
 */
public final class Assignments {
  private final Admin admin;
  private final Map<TopicPartition, PartitionReassignment> moves;

  /** Reads the ongoing moves. Read the partitions afterwards, because a move may end meanwhile. */
  public Assignments(Admin admin) throws ExecutionException, InterruptedException {
    this.admin = admin;
    this.moves = admin.listPartitionReassignments().reassignments().get();
  }

  /** Returns the replicas that a partition has once its move, if any, is complete. */
  public List<Integer> targetOf(PartitionState partition) {
    List<Integer> target = new ArrayList<>(partition.replicas());
    if (moves.containsKey(partition.id())) {
      target.removeAll(moves.get(partition.id()).removingReplicas());
    }
    return target;
  }

  /** Sends the new orders, and returns the errors of the partitions that have failed. */
  Map<TopicPartition, Throwable> reorder(Map<TopicPartition, List<Integer>> orders)
      throws InterruptedException {
    Map<TopicPartition, KafkaFuture<Void>> results = new HashMap<>();
    for (boolean isMoving : List.of(false, true)) {
      Map<TopicPartition, Optional<NewPartitionReassignment>> request = new HashMap<>();
      orders.forEach((partition, order) -> {
        if (moves.containsKey(partition) == isMoving) {
          request.put(partition, Optional.of(new NewPartitionReassignment(order)));
        }
      });
      results.putAll(admin
          .alterPartitionReassignments(request, ReassignmentOptions.create(isMoving))
          .values());
    }
    Map<TopicPartition, Throwable> errors = new HashMap<>();
    for (Map.Entry<TopicPartition, KafkaFuture<Void>> result : results.entrySet()) {
      try {
        result.getValue().get();
      } catch (ExecutionException e) {
        errors.put(result.getKey(), e.getCause());
      }
    }
    return errors;
  }

  /**
   * Validates a topic on some brokers, because no request returns a broker's state directly. Kafka
   * refuses a broker that is fenced or shutting down, but also a broker that is cordoned.
   */
  public static Optional<Throwable> findRefusalOf(Admin admin, List<Integer> brokers)
      throws InterruptedException {
    NewTopic probe = new NewTopic("__kafka_k3s_election", Map.of(0, brokers));
    try {
      admin
          .createTopics(List.of(probe), new CreateTopicsOptions().validateOnly(true))
          .all()
          .get();
      return Optional.empty();
    } catch (ExecutionException e) {
      return Optional.of(e.getCause()).filter(InvalidReplicaAssignmentException.class::isInstance);
    }
  }
}
