package io.github.kafkak3s.lint.rules.replication;

import io.github.kafkak3s.lint.Reporter;

/**
 * KK3504: reports {@code min.insync.replicas=1}, with which the leader alone can acknowledge
 * {@code acks=all} writes.
 */
public final class MinIsrOne implements BrokerSettingsRule {
  @Override
  public void checkSettings(BrokerSettings settings, Reporter reporter) {
    ReplicaCounts.ofTopicDefaults(settings.config())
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
                    : settings.replicationHelpText()));
  }
}
