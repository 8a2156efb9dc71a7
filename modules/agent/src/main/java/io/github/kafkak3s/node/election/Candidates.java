package io.github.kafkak3s.node.election;

import io.github.kafkak3s.node.common.PartitionState;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** The running replicas of an offline partition, from the most to the least recent log. */
final class Candidates {
  private final PartitionState partition;
  private final List<ReplicaLog> logs;

  /**
   * Ranks logs by their last epoch, and then by their end. A log that ends at or below the start of
   * another log has only deleted records, so its epoch does not count, and an emptied log with the
   * same end is better. Equal logs keep the order of the assignment.
   *
   * @param logs at least one log
   */
  Candidates(PartitionState partition, List<ReplicaLog> logs) {
    long deletedBelow = logs.stream().mapToLong(ReplicaLog::startOffset).max().orElseThrow();
    Comparator<ReplicaLog> bestFirst = Comparator.<ReplicaLog>comparingInt(
            log -> log.endOffset() <= deletedBelow ? Integer.MIN_VALUE : log.lastEpoch())
        .thenComparingLong(ReplicaLog::endOffset)
        .thenComparing(log -> log.lastEpoch() == ReplicaLog.NO_EPOCH)
        .reversed()
        .thenComparingInt(log -> partition.replicas().indexOf(log.broker()));
    this.partition = partition;
    this.logs = logs.stream().sorted(bestFirst).collect(Collectors.toList());
  }

  PartitionState partition() {
    return partition;
  }

  ReplicaLog best() {
    return logs.get(0);
  }

  List<ReplicaLog> others() {
    return logs.subList(1, logs.size());
  }

  /** Returns the brokers of the logs, from best to worst. */
  List<Integer> brokers() {
    return logs.stream().map(ReplicaLog::broker).collect(Collectors.toList());
  }

  /** Returns whether it makes no difference which running replica Kafka elects. */
  boolean areAllEqual() {
    return brokers().containsAll(partition.onlineReplicas())
        && others().stream().allMatch(best()::endsLike);
  }

  /** Returns the given brokers in a new order: the candidates from best to worst, then the rest. */
  List<Integer> rank(List<Integer> assignment) {
    List<Integer> ranking = brokers();
    ranking.retainAll(assignment);
    assignment.stream().filter(id -> !brokers().contains(id)).forEachOrdered(ranking::add);
    return ranking;
  }

  @Override
  public String toString() {
    return logs.stream().map(ReplicaLog::toString).collect(Collectors.joining(", "));
  }
}
