package io.github.kafkak3s.node.election;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The replicas of an offline partition, and the rule that selects a leader among them. */
final class Candidates {
  private final List<Integer> replicas;
  private final List<ReplicaLog> logs;

  /**
   * Ranks the logs.
   *
   * @param replicas the ids of all brokers that have a replica, in the order of the assignment
   * @param logs the logs of the replicas that are running
   */
  Candidates(List<Integer> replicas, List<ReplicaLog> logs) {
    this.replicas = replicas;
    this.logs = logs.stream().sorted(ReplicaLog.BEST_FIRST).collect(Collectors.toList());
  }

  boolean isEmpty() {
    return logs.isEmpty();
  }

  int best() {
    return logs.get(0).broker();
  }

  /** Returns all replicas: the running replicas from best to worst, and then the others. */
  List<Integer> ranking() {
    List<Integer> ranking = runningReplicas();
    replicas.stream().filter(id -> !ranking.contains(id)).forEachOrdered(ranking::add);
    return ranking;
  }

  private List<Integer> runningReplicas() {
    return logs.stream().map(ReplicaLog::broker).collect(Collectors.toCollection(ArrayList::new));
  }

  /**
   * Returns whether electing the best replica loses no acknowledged record that is still on any
   * disk, including the disks of brokers that are down.
   *
   * <p>That holds if every disk that may have records was compared. It also holds if at least one
   * running replica must have synced each acknowledged record. A record is acknowledged by
   * {@code minIsr} replicas, so fewer than that number may be unaccounted for.
   *
   * @param empty the brokers that are down and known to have no record of the partition
   * @param reliable the running brokers that sync every append, and have not lost records that they
   *     acknowledged
   */
  boolean isBestSafe(Set<Integer> empty, Set<Integer> reliable, int minIsr)
      throws IOException, InterruptedException {
    List<Integer> running = runningReplicas();
    boolean areAllDisksCompared =
        replicas.stream().allMatch(id -> running.contains(id) || empty.contains(id));
    long unaccounted =
        replicas.size() - running.stream().filter(reliable::contains).count();
    boolean hasCompleteReplica = unaccounted < Math.min(minIsr, replicas.size());
    return !isEmpty() && (areAllDisksCompared || hasCompleteReplica) && bestContainsOthers();
  }

  private boolean bestContainsOthers() throws IOException, InterruptedException {
    for (ReplicaLog other : logs.subList(1, logs.size())) {
      if (!logs.get(0).hasCommittedRecordsOf(other)) {
        return false;
      }
    }
    return true;
  }

  @Override
  public String toString() {
    return logs.stream().map(ReplicaLog::toString).collect(Collectors.joining(", "));
  }
}
