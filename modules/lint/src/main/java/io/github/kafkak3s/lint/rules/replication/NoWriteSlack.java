package io.github.kafkak3s.lint.rules.replication;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.ReplicationRemedy;
import io.github.kafkak3s.core.kafka.TopicReplication;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;

/**
 * KK3501: reports replication settings with which {@code acks=all} fails as soon as one replica is
 * out of sync.
 */
public final class NoWriteSlack implements BrokerSettingsRule {
  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (CreatedTopic created : CreatedTopic.findAll(bundle)) {
      created
          .replication()
          .findNoSpareReplica()
          .ifPresent(message -> created
              .report(reporter, created.topic().location(), message)
              .consequence(TopicReplication.NO_SPARE_REPLICA_CONSEQUENCE)
              .help(created.remedy().help()));
    }
    BrokerSettingsRule.super.check(bundle, reporter);
  }

  @Override
  public void checkSettings(BrokerSettings settings, Reporter reporter) {
    ReplicaCounts.ofTopicDefaults(settings.config())
        .ifPresent(counts -> checkReplicaCounts(counts, settings, reporter));
  }

  private static void checkReplicaCounts(
      ReplicaCounts counts, BrokerSettings settings, Reporter reporter) {
    if (!counts.settings().needsEveryReplica() || counts.settings().isMinIsrCapped()) {
      return;
    }
    boolean isUnused =
        settings.mayHaveMoreBrokersThan(counts.minInSync()) && !settings.usesDefaultFactor();
    ReplicationRemedy remedy = settings.remedyFor(counts);
    Reporter.FindingBuilder report = reporter
        .at(
            counts.location(),
            counts.settings().describeNoSpareReplica(TopicReplication.DEFAULT_TOPIC))
        .about(ReplicaCounts.MIN_ISR)
        .severity(isUnused ? Severity.WARNING : Severity.ERROR)
        .related(counts.factor().keyLocation(), "the replication factor")
        .consequence(TopicReplication.NO_SPARE_REPLICA_CONSEQUENCE)
        .help(remedy.help());
    remedy.fix(ReplicaCounts.MIN_ISR).ifPresent(report::fix);
  }
}
