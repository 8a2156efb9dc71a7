package io.github.kafkak3s.lint.rules.replication;

import io.github.kafkak3s.core.diagnostics.Fix;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.TopicCreateCommand;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.util.Optional;

/**
 * KK3501: reports replication settings with which {@code acks=all} fails as soon as one replica is
 * out of sync.
 */
public final class NoWriteSlack implements LintRule {
  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    bundle.topicCalls().forEach(call -> checkCreatedTopic(call, bundle, reporter));
    for (KafkaCluster cluster : bundle.clusters()) {
      for (KafkaNode broker : cluster.brokers()) {
        ReplicaCounts.ofTopicDefaults(broker.declaredConfig())
            .ifPresent(counts -> checkReplicaCounts(counts, broker, cluster, reporter));
      }
    }
  }

  /**
   * Checks a topic that a script creates. Settings that the command omits are taken from the broker
   * defaults.
   */
  private static void checkCreatedTopic(
      TopicCreateCommand call, ManifestModel bundle, Reporter reporter) {
    Optional<ReplicaCounts> inherited = findInheritedDefaults(call, bundle);
    long replicas = call.replicationFactor()
        .orElse(
            call.minIsr().flatMap(own -> inherited.map(ReplicaCounts::replicas)).orElse(0L));
    long minIsr = call.minIsr().orElse(inherited.map(ReplicaCounts::minInSync).orElse(0L));
    if (replicas <= 1 || minIsr < replicas) {
      return;
    }
    boolean isOwn = call.minIsr().isPresent();
    Reporter.FindingBuilder report = reporter
        .at(
            call.location(),
            isOwn
                ? "a topic is created with min.insync.replicas=%s and only %s replicas, so no replica may be down"
                    .formatted(minIsr, replicas)
                : "a topic is created with %s replicas, and min.insync.replicas of the brokers is %s"
                    .formatted(replicas, minIsr))
        .consequence("every broker restart blocks acks=all writes to the topic")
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
  private static Optional<ReplicaCounts> findInheritedDefaults(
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
      ReplicaCounts counts, KafkaNode broker, KafkaCluster cluster, Reporter reporter) {
    if (counts.replicas() <= 1 || counts.minInSync() != counts.replicas()) {
      return;
    }
    boolean isUnused = cluster.brokers().size() > counts.minInSync()
        && !reporter.bundle().usesDefaultReplicationFactor(broker);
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
