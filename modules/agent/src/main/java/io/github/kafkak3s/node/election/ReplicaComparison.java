package io.github.kafkak3s.node.election;

import io.github.kafkak3s.node.election.PeerLogs.Phase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Compares a {@link StartingReplica} with the other replicas of its partition. */
final class ReplicaComparison {
  private final StartingReplica replica;
  private final ReplicaLog own;
  private final Map<Integer, PeerLogs> peers;

  ReplicaComparison(StartingReplica replica, Map<Integer, PeerLogs> peers) {
    this.replica = replica;
    this.own = replica.log();
    this.peers = peers;
  }

  private PeerLogs peer(int broker) {
    return peers.getOrDefault(broker, PeerLogs.ABSENT);
  }

  private List<Integer> otherBrokers(Predicate<Integer> condition) {
    return replica.leadership.replicas().stream()
        .filter(broker -> broker != own.broker())
        .filter(condition)
        .collect(Collectors.toList());
  }

  private Optional<ReplicaLog> loadedLog(int broker) {
    return peer(broker).loadedLog(replica.leadership.id());
  }

  Optional<Integer> runningLeader() {
    return replica
        .leadership
        .leader()
        .filter(leader -> leader != own.broker() && peer(leader).isRunning());
  }

  /** Returns whether Kafka takes the replica to be complete, and has no running leader instead. */
  boolean mayLead() {
    return replica.isTrustedByKafka() && runningLeader().isEmpty();
  }

  /** Returns whether a broker is known to have committed records beyond the end of the replica. */
  boolean isBehindHighWatermarkOf(int broker) {
    return peer(broker)
        .knownPartOf(replica.leadership.id())
        .filter(other -> other.highWatermark() > own.endOffset() && !other.predates(own))
        .isPresent();
  }

  /**
   * Returns whether another replica proves that this replica has lost committed records. A replica
   * from before an unclean election proves nothing, because that election has given up its records.
   */
  boolean lacksCommittedRecords() {
    return otherBrokers(this::isCurrent).stream().anyMatch(this::isBehindHighWatermarkOf);
  }

  private boolean isCurrent(int broker) {
    return !replica.outdatedBrokers.contains(broker);
  }

  /** Returns the brokers whose whole log is not known. */
  List<Integer> unknownBrokers() {
    return otherBrokers(broker -> loadedLog(broker).isEmpty());
  }

  /** Returns whether a log that could show a loss is not known yet. */
  boolean awaitsCurrentLog() {
    return unknownBrokers().stream().anyMatch(this::isCurrent);
  }

  /** Returns the brokers that have any record beyond the replica, or of a later leader epoch. */
  List<Integer> brokersWithMore() {
    return otherBrokers(broker -> loadedLog(broker)
        .filter(other -> other.endOffset() > own.endOffset() || other.isAheadOf(own))
        .isPresent());
  }

  /** Returns the brokers whose log continues the replica's own. */
  List<Integer> brokersAhead() {
    return otherBrokers(broker -> isCurrent(broker)
        && loadedLog(broker).filter(other -> other.isAheadOf(own)).isPresent());
  }

  /** Leaves out the brokers that are waiting too, so that no two brokers wait for each other. */
  List<Integer> successorsAmong(List<Integer> brokers) {
    return brokers.stream()
        .filter(broker -> peer(broker).phase() != Phase.HANDING_OVER)
        .collect(Collectors.toList());
  }

  boolean areRunning(List<Integer> brokers) {
    return brokers.stream().allMatch(broker -> peer(broker).isRunning());
  }

  /** Returns the logs that another leader must supersede. */
  List<ReplicaLog> knownLogs() {
    List<ReplicaLog> logs = new ArrayList<>();
    otherBrokers(broker -> true).forEach(broker -> loadedLog(broker).ifPresent(logs::add));
    logs.add(own);
    return logs;
  }

  /**
   * Returns the {@link #knownLogs}, and an empty log for each unknown one. That is safe if Kafka
   * would otherwise elect the broker at once: a leader that supersedes the broker's log discards
   * nothing that the broker would have kept.
   */
  List<ReplicaLog> logsIgnoringUnknown() {
    List<ReplicaLog> logs = knownLogs();
    unknownBrokers().forEach(broker -> logs.add(ReplicaLog.empty(broker)));
    return logs;
  }
}
