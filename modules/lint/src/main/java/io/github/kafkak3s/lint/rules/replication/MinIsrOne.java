package io.github.kafkak3s.lint.rules.replication;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.TopicReplication;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.DeclaredTopic;
import io.github.kafkak3s.manifests.strimzi.StrimziCluster;

/**
 * KK3504: reports {@code min.insync.replicas=1}, with which the leader alone can acknowledge
 * {@code acks=all} writes.
 */
public final class MinIsrOne implements BrokerSettingsRule {
  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (CreatedTopic created : CreatedTopic.findAllExceptExempt(bundle)) {
      created
          .replication()
          .findMinIsrOne()
          .ifPresent(message -> created
              .report(reporter, minIsrLocation(created.topic()), message)
              .consequence(TopicReplication.MIN_ISR_ONE_CONSEQUENCE)
              .help(created.remedy().help()));
    }
    BrokerSettingsRule.super.check(bundle, reporter);
  }

  private static SourceLocation minIsrLocation(DeclaredTopic topic) {
    return StrimziCluster.isTopic(topic.object()) && topic.minIsr().isPresent()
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
            .consequence(TopicReplication.MIN_ISR_ONE_CONSEQUENCE)
            .help(settings.remedyFor(counts).help()));
    checkInternalTopics(settings, reporter);
  }

  /** Returns whether a finding about the topic defaults already advises raising this minimum. */
  private static boolean isCoveredByDefaults(ReplicaCounts internal, BrokerSettings settings) {
    // The remedy for two brokers covers every kind of topic.
    boolean hasSameRemedy =
        internal.minIsr().name().equals(ReplicaCounts.MIN_ISR) || settings.brokers() == 2;
    // A default replication factor of 1 that is in use is an error of KK3503.
    return hasSameRemedy
        && ReplicaCounts.ofTopicDefaults(settings.config())
            .filter(defaults -> defaults.minInSync() == 1)
            .filter(defaults -> defaults.replicas() > 1 || settings.usesDefaultFactor())
            .isPresent();
  }

  private static void checkInternalTopics(BrokerSettings settings, Reporter reporter) {
    for (ReplicaCounts counts : ReplicaCounts.ofInternalTopics(settings.config())) {
      if (counts.minInSync() == 1
          && counts.replicas() > 1
          && settings.mayHaveMoreBrokersThan(counts.replicas() - 1)
          && !isCoveredByDefaults(counts, settings)) {
        reporter
            .at(
                counts.location(),
                "%s, although %s has %s replicas"
                    .formatted(
                        ReplicaCounts.describeSetting(counts.minIsr()),
                        counts.topics(),
                        counts.replicas()))
            .about(counts.minIsr().name())
            .consequence(
                "while the followers are out of sync, the leader alone acknowledges a commit. That commit then exists on only one disk")
            .help(settings.remedyFor(counts).help());
      }
    }
  }
}
