package io.github.kafkak3s.lint.rules.options;

import io.github.kafkak3s.core.diagnostics.Fix;
import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;

/** KK3014: reports unclean leader election, which lets an out-of-sync replica become leader. */
public final class UncleanLeaderElection implements ClusterRule {
  private static final String UNCLEAN_ELECTION_PROPERTY = "unclean.leader.election.enable";

  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    if (cluster.brokers().size() < 2) {
      return;
    }
    for (KafkaNode node : cluster.nodes()) {
      if (node.declaredConfig().booleanValue(UNCLEAN_ELECTION_PROPERTY).orElse(false)) {
        node.declaredConfig()
            .findExplicit(UNCLEAN_ELECTION_PROPERTY)
            .ifPresent(option -> reporter
                .at(
                    option.keyLocation(),
                    "unclean leader election is enabled, so an out-of-sync replica can become the leader")
                .markLatent()
                .consequence(
                    "when all in-sync replicas are down, acknowledged records are permanently lost")
                .help(
                    "set unclean.leader.election.enable to false, which is the default. A partition then stays offline until an in-sync replica is back")
                .fix(new Fix.Replace(UNCLEAN_ELECTION_PROPERTY, "false")));
      }
    }
  }
}
