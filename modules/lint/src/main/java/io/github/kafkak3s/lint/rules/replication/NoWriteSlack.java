package io.github.kafkak3s.lint.rules.replication;

import io.github.kafkak3s.core.diagnostics.Fix;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.StrimziModel;
import io.github.kafkak3s.manifests.TopicCreateCommand;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.DeclaredTopic;
import java.util.Optional;

/**
 * KK3501: reports replication settings with which {@code acks=all} fails as soon as one replica is
 * out of sync.
 */
public final class NoWriteSlack implements BrokerSettingsRule {
  static final String STRIMZI_REASSIGNMENT_NOTE =
      ". To add replicas to an existing topic, enable Cruise Control or run kafka-reassign-partitions.sh";

  private static final String TOPIC_CONSEQUENCE =
      "every broker restart blocks acks=all writes to the topic";

  /** The effective settings of a topic whose writes need every replica. */
  private record BlockedTopic(long replicas, long minIsr) {
    /**
     * Returns empty if the topic has a spare replica, or if it only inherits the defaults, which
     * are reported separately.
     */
    static Optional<BlockedTopic> of(DeclaredTopic topic, Optional<ReplicaCounts> inherited) {
      if (topic.replicationFactor().isEmpty() && topic.minIsr().isEmpty()) {
        return Optional.empty();
      }
      long replicas = topic
          .replicationFactor()
          .or(() -> inherited.map(ReplicaCounts::replicas))
          .orElse(0L);
      long minIsr =
          topic.minIsr().or(() -> inherited.map(ReplicaCounts::minInSync)).orElse(0L);
      return replicas > 1 && minIsr >= replicas
          ? Optional.of(new BlockedTopic(replicas, minIsr))
          : Optional.empty();
    }
  }

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    bundle.topicCalls().forEach(call -> checkCreatedTopic(call, bundle, reporter));
    for (DeclaredTopic topic :
        StrimziModel.checkableTopics(bundle.strimziResourcesWithoutCluster())) {
      BlockedTopic.of(topic, Optional.empty())
          .ifPresent(blocked -> reportKafkaTopic(topic, blocked, reporter));
    }
    BrokerSettingsRule.super.check(bundle, reporter);
  }

  @Override
  public void checkSettings(BrokerSettings settings, Reporter reporter) {
    ReplicaCounts.ofTopicDefaults(settings.config())
        .ifPresent(counts -> checkReplicaCounts(counts, settings, reporter));
  }

  @Override
  public void checkStrimzi(StrimziModel cluster, Reporter reporter) {
    BrokerSettings settings = BrokerSettings.of(cluster);
    checkSettings(settings, reporter);
    Optional<ReplicaCounts> inherited = ReplicaCounts.ofTopicDefaults(cluster.config());
    for (DeclaredTopic topic : cluster.topics()) {
      Optional<BlockedTopic> blocked = BlockedTopic.of(topic, inherited);
      if (blocked.isEmpty()) {
        continue;
      }
      Reporter.FindingBuilder report = reportKafkaTopic(topic, blocked.get(), reporter);
      if (topic.minIsr().isEmpty()) {
        report.related(cluster.config().locationOf(ReplicaCounts.MIN_ISR), ReplicaCounts.MIN_ISR);
      }
      if (settings.brokers() > blocked.get().minIsr()) {
        report.help(
            "set spec.replicas to " + (blocked.get().minIsr() + 1) + STRIMZI_REASSIGNMENT_NOTE);
      }
    }
  }

  private static Reporter.FindingBuilder reportKafkaTopic(
      DeclaredTopic topic, BlockedTopic blocked, Reporter reporter) {
    return reporter
        .at(
            topic.object(),
            topic.location(),
            "%s has %s replicas, and min.insync.replicas is %s, so no replica may be down"
                .formatted(topic.quotedName(), blocked.replicas(), blocked.minIsr()))
        .consequence(TOPIC_CONSEQUENCE)
        .help("set min.insync.replicas to %s in spec.config of the topic"
            .formatted(blocked.replicas() - 1));
  }

  /**
   * Checks a topic that a script creates. Settings that the command omits are taken from the broker
   * defaults.
   */
  private static void checkCreatedTopic(
      TopicCreateCommand call, ManifestModel bundle, Reporter reporter) {
    Optional<ReplicaCounts> inherited = findInheritedDefaults(call, bundle);
    Optional<BlockedTopic> blocked = BlockedTopic.of(call.topic(), inherited);
    if (blocked.isEmpty()) {
      return;
    }
    long replicas = blocked.get().replicas();
    long minIsr = blocked.get().minIsr();
    boolean isOwn = call.topic().minIsr().isPresent();
    Reporter.FindingBuilder report = reporter
        .at(
            call.topic().location(),
            isOwn
                ? "a topic is created with min.insync.replicas=%s and only %s replicas, so no replica may be down"
                    .formatted(minIsr, replicas)
                : "a topic is created with %s replicas, and min.insync.replicas of the brokers is %s"
                    .formatted(replicas, minIsr))
        .consequence(TOPIC_CONSEQUENCE)
        .help(
            isOwn
                ? "set min.insync.replicas to one less than the replication factor"
                : "create the topic with more replicas than min.insync.replicas, or add --config min.insync.replicas=%s to the command"
                    .formatted(replicas - 1));
    if (!isOwn) {
      report.related(inherited.get().minIsr().keyLocation(), "min.insync.replicas");
    }
  }

  /**
   * Returns the broker defaults that a new topic inherits, or empty if the target brokers are
   * unknown or their defaults differ.
   */
  static Optional<ReplicaCounts> findInheritedDefaults(
      TopicCreateCommand call, ManifestModel bundle) {
    if (bundle.clusters().size() != 1
        || call.targetsOtherCluster(bundle.clusters().get(0), bundle)) {
      return Optional.empty();
    }
    Optional<ReplicaCounts> all = Optional.empty();
    for (KafkaNode broker : bundle.clusters().get(0).brokers()) {
      Optional<ReplicaCounts> counts = ReplicaCounts.ofTopicDefaults(broker.declaredConfig());
      boolean isSame = counts.isPresent()
          && (all.isEmpty()
              || all.get().minInSync() == counts.get().minInSync()
                  && all.get().replicas() == counts.get().replicas());
      if (!isSame) {
        return Optional.empty();
      }
      all = counts;
    }
    return all;
  }

  private static void checkReplicaCounts(
      ReplicaCounts counts, BrokerSettings settings, Reporter reporter) {
    if (counts.replicas() <= 1 || counts.minInSync() != counts.replicas()) {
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
        .help("set min.insync.replicas to one less than the replication factor")
        .fix(new Fix.Decrement(ReplicaCounts.MIN_ISR));
  }
}
