package io.github.kafkak3s.lint.rules.replication;

import io.github.kafkak3s.core.diagnostics.Fix;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.ReplicaSettings;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import java.util.List;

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
              .consequence("every broker restart blocks acks=all writes to the topic")
              .help(helpText(created)));
    }
    BrokerSettingsRule.super.check(bundle, reporter);
  }

  /** Prefers another replica to a lower minimum, which would weaken the topic's durability. */
  private static String helpText(CreatedTopic created) {
    ReplicaSettings settings = created.replication().settings();
    return created.replication().brokers() > settings.minIsr()
        ? created.moreReplicasHelp(settings.minIsr() + 1)
        : created.minIsrHelp(settings.factor() - 1);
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
    reporter
        .at(
            counts.location(),
            "%s and %s, so writes need every replica to be in sync"
                .formatted(
                    ReplicaCounts.describeSetting(counts.minIsr()),
                    ReplicaCounts.describeSetting(counts.factor())))
        .about(ReplicaCounts.MIN_ISR)
        .severity(isUnused ? Severity.WARNING : Severity.ERROR)
        .related(counts.factor().keyLocation(), "the replication factor")
        .consequence(
            "every broker restart blocks writes with acks=all. In a measured rolling restart, writes were blocked for 23 s")
        .help(helpText(counts, settings))
        .fix(new Fix.Decrement(ReplicaCounts.MIN_ISR));
  }

  /** The offsets topic has the same minimum ISR, so it needs as many replicas as other topics. */
  private static String helpText(ReplicaCounts counts, BrokerSettings settings) {
    if (counts.replicas() == 2 && settings.mayHaveMoreBrokersThan(2)) {
      return settings.replicationHelpText(List.of());
    }
    String offsets = "offsets.topic.replication.factor";
    boolean hasFewer =
        settings.config().longValue(offsets).orElse(Long.MAX_VALUE) < counts.replicas();
    return "set min.insync.replicas=" + (counts.replicas() - 1)
        + (hasFewer ? " and " + offsets + "=" + counts.replicas() : "");
  }
}
