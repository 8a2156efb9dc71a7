package io.github.kafkak3s.lint.rules.replication;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.ReplicationRemedy;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.StrimziModel;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import java.util.List;
import java.util.Optional;

/**
 * KK3505: checks the minimum ISR of the internal topics for offsets, transactions and share groups.
 */
public final class InternalTopicMinIsr implements BrokerSettingsRule {
  @Override
  public void checkStrimzi(StrimziModel cluster, Reporter reporter) {
    int brokers = cluster.count(Role.BROKER);
    Optional<NodeProperty> rejected = cluster
        .config()
        .findOrDefault("transaction.state.log.min.isr")
        .filter(cluster::isRejectedBecauseOf);
    if (rejected.isEmpty() || brokers == 0) {
      BrokerSettingsRule.super.checkStrimzi(cluster, reporter);
      return;
    }

    reporter
        .at(
            rejected.get().keyLocation(),
            "%s, which is more than the number of brokers (%s)"
                .formatted(ReplicaCounts.describeSetting(rejected.get()), brokers))
        .about("transaction.state.log.replication.factor")
        .impact(Impact.CANNOT_RUN)
        .consequence(ReplicaCounts.STRIMZI_REJECTION)
        .help(BrokerSettings.of(cluster)
            .remedy()
            .limitedTo(List.of("transaction.state.log.replication.factor"))
            .help());
  }

  @Override
  public void checkSettings(BrokerSettings settings, Reporter reporter) {
    // Count one broker per pod, even if ids are duplicated. If the ids are unknown, assume there
    // are enough brokers.
    int brokers = settings.isCountKnown() ? settings.brokers() : Integer.MAX_VALUE;
    Optional<ReplicaCounts> ofDefault = ReplicaCounts.ofTopicDefaults(settings.config());
    boolean hasSlack =
        ofDefault.filter(counts -> counts.settings().spareReplicas() > 0).isPresent();
    boolean areDefaultsBlocked =
        ofDefault.filter(counts -> counts.settings().needsEveryReplica()).isPresent();
    for (ReplicaCounts counts : ReplicaCounts.ofInternalTopics(settings.config())) {
      if (!counts.isSetExplicitly() || counts.replicas() > brokers || !hasNoSpareReplica(counts)) {
        continue;
      }
      boolean isOffsets = counts.minIsr().name().equals(ReplicaCounts.MIN_ISR);
      if (!isOffsets || hasSlack) {
        report(reporter, counts, isOffsets, settings);
      } else if (!areDefaultsBlocked && counts.settings().needsEveryReplica()) {
        // The default replication factor is 1 or unknown, so KK3501 does not report this minimum.
        report(reporter, counts, true, settings).severity(Severity.WARNING);
      }
    }
  }

  /**
   * Returns whether the minimum ISR is so high that writes cannot tolerate the loss of one replica.
   * A single replica with Kafka's default minimum ISR of 2 is accepted, because Kafka caps the
   * minimum ISR at the replication factor.
   */
  private static boolean hasNoSpareReplica(ReplicaCounts counts) {
    return counts.settings().needsEveryReplica()
        || counts.settings().isMinIsrCapped() && counts.minIsr().isExplicit();
  }

  private static Reporter.FindingBuilder report(
      Reporter reporter, ReplicaCounts counts, boolean isOffsets, BrokerSettings settings) {
    // If a cluster of several brokers uses a single replica, the real problem is the replication
    // factor rather than the minimum ISR. KK3503 reports most such topics.
    boolean isShort = counts.replicas() == 1 && settings.brokers() > 1;
    ReplicationRemedy remedy = settings.remedyFor(counts);
    Reporter.FindingBuilder report = reporter
        .at(
            isOffsets || isShort ? counts.factor().keyLocation() : counts.location(),
            "%s, but %s"
                .formatted(
                    ReplicaCounts.describeSetting(counts.factor()),
                    ReplicaCounts.describeSetting(counts.minIsr())))
        .about(counts.factor().name())
        .consequence(
            counts.replicas() == 1
                ? "Kafka silently lowers the required number of in-sync replicas to 1"
                : "every broker restart blocks writes to " + counts.topics() + ", so "
                    + (isOffsets ? "consumers cannot commit offsets" : "clients have to wait"))
        .help(remedy.help());
    remedy.fix(counts.minIsr().name()).ifPresent(report::fix);
    return report;
  }
}
