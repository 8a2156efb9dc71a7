package io.github.kafkak3s.lint.rules.replication;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.StrimziModel;
import io.github.kafkak3s.manifests.TopicCreateCommand;
import io.github.kafkak3s.manifests.objects.DeclaredTopic;
import io.github.kafkak3s.manifests.strimzi.StrimziCluster;
import java.util.Optional;

/**
 * KK3504: reports {@code min.insync.replicas=1}, with which the leader alone can acknowledge
 * {@code acks=all} writes.
 */
public final class MinIsrOne implements BrokerSettingsRule {
  private static final String CONSEQUENCE =
      "while the followers are out of sync, the leader alone acknowledges writes with acks=all. Those records then exist on only one disk";

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (TopicCreateCommand call : bundle.topicCalls()) {
      checkTopic(call.topic(), NoWriteSlack.findInheritedDefaults(call, bundle), reporter);
    }
    for (DeclaredTopic topic :
        StrimziModel.checkableTopics(bundle.strimziResourcesWithoutCluster())) {
      checkTopic(topic, Optional.empty(), reporter);
    }
    BrokerSettingsRule.super.check(bundle, reporter);
  }

  @Override
  public void checkStrimzi(StrimziModel cluster, Reporter reporter) {
    BrokerSettingsRule.super.checkStrimzi(cluster, reporter);
    Optional<ReplicaCounts> defaults = ReplicaCounts.ofTopicDefaults(cluster.config());
    cluster.topics().forEach(topic -> checkTopic(topic, defaults, reporter));
  }

  /**
   * Checks a topic's own minimum. A topic with two replicas is accepted, because a minimum of 2
   * would block its writes at every restart (KK3501).
   */
  private static void checkTopic(
      DeclaredTopic topic, Optional<ReplicaCounts> defaults, Reporter reporter) {
    long replicas = topic
        .replicationFactor()
        .or(() -> defaults.map(ReplicaCounts::replicas))
        .orElse(0L);
    if (replicas > 2 && topic.minIsr().orElse(0L) == 1) {
      SourceLocation location = StrimziCluster.isTopic(topic.object())
          ? topic.object().keyLocationOf("spec", "config", DeclaredTopic.MIN_ISR)
          : topic.location();
      reporter
          .at(
              topic.object(),
              location,
              "%s has %s replicas, but sets min.insync.replicas to 1"
                  .formatted(topic.quotedName(), replicas))
          .consequence(CONSEQUENCE)
          .help("set min.insync.replicas to 2 in the config of the topic");
    }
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
            .help(
                counts.replicas() > 2
                    ? "set min.insync.replicas=2"
                    : settings.replicationHelpText()));
  }
}
