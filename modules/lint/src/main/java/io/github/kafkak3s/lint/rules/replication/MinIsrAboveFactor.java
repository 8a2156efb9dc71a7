package io.github.kafkak3s.lint.rules.replication;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.util.Optional;

/**
 * KK3502: reports a {@code min.insync.replicas} above the replication factor. Kafka caps it at the
 * replication factor.
 */
public final class MinIsrAboveFactor implements ClusterRule {
  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    boolean isOne = cluster.brokers().size() == 1;
    for (KafkaNode broker : cluster.brokers()) {
      // Skip a cluster of several brokers that leaves the replication factor at its default of 1,
      // because KK3503 reports that case.
      Optional<ReplicaCounts> counts = ReplicaCounts.ofTopicDefaults(broker.declaredConfig());
      if (counts.isPresent() && (counts.get().factor().isExplicit() || isOne)) {
        checkReplicaCounts(counts.get(), broker, cluster.brokers().size(), reporter);
      }
    }
  }

  private static void checkReplicaCounts(
      ReplicaCounts counts, KafkaNode broker, int brokers, Reporter reporter) {
    if (counts.minInSync() <= counts.replicas() || !counts.minIsr().isExplicit()) {
      return;
    }
    boolean isUnused = brokers > 1
        && counts.replicas() == 1
        && !reporter.bundle().usesDefaultReplicationFactor(broker);
    reporter
        .at(
            counts.minIsr().keyLocation(),
            "%s, but %s"
                .formatted(
                    ReplicaCounts.describeSetting(counts.minIsr()),
                    ReplicaCounts.describeSetting(counts.factor())))
        .about(ReplicaCounts.MIN_ISR)
        .severity(isUnused ? Severity.WARNING : Severity.ERROR)
        .related(counts.factor().keyLocation(), "the replication factor")
        .consequence(
            "Kafka lowers min.insync.replicas to the replication factor. Writes are acknowledged "
                + (counts.replicas() == 1
                    ? "by only one replica"
                    : "by %s replicas, and they fail while one of those replicas is down"
                        .formatted(counts.replicas())))
        .help(
            brokers > counts.minInSync()
                ? "set default.replication.factor=" + (counts.minInSync() + 1)
                : brokers > 1
                    ? ReplicaCounts.replicationHelpText(brokers)
                    : "set min.insync.replicas=1");
  }
}
