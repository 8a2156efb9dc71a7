package io.github.kafkak3s.lint.rules.replication;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.lint.Reporter;

/**
 * KK3502: reports a {@code min.insync.replicas} above the replication factor. Kafka caps it at the
 * replication factor.
 */
public final class MinIsrAboveFactor implements BrokerSettingsRule {
  @Override
  public void checkSettings(BrokerSettings settings, Reporter reporter) {
    // Skip a cluster of several brokers that leaves the replication factor at its default of 1,
    // because KK3503 reports that case.
    ReplicaCounts.ofTopicDefaults(settings.config())
        .filter(counts -> counts.factor().isExplicit() || settings.brokers() == 1)
        .ifPresent(counts -> checkReplicaCounts(counts, settings, reporter));
  }

  private static void checkReplicaCounts(
      ReplicaCounts counts, BrokerSettings settings, Reporter reporter) {
    if (!counts.settings().isMinIsrCapped() || !counts.minIsr().isExplicit()) {
      return;
    }
    boolean isUnused = settings.mayHaveMoreBrokersThan(1)
        && counts.replicas() == 1
        && !settings.usesDefaultFactor();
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
        .help(settings.remedyFor(counts).help());
  }
}
