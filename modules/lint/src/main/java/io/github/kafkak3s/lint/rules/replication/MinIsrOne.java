package io.github.kafkak3s.lint.rules.replication;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.DeclaredTopic;
import io.github.kafkak3s.manifests.strimzi.StrimziCluster;
import java.util.List;

/**
 * KK3504: reports {@code min.insync.replicas=1}, with which the leader alone can acknowledge
 * {@code acks=all} writes.
 */
public final class MinIsrOne implements BrokerSettingsRule {
  private static final String CONSEQUENCE =
      "while the followers are out of sync, the leader alone acknowledges writes with acks=all. Those records then exist on only one disk";

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (CreatedTopic created : CreatedTopic.findAll(bundle)) {
      created
          .replication()
          .findMinIsrOne()
          .ifPresent(message -> created
              .report(reporter, minIsrLocation(created.topic()), message)
              .consequence(CONSEQUENCE)
              .help(created.minIsrHelp(2)));
    }
    BrokerSettingsRule.super.check(bundle, reporter);
  }

  private static SourceLocation minIsrLocation(DeclaredTopic topic) {
    return StrimziCluster.isTopic(topic.object())
        ? topic.object().keyLocationOf("spec", "config", DeclaredTopic.MIN_ISR)
        : topic.location();
  }

  @Override
  public void checkSettings(BrokerSettings settings, Reporter reporter) {
    ReplicaCounts.ofTopicDefaults(settings.config())
        .filter(counts -> counts.replicas() > 1 && counts.minInSync() == 1)
        .ifPresent(counts -> reporter
            .at(
                counts.minIsr().keyLocation(),
                "%s, although topics have %s replicas"
                    .formatted(ReplicaCounts.describeSetting(counts.minIsr()), counts.replicas()))
            .consequence(CONSEQUENCE)
            .help(settings.replicationHelpText(List.of())));
    // In a generated bundle, the minimums of the internal topics follow min.insync.replicas.
    if (!reporter.bundle().context().isGenerated()
        || settings.config().longValue(ReplicaCounts.MIN_ISR).orElse(0L) > 1) {
      checkInternalTopics(settings, reporter);
    }
  }

  private static void checkInternalTopics(BrokerSettings settings, Reporter reporter) {
    for (ReplicaCounts counts : ReplicaCounts.ofInternalTopics(settings.config())) {
      String minimum = counts.minIsr().name();
      if (!minimum.equals(ReplicaCounts.MIN_ISR)
          && counts.minInSync() == 1
          && counts.replicas() > 2
          && settings.mayHaveMoreBrokersThan(2)) {
        reporter
            .at(
                counts.location(),
                "%s, although %s has %s replicas"
                    .formatted(
                        ReplicaCounts.describeSetting(counts.minIsr()),
                        counts.topics(),
                        counts.replicas()))
            .about(minimum)
            .consequence(
                "while the followers are out of sync, the leader alone acknowledges a commit. That commit then exists on only one disk")
            .help("set " + minimum + "=2");
      }
    }
  }
}
