package io.github.kafkak3s.node.election;

import io.github.kafkak3s.program.admin.Log;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ElectionNotNeededException;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;

/**
 * Makes Kafka elect chosen replicas. An unclean election takes the first running replica of the
 * assignment, so this class reorders the assignment first. That copies no data, and completes at
 * once, even for an offline partition.
 */
final class RankedElection {
  private final Admin admin;
  private final Log log;
  private final Map<TopicPartition, Candidates> candidates = new LinkedHashMap<>();
  private final Map<TopicPartition, List<Integer>> assignments = new HashMap<>();

  RankedElection(Admin admin, Log log) {
    this.admin = admin;
    this.log = log;
  }

  void add(PartitionState partition, Candidates ranked) {
    candidates.put(partition.id(), ranked);
    assignments.put(partition.id(), partition.replicas());
  }

  void run() throws ExecutionException, InterruptedException {
    Set<Integer> winners =
        candidates.values().stream().map(Candidates::best).collect(Collectors.toSet());
    for (int broker : winners) {
      if (isShuttingDown(broker)) {
        // Kafka would skip this broker, and elect the next replica.
        candidates.values().removeIf(each -> each.best() == broker);
      }
    }
    if (candidates.isEmpty()) {
      return;
    }
    Map<TopicPartition, List<Integer>> rankings = new HashMap<>();
    candidates.forEach((partition, each) -> rankings.put(partition, each.ranking()));
    reorder(rankings);
    Map<TopicPartition, Optional<Throwable>> errors = admin
        .electLeaders(ElectionType.UNCLEAN, candidates.keySet())
        .partitions()
        .get();
    // Restore the preferred leader only if there is a leader now. Another broker may be about to
    // elect with the same ranking.
    Map<TopicPartition, List<Integer>> originals = new HashMap<>();
    errors.forEach((partition, error) -> {
      if (error.isEmpty()) {
        log.printLine("Elected broker " + candidates.get(partition).best() + " as the leader of "
            + partition + ": " + candidates.get(partition) + ".");
      }
      if (error.isEmpty() || error.get() instanceof ElectionNotNeededException) {
        originals.put(partition, assignments.get(partition));
      } else {
        log.printOnce("Cannot elect a leader of " + partition + ": " + error.get());
      }
    });
    reorder(originals);
  }

  /** Validates a topic on the broker, because no request returns a broker's state directly. */
  private boolean isShuttingDown(int broker) throws InterruptedException {
    NewTopic probe = new NewTopic("__kafka_k3s_election", Map.of(0, List.of(broker)));
    try {
      admin
          .createTopics(List.of(probe), new CreateTopicsOptions().validateOnly(true))
          .all()
          .get();
      return false;
    } catch (ExecutionException e) {
      return e.getCause() instanceof InvalidReplicaAssignmentException;
    }
  }

  private void reorder(Map<TopicPartition, List<Integer>> orders)
      throws ExecutionException, InterruptedException {
    Map<TopicPartition, Optional<NewPartitionReassignment>> request = new HashMap<>();
    orders.forEach((partition, replicas) ->
        request.put(partition, Optional.of(new NewPartitionReassignment(replicas))));
    admin.alterPartitionReassignments(request).all().get();
  }
}
