package io.github.kafkak3s.node.election;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;

/**
 * Decides whether a broker may start. The decision depends only on its arguments.
 *
 * <p>If all replicas of a partition have been down, Kafka elects the last leader or the last member
 * of the ISR without comparing logs. The other replicas then truncate their logs to match.
 *
 * <p><b>With a proven loss</b>, a replica that Kafka could elect holds its broker back until
 * another broker leads, or until all replicas have been compared and none has more. The proof is on
 * the broker's own disk, or is another replica's high watermark.
 *
 * <p><b>Without a proof</b>, the broker waits for at most {@link #MAX_WAIT}. A longer log elsewhere
 * is not a proof, because its last records may never have been acknowledged. The broker only tries
 * to hand the partition over to that log.
 */
public final class StartRule {
  /** Leaves time for one more comparison within the minute that the manual promises. */
  static final Duration MAX_WAIT = Duration.ofSeconds(50);

  private final Duration waitForLogs;

  /**
   * Creates the rule.
   *
   * @param waitForLogs how long a broker without a proven loss waits for absent or loading brokers
   */
  public StartRule(Duration waitForLogs) {
    this.waitForLogs = waitForLogs;
  }

  /**
   * Decides for all replicas of a broker.
   *
   * @param peers the other brokers, read before the replicas. A missing entry is an absent broker.
   * @param waited the time since the broker's first decision
   * @param canElect whether the agent may elect a partition's leader, and has not failed to
   */
  public StartDecision decide(
      List<StartingReplica> replicas,
      Map<Integer, PeerLogs> peers,
      Duration waited,
      Predicate<TopicPartition> canElect) {
    StartDecision decision = new StartDecision();
    for (StartingReplica replica : replicas) {
      // A synced log does not lose its end together with its checkpoint, unless the disk is old.
      if (replica.syncsEveryAppend && !replica.showsLoss() && isProvenShort(replica, peers)) {
        decision.oldDisks.add(replica.directory().getParent());
      }
    }
    for (StartingReplica replica : replicas) {
      ReplicaComparison others = new ReplicaComparison(replica, peers);
      if (replica.showsLoss()
          || decision.oldDisks.contains(replica.directory().getParent())
          || isProvenShort(replica, peers)) {
        decision.lost.add(replica);
        decideWithLoss(replica, others, decision);
      } else if (others.mayLead() && waited.compareTo(MAX_WAIT) < 0) {
        if (others.awaitsCurrentLog() && waited.compareTo(waitForLogs) < 0) {
          decision.awaitsLogs = true;
        } else if (canElect.test(replica.id())) {
          handOverToLongerLog(replica, others, decision);
        }
      }
    }
    return decision;
  }

  private static boolean isProvenShort(StartingReplica replica, Map<Integer, PeerLogs> peers) {
    ReplicaComparison others = new ReplicaComparison(replica, peers);
    return others.mayLead() && others.lacksCommittedRecords();
  }

  private static void decideWithLoss(
      StartingReplica replica, ReplicaComparison others, StartDecision decision) {
    if (!replica.isElectable()) {
      return;
    }
    Optional<Integer> leader = others.runningLeader();
    if (leader.isPresent()) {
      // A fenced broker still fetches. The leader's end could stay ahead of it forever.
      if (others.isBehindHighWatermarkOf(leader.get())) {
        decision.heldWithLoss.add(replica.id());
      }
      return;
    }
    List<Integer> withMore = others.brokersWithMore();
    if (withMore.isEmpty() && others.unknownBrokers().isEmpty()) {
      return;
    }
    decision.heldWithLoss.add(replica.id());
    if (others.areRunning(others.successorsAmong(withMore))) {
      decision.elections.put(replica.id(), others.knownLogs());
    }
  }

  private static void handOverToLongerLog(
      StartingReplica replica, ReplicaComparison others, StartDecision decision) {
    List<Integer> successors = others.successorsAmong(others.brokersAhead());
    if (successors.isEmpty()) {
      return;
    }
    decision.awaitsLongerLog = true;
    if (others.areRunning(successors)) {
      boolean wouldLead = replica.leadership.electsOnStart(replica.log().broker());
      decision.elections.put(
          replica.id(), wouldLead ? others.logsIgnoringUnknown() : others.knownLogs());
    }
  }
}
