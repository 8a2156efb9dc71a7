package io.github.kafkak3s.lint.rules.options;

import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;

/** KK3007: reports a cluster in which neither the brokers nor any manifest creates topics. */
public final class NoTopics implements ClusterRule {
  private static final String AUTO_CREATE_PROPERTY = "auto.create.topics.enable";

  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    if (reporter.bundle().createsTopics() || !reporter.hasAllObjectsOfKind("Job")) {
      return;
    }
    cluster.brokers().stream()
        .map(KafkaNode::declaredConfig)
        .filter(options -> !options.booleanValue(AUTO_CREATE_PROPERTY).orElse(true))
        .flatMap(options -> options.findExplicit(AUTO_CREATE_PROPERTY).stream())
        .findFirst()
        .ifPresent(option -> reporter
            .at(
                option.keyLocation(),
                "auto.create.topics.enable is false, and no manifest creates topics")
            .consequence(
                "clients fail with UnknownTopicOrPartitionException until the topics are created"
                    + " by hand")
            .help(
                "add a Job that creates the topics, or declare them as resources of an operator"));
  }
}
