package io.github.kafkak3s.lint.rules.replication;

import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;

/**
 * KK3504: reports {@code min.insync.replicas=1}, with which the leader alone can acknowledge
 * {@code acks=all} writes.
 */
public final class MinIsrOne implements ClusterRule {
  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    for (KafkaNode broker : cluster.brokers()) {
      ReplicaCounts.ofTopicDefaults(broker.declaredConfig())
          .filter(counts -> counts.replicas() > 1 && counts.minInSync() == 1)
          .ifPresent(counts -> reporter
              .at(
                  counts.minIsr().keyLocation(),
                  "%s, although topics have %s replicas"
                      .formatted(ReplicaCounts.describeSetting(counts.minIsr()), counts.replicas()))
              .consequence(
                  "while the followers are out of sync, the leader alone acknowledges writes with acks=all. Those records then exist on only one disk")
              .help(
                  counts.replicas() > 2
                      ? "set min.insync.replicas=2"
                      : ReplicaCounts.replicationHelpText(cluster.brokers().size())));
    }
  }
}
