package io.github.kafkak3s.node.election;

import io.github.kafkak3s.node.common.PartitionState;
import io.github.kafkak3s.program.admin.Log;
import io.github.kafkak3s.program.memory.Fact;
import io.github.kafkak3s.program.memory.Memory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;

/**
 * The order of each partition's replicas before an election changed it, and thus its preferred
 * leader. The orders are kept in Kafka, so that any broker can restore them after a failure, and no
 * broker takes another broker's ranking for the original.
 */
final class OriginalOrders {
  private static final Pattern BROKER_ID = Pattern.compile("[0-9]{1,9}");

  private final Admin admin;
  private final RunningBrokers brokers;
  private final Log log;

  OriginalOrders(Admin admin, RunningBrokers brokers, Log log) {
    this.admin = admin;
    this.brokers = brokers;
    this.log = log;
  }

  /** Saves the orders, unless an unfinished election has saved an order of the same replicas. */
  void save(Map<TopicPartition, List<Integer>> orders)
      throws ExecutionException, InterruptedException {
    Memory memory = Memory.read(admin);
    orders.forEach((partition, order) -> {
      if (!haveSameBrokers(order, savedOrder(memory, partition))) {
        String text = order.stream().map(String::valueOf).collect(Collectors.joining("."));
        memory.put(Fact.REPLICA_ORDER, partition.toString(), text);
      }
    });
    memory.save();
  }

  /**
   * Restores the order of each partition that has a leader and still has the same replicas. An
   * offline partition keeps its ranking, because another broker may be about to elect with it.
   *
   * @return the names of the partitions whose order remains to be restored
   */
  Set<String> restore() throws IOException, ExecutionException, InterruptedException {
    Memory memory = Memory.read(admin);
    Set<String> saved = memory.subjects(Fact.REPLICA_ORDER);
    if (saved.isEmpty()) {
      return saved;
    }
    Assignments assignments = new Assignments(admin);
    Set<String> remaining = new HashSet<>();
    Map<TopicPartition, List<Integer>> orders = new HashMap<>();
    for (PartitionState partition : brokers.fetchPartitions().values()) {
      List<Integer> order = savedOrder(memory, partition.id());
      List<Integer> target = assignments.targetOf(partition);
      if (!haveSameBrokers(order, target)) {
        continue;
      }
      if (partition.isOffline()) {
        remaining.add(partition.id().toString());
      } else if (!order.equals(target)) {
        orders.put(partition.id(), order);
      }
    }
    assignments.reorder(orders).forEach((partition, error) -> {
      log.printOnce("Cannot restore the preferred leader of " + partition + ": " + error);
      if (error instanceof RetriableException) {
        remaining.add(partition.toString());
      }
    });
    memory.retain(Fact.REPLICA_ORDER, remaining);
    memory.save();
    return remaining;
  }

  private static List<Integer> savedOrder(Memory memory, TopicPartition partition) {
    List<Integer> order = new ArrayList<>();
    BROKER_ID
        .matcher(memory.get(Fact.REPLICA_ORDER, partition.toString()).orElse(""))
        .results()
        .forEach(id -> order.add(Integer.valueOf(id.group())));
    return order;
  }

  private static boolean haveSameBrokers(Collection<Integer> one, Collection<Integer> other) {
    return Set.copyOf(one).equals(Set.copyOf(other));
  }
}
