package io.github.kafkak3s.program.placement;

import io.github.kafkak3s.program.admin.Log;
import io.github.kafkak3s.program.admin.ReassignmentOptions;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.RetriableException;

/** Starts and cancels partition reassignments. */
final class Reassignments {
  private final Log log;

  /** The partitions whose preferred leader changes with the current batch. */
  private final Set<TopicPartition> awaitingElection = new HashSet<>();

  Reassignments(Log log) {
    this.log = log;
  }

  /**
   * Starts the moves of a plan.
   *
   * @return the moves that Kafka rejected, each with Kafka's error message
   * @throws ExecutionException if a request fails with an error that is worth retrying
   */
  Map<TopicPartition, String> start(Admin admin, ReassignmentPlan plan, DiskUsage disks)
      throws ExecutionException, InterruptedException {
    Map<TopicPartition, Optional<NewPartitionReassignment>> request = new HashMap<>();
    plan.moves()
        .forEach((partition, target) ->
            request.put(partition.id(), Optional.of(new NewPartitionReassignment(target))));
    boolean changesFactor = plan.moves().entrySet().stream()
        .anyMatch(move -> move.getKey().replicas().size() != move.getValue().size());
    Map<TopicPartition, KafkaFuture<Void>> results = admin
        .alterPartitionReassignments(request, ReassignmentOptions.create(changesFactor))
        .values();
    Map<TopicPartition, String> rejected = new LinkedHashMap<>();
    for (Map.Entry<Partition, List<Integer>> move : plan.moves().entrySet()) {
      Partition partition = move.getKey();
      List<Integer> target = move.getValue();
      try {
        results.get(partition.id()).get();
      } catch (ExecutionException e) {
        if (e.getCause() instanceof RetriableException || !(e.getCause() instanceof ApiException)) {
          throw e;
        }
        rejected.put(partition.id(), Log.messageWithCauses(e.getCause()));
        continue;
      }
      if (!target.get(0).equals(partition.replicas().get(0))) {
        awaitingElection.add(partition.id());
      }
      long bytes =
          disks.partitionBytes(partition) * plan.receivingBrokersOf(partition).size();
      log.printLine("move " + partition.id() + " from " + partition.replicas() + " to " + target
          + ": " + bytes + " bytes");
    }
    return rejected;
  }

  /**
   * Cancels reassignments that a later commit has made pointless: moves to a broker that must not
   * receive replicas, and moves away from a broker whose drain was reverted.
   */
  void cancelObsolete(
      Admin admin,
      ClusterLayout layout,
      Predicate<Integer> mustNotReceive,
      Set<Integer> underfilled)
      throws ExecutionException, InterruptedException {
    for (Partition partition : layout.partitions()) {
      PartitionReassignment running = layout.reassignments().get(partition.id());
      // Do not cancel a reassignment if none of the original replicas is in sync, because that
      // would require an unclean leader election.
      if (running == null || partition.replicas().stream().noneMatch(partition::isInSync)) {
        continue;
      }
      List<Integer> adding = running.addingReplicas();
      boolean isReverted = adding.size() == running.removingReplicas().size()
          && underfilled.containsAll(running.removingReplicas())
          && Collections.disjoint(adding, underfilled);
      // Such a copy may be a repair. The replica moves on afterwards, if its broker is draining.
      boolean onlyAddsReplicas =
          running.removingReplicas().isEmpty() && layout.runningBrokerIds().containsAll(adding);
      if (isReverted || (!onlyAddsReplicas && adding.stream().anyMatch(mustNotReceive))) {
        admin
            .alterPartitionReassignments(Map.of(partition.id(), Optional.empty()))
            .all()
            .get();
        log.printLine("cancel the copy of " + partition.id() + " to " + adding);
      }
    }
  }

  /**
   * Triggers the election of the new preferred leaders. If that fails, Kafka's automatic leader
   * rebalancing elects them within five minutes.
   */
  void electLeaders(Admin admin) throws ExecutionException, InterruptedException {
    if (!awaitingElection.isEmpty()) {
      admin
          .electLeaders(ElectionType.PREFERRED, Set.copyOf(awaitingElection))
          .partitions()
          .get();
      awaitingElection.clear();
    }
  }
}
