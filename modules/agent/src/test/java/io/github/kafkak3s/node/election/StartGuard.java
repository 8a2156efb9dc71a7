package io.github.kafkak3s.node.election;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A rule that decides in the model whether a broker may start. */
interface StartGuard {
  Duration WAIT_FOR_LOGS = Duration.ofSeconds(30);

  /** The agent's own rule. */
  StartGuard CURRENT = new StartGuard() {
    @Override
    public boolean findsOldDisk(ModelBroker broker) {
      return broker.lastReport.showsOldDisk(0, broker.stamp);
    }

    @Override
    public StartDecision decide(
        List<StartingReplica> replicas,
        Map<Integer, PeerLogs> peers,
        Duration waited,
        boolean mayElect) {
      return new StartRule(WAIT_FOR_LOGS).decide(replicas, peers, waited, partition -> mayElect);
    }
  };

  /** Returns whether the stamp on a broker's disk is taken to be older than its last report. */
  boolean findsOldDisk(ModelBroker broker);

  StartDecision decide(
      List<StartingReplica> replicas,
      Map<Integer, PeerLogs> peers,
      Duration waited,
      boolean mayElect);
}
