package io.github.kafkak3s.lint.rules.options;

import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;

/** KK3007: reports a cluster in which neither the brokers nor any manifest creates topics. */
public final class NoTopics implements ClusterRule {
  private static final String OPTION = "auto.create.topics.enable";

  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    if (reporter.bundle().createsTopics() || !reporter.hasAll("Job")) {
      return;
    }
    cluster.brokers().stream()
        .map(KafkaNode::declared)
        .filter(options -> !options.flag(OPTION).orElse(true))
        .flatMap(options -> options.findExplicit(OPTION).stream())
        .findFirst()
        .ifPresent(option -> reporter
            .at(
                option.keyPlace(),
                "auto.create.topics.enable is false, and no manifest creates topics")
            .consequence(
                "clients fail with UnknownTopicOrPartitionException until the topics are created"
                    + " by hand")
            .help("create the topics with a Job in the bundle, or as resources of an operator"));
  }
}
