package io.github.kafkak3s.node.election;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Decides whether a starting broker may let Kafka elect its replica of a partition.
 *
 * <p>A longer log elsewhere does not prove a loss, because its last records may never have been
 * acknowledged. The broker then only tries to hand the partition over. It must wait if it has lost
 * committed records, until it has seen that no other replica has more.
 */
public final class LeadershipRule {

  private final ReplicaLog own;
  private final List<ReplicaLog> others;
  private final List<Integer> replicas;

  /**
   * Creates the rule for a replica that Kafka takes to have every committed record.
   *
   * @param others the logs of the other replicas, as far as they are known
   */
  public LeadershipRule(ReplicaLog own, List<ReplicaLog> others, List<Integer> replicas) {
    this.own = own;
    this.others = others;
    this.replicas = replicas;
  }

  /** Returns whether another replica has committed records beyond the end of the broker's log. */
  public boolean lacksCommittedRecords() {
    return others.stream().anyMatch(other -> other.highWatermark() > own.endOffset());
  }

  /** Returns whether a replica that has lost records may lead nevertheless. */
  public boolean allowsLeaderWithLoss() {
    return unknownBrokers().isEmpty() && brokersWithMore().isEmpty();
  }

  /** Returns the brokers whose log is longer, or ends in a later leader epoch. */
  public List<Integer> brokersWithMore() {
    return others.stream()
        .filter(this::hasMore)
        .map(ReplicaLog::broker)
        .collect(Collectors.toList());
  }

  private boolean hasMore(ReplicaLog other) {
    return other.endOffset() > own.endOffset()
        || (own.lastEpoch() != ReplicaLog.NO_EPOCH && other.lastEpoch() > own.lastEpoch());
  }

  public boolean hasComparedAnyLog() {
    return !others.isEmpty();
  }

  /** Returns the brokers whose log could not be compared. */
  public Set<Integer> unknownBrokers() {
    Set<Integer> unknown = new TreeSet<>(replicas);
    knownLogs().forEach(log -> unknown.remove(log.broker()));
    return unknown;
  }

  /** Returns the logs that another leader must supersede. */
  public List<ReplicaLog> knownLogs() {
    List<ReplicaLog> logs = new ArrayList<>(others);
    logs.add(own);
    return logs;
  }

  /**
   * Returns the {@link #knownLogs}, and an empty log for each unknown one. That is safe if Kafka
   * would otherwise elect the broker at once: a leader that supersedes the broker's log discards
   * nothing that the broker would have kept.
   */
  public List<ReplicaLog> logsIgnoringUnknown() {
    List<ReplicaLog> logs = knownLogs();
    unknownBrokers().forEach(id -> logs.add(ReplicaLog.empty(id)));
    return logs;
  }
}
