package io.github.kafkak3s.lint.rules.options;

import io.github.kafkak3s.core.diagnostics.Fix;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.kafka.TopicReplication;
import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.rules.replication.CreatedTopic;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.StrimziModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.objects.DeclaredTopic;
import io.github.kafkak3s.manifests.strimzi.StrimziCluster;
import java.util.Optional;

/** KK3014: reports unclean leader election, which lets an out-of-sync replica become leader. */
public final class UncleanLeaderElection implements ClusterRule {
  private static final String PROPERTY = DeclaredTopic.UNCLEAN_ELECTION;
  private static final String MESSAGE =
      "unclean leader election is enabled%s, so an out-of-sync replica can become the leader";
  private static final String CONSEQUENCE =
      "when all in-sync replicas are down, acknowledged records are permanently lost";
  private static final String HELP =
      "set unclean.leader.election.enable to false, which is the default. A partition then stays offline until an in-sync replica is back";

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (CreatedTopic created : CreatedTopic.findAllExceptExempt(bundle)) {
      if (created.topic().allowsUncleanElections().orElse(false)
          && mayHaveFollowers(created.replication())) {
        reportTopic(created, reporter);
      }
    }
    ClusterRule.super.check(bundle, reporter);
  }

  private static boolean mayHaveFollowers(TopicReplication topic) {
    return topic.settings().factor() != 1 && !(topic.hasAllBrokers() && topic.brokers() == 1);
  }

  private static void reportTopic(CreatedTopic created, Reporter reporter) {
    DeclaredTopic topic = created.topic();
    SourceLocation location = StrimziCluster.isTopic(topic.object())
        ? topic.object().keyLocationOf("spec", "config", PROPERTY)
        : topic.location();
    // One topic may prefer availability on purpose, so this is only a warning.
    reporter
        .at(
            topic.object(),
            location,
            MESSAGE.formatted(" for " + created.replication().name()))
        .about(PROPERTY)
        .severity(Severity.WARNING)
        .consequence(CONSEQUENCE)
        .help(created
            .source()
            .stepForExistingTopic(PROPERTY, "false")
            .map(step -> HELP + ". " + step)
            .orElse(HELP));
  }

  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    if (cluster.brokers().size() > 1) {
      for (KafkaNode node : cluster.nodes()) {
        report(node.declaredConfig(), reporter).ifPresent(Reporter.FindingBuilder::markLatent);
      }
    }
  }

  @Override
  public void checkStrimzi(StrimziModel cluster, Reporter reporter) {
    if (cluster.count(Role.BROKER) > 1 || !cluster.hasAllPools()) {
      report(cluster.config(), reporter).ifPresent(finding -> finding.severity(Severity.WARNING));
    }
  }

  private static Optional<Reporter.FindingBuilder> report(
      KafkaNodeConfig config, Reporter reporter) {
    if (!config.booleanValue(PROPERTY).orElse(false)) {
      return Optional.empty();
    }
    return config
        .findExplicit(PROPERTY)
        .map(option -> reporter
            .at(option.keyLocation(), MESSAGE.formatted(""))
            .consequence(CONSEQUENCE)
            .help(HELP)
            .fix(new Fix.Replace(PROPERTY, "false")));
  }
}
