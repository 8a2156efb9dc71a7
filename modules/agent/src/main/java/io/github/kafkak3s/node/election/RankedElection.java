package io.github.kafkak3s.node.election;

import io.github.kafkak3s.node.common.PartitionState;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ElectionNotNeededException;

/**
 * Makes Kafka elect the best candidates of some partitions. An unclean election takes the first
 * running replica of the assignment, so this class reorders the assignment if that is necessary. A
 * partition that fails at any step drops out, and the others continue.
 */
final class RankedElection {
  private final Admin admin;
  private final RunningBrokers brokers;
  private final OriginalOrders originalOrders;
  private final Outcomes outcomes;
  private final Map<TopicPartition, Candidates> pending = new LinkedHashMap<>();

  RankedElection(
      Admin admin, RunningBrokers brokers, OriginalOrders originalOrders, Outcomes outcomes) {
    this.admin = admin;
    this.brokers = brokers;
    this.originalOrders = originalOrders;
    this.outcomes = outcomes;
  }

  void run(List<Candidates> partitions)
      throws IOException, ExecutionException, InterruptedException {
    if (partitions.isEmpty()) {
      return;
    }
    partitions.forEach(each -> pending.put(each.partition().id(), each));
    Assignments assignments = new Assignments(admin);
    Map<TopicPartition, PartitionState> current = brokers.fetchPartitions();
    pending.values().removeIf(each -> hasChanged(each.partition(), current));
    putBestCandidatesFirst(assignments);
    dropWinnersThatKafkaMaySkip();
    elect();
  }

  /** A partition that has changed is compared again in the next round, if it is still offline. */
  private static boolean hasChanged(
      PartitionState before, Map<TopicPartition, PartitionState> current) {
    PartitionState now = current.get(before.id());
    return now == null
        || !now.uniqueId().equals(before.uniqueId())
        || now.leaderEpoch() != before.leaderEpoch()
        || !now.replicas().equals(before.replicas())
        || !now.onlineReplicas().equals(before.onlineReplicas());
  }

  private void putBestCandidatesFirst(Assignments assignments)
      throws ExecutionException, InterruptedException {
    Map<TopicPartition, List<Integer>> originals = new HashMap<>();
    Map<TopicPartition, List<Integer>> rankings = new HashMap<>();
    pending.forEach((id, candidates) -> {
      PartitionState partition = candidates.partition();
      int best = candidates.best().broker();
      // A replica that is down can start at any moment, so it must not stay ahead either.
      if (partition.replicas().get(0) != best) {
        List<Integer> target = assignments.targetOf(partition);
        originals.put(id, target);
        // Kafka puts the replicas that a move removes last, unless the request names them.
        rankings.put(id, candidates.rank(target.contains(best) ? target : partition.replicas()));
      }
    });
    if (!rankings.isEmpty()) {
      originalOrders.save(originals);
      assignments.reorder(rankings).forEach(this::rejectUnlessFirstRunning);
    }
  }

  private void rejectUnlessFirstRunning(TopicPartition id, Throwable error) {
    Candidates candidates = pending.get(id);
    if (candidates.partition().onlineReplicas().get(0) != candidates.best().broker()) {
      reject(id, error);
    }
  }

  /** Kafka skips a broker that is shutting down, and elects the next replica. */
  private void dropWinnersThatKafkaMaySkip() throws InterruptedException {
    Map<Integer, Optional<Throwable>> refusals = new HashMap<>();
    for (Candidates candidates : List.copyOf(pending.values())) {
      if (candidates.areAllEqual()) {
        continue;
      }
      int best = candidates.best().broker();
      if (!refusals.containsKey(best)) {
        refusals.put(best, Assignments.findRefusalOf(admin, List.of(best)));
      }
      refusals.get(best).ifPresent(error -> reject(candidates.partition().id(), error));
    }
  }

  private void elect() throws ExecutionException, InterruptedException {
    if (pending.isEmpty()) {
      return;
    }
    Map<TopicPartition, Optional<Throwable>> errors =
        admin.electLeaders(ElectionType.UNCLEAN, pending.keySet()).partitions().get();
    errors.forEach((partition, error) -> {
      if (error.isEmpty()) {
        outcomes.elected(pending.get(partition));
      } else if (!(error.get() instanceof ElectionNotNeededException)) {
        reject(partition, error.get());
      }
    });
  }

  private void reject(TopicPartition partition, Throwable error) {
    pending.remove(partition);
    outcomes.blocked(partition, Obstacle.REJECTED, String.valueOf(error.getMessage()));
  }
}
