package io.github.kafkak3s.node.recovery;

import io.github.kafkak3s.node.common.HostAndPort;
import io.github.kafkak3s.node.election.LeadershipRule;
import io.github.kafkak3s.node.election.ReplicaLog;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The other brokers in one round of the {@link ShortLogGuard}. Each is queried at most once. */
final class OtherBrokers {

  private static final int CONNECT_MILLIS = 2_000;

  private final LocalBroker local;
  private final Map<Integer, LogEnds> pages = new HashMap<>();
  private final Map<Integer, Boolean> running = new HashMap<>();

  OtherBrokers(LocalBroker local) {
    this.local = local;
  }

  /** Compares a replica with its running leader, or else with all other replicas. */
  LeadershipRule compare(LocalReplica replica) {
    List<Integer> brokers = runningLeaderOf(replica).map(List::of).orElseGet(replica::brokers);
    List<ReplicaLog> logs = new ArrayList<>();
    for (int broker : brokers) {
      if (broker != replica.log().broker()) {
        pageOf(broker).logOf(replica).ifPresent(logs::add);
      }
    }
    return new LeadershipRule(replica.log(), logs, brokers);
  }

  Optional<Integer> runningLeaderOf(LocalReplica replica) {
    return replica.otherLeader().filter(this::isRunning);
  }

  boolean isInPhase(int broker, LogEnds.Phase phase) {
    return pageOf(broker).phase() == phase;
  }

  private LogEnds pageOf(int broker) {
    return pages.computeIfAbsent(
        broker,
        id ->
            local.addressOf(id).map(address -> LogEnds.fetch(id, address)).orElse(LogEnds.ABSENT));
  }

  /** Also tries the port, because a broker stays unfenced for some seconds after it has failed. */
  boolean isRunning(int broker) {
    return running.computeIfAbsent(
        broker,
        id -> local.unfencedBrokers().contains(id)
            && local.addressOf(id).filter(OtherBrokers::isOpen).isPresent());
  }

  Optional<String> anyRunningAddress() {
    return local.unfencedBrokers().stream()
        .filter(this::isRunning)
        .findFirst()
        .flatMap(local::addressOf);
  }

  private static boolean isOpen(String address) {
    return HostAndPort.isOpen(HostAndPort.host(address), HostAndPort.port(address), CONNECT_MILLIS);
  }
}
