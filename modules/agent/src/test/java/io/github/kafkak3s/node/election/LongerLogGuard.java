package io.github.kafkak3s.node.election;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A stricter rule, which also holds a broker for as long as another log is longer or still loading.
 * It shows why the {@link StartRule} does not.
 */
final class LongerLogGuard implements StartGuard {
  @Override
  public boolean findsOldDisk(ModelBroker broker) {
    return CURRENT.findsOldDisk(broker);
  }

  @Override
  public StartDecision decide(
      List<StartingReplica> replicas,
      Map<Integer, PeerLogs> peers,
      Duration waited,
      boolean mayElect) {
    // Keep trying to hand over, also after the agent's time limit.
    Duration limited = waited.compareTo(WAIT_FOR_LOGS) < 0 ? waited : WAIT_FOR_LOGS;
    StartDecision decision = CURRENT.decide(replicas, peers, limited, mayElect);
    for (StartingReplica replica : replicas) {
      ReplicaComparison others = new ReplicaComparison(replica, peers);
      if (others.mayLead()) {
        decision.awaitsLongerLog |= !others.brokersAhead().isEmpty();
        decision.awaitsLogs |= others.unknownBrokers().stream().anyMatch(peers::containsKey);
      }
    }
    return decision;
  }
}
