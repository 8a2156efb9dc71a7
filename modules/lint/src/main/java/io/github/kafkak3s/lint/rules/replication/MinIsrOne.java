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
                  "%s, with %s replicas per topic"
                      .formatted(ReplicaCounts.describeSetting(counts.minIsr()), counts.replicas()))
              .consequence("while the followers are out of sync, the leader alone acknowledges "
                  + "acks=all: its disk has the only replica of those records")
              .help(
                  counts.replicas() > 2
                      ? "set min.insync.replicas=2"
                      : ReplicaCounts.replicationHelpText(cluster.brokers().size())));
    }
  }
}
