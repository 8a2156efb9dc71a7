package io.github.kafkak3s.node.election;

import io.github.kafkak3s.node.election.PeerLogs.Phase;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The rule of defaults version 13. It shows that the model finds the bugs of that rule. */
final class Defaults13Guard implements StartGuard {
  private static final Duration MAX_HANDOVER = WAIT_FOR_LOGS.plusMinutes(1);

  @Override
  public boolean findsOldDisk(ModelBroker broker) {
    return broker.stamp < broker.lastReportOffset;
  }

  @Override
  public StartDecision decide(
      List<StartingReplica> replicas,
      Map<Integer, PeerLogs> peers,
      Duration waited,
      boolean mayElect) {
    StartDecision decision = new StartDecision();
    boolean hasOldDisk = replicas.stream().anyMatch(each -> provesOldDisk(each, peers));
    for (StartingReplica replica : replicas) {
      ReplicaComparison others = new ReplicaComparison(replica, peers);
      List<Integer> withMore = others.brokersWithMore();
      List<Integer> successors = others.successorsAmong(withMore);
      if (hasOldDisk || showsLoss(replica)) {
        decision.lost.add(replica);
        if (others.mayLead() && !(withMore.isEmpty() && others.unknownBrokers().isEmpty())) {
          decision.heldWithLoss.add(replica.id());
          if (others.areRunning(successors)) {
            decision.elections.put(replica.id(), others.knownLogs());
          }
        }
      } else if (others.mayLead() && awaitsUnknownLogs(others, peers, waited)) {
        decision.awaitsLogs = true;
      } else if (others.mayLead()
          && mayElect
          && !successors.isEmpty()
          && waited.compareTo(MAX_HANDOVER) < 0) {
        decision.awaitsLongerLog = true;
        if (others.areRunning(successors)) {
          decision.elections.put(replica.id(), others.logsIgnoringUnknown());
        }
      }
    }
    return decision;
  }

  private static boolean showsLoss(StartingReplica replica) {
    return replica.disk.hasRecordedLoss || (replica.syncsEveryAppend && replica.isShortened());
  }

  private static boolean provesOldDisk(StartingReplica replica, Map<Integer, PeerLogs> peers) {
    ReplicaComparison others = new ReplicaComparison(replica, peers);
    return !showsLoss(replica)
        && others.mayLead()
        && replica.syncsEveryAppend
        && others.knownLogs().stream()
            .anyMatch(log -> log.highWatermark() > replica.log().endOffset());
  }

  private static boolean awaitsUnknownLogs(
      ReplicaComparison others, Map<Integer, PeerLogs> peers, Duration waited) {
    if (waited.compareTo(WAIT_FOR_LOGS) < 0) {
      return !others.unknownBrokers().isEmpty();
    }
    return others.knownLogs().size() == 1
        && others.unknownBrokers().stream()
            .anyMatch(id -> peers.getOrDefault(id, PeerLogs.ABSENT).phase() == Phase.LOADING);
  }
}
