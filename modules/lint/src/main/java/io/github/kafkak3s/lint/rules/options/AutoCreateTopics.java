package io.github.kafkak3s.lint.rules.options;

import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;

/** KK3013: reports brokers that create topics automatically with default settings. */
public final class AutoCreateTopics implements ClusterRule {
  private static final String AUTO_CREATE_PROPERTY = "auto.create.topics.enable";

  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    for (KafkaNode broker : cluster.brokers()) {
      KafkaNodeConfig options = broker.declaredConfig();
      boolean isSingleReplica = cluster.brokers().size() > 1
          && options.longValue("default.replication.factor").orElse(0L) == 1;
      boolean isDeclared = reporter.bundle().createsTopics();
      if (options.booleanValue(AUTO_CREATE_PROPERTY).orElse(false)
          && (isDeclared || isSingleReplica)) {
        report(reporter, options, isDeclared);
        break;
      }
    }
  }

  private static void report(Reporter reporter, KafkaNodeConfig options, boolean isDeclared) {
    reporter
        .at(
            options.locationOf(AUTO_CREATE_PROPERTY),
            "auto.create.topics.enable is true"
                + (options.findExplicit(AUTO_CREATE_PROPERTY).isPresent() ? "" : " (the default)")
                + (isDeclared
                    ? ", although the manifests declare the topics explicitly"
                    : ", and automatically created topics have only one replica"))
        .consequence(
            isDeclared
                ? "a client that connects early or misspells a name creates a topic with the default partitions and replicas. That topic does not get the declared settings"
                : "the partitions of a new topic are offline whenever their broker restarts")
        .help(
            "set auto.create.topics.enable=false. Writes to a topic then fail until it is created explicitly");
  }
}
