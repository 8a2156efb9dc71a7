package io.github.kafkak3s.lint.rules.replication;

import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.StrimziModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The configuration of a broker, with the facts about its cluster that replication rules need.
 *
 * @param brokers the number of known brokers in the cluster; 0 if none is known
 * @param isCountKnown whether the cluster has no other brokers
 * @param usesDefaultFactor whether any topic uses {@code default.replication.factor}
 */
record BrokerSettings(
    KafkaNodeConfig config, int brokers, boolean isCountKnown, boolean usesDefaultFactor) {
  static List<BrokerSettings> of(KafkaCluster cluster, ManifestModel bundle) {
    List<KafkaNode> brokers = cluster.brokers();
    boolean isCountKnown = cluster.maxBrokers().isPresent();
    return brokers.stream()
        .map(broker -> new BrokerSettings(
            broker.declaredConfig(),
            brokers.size(),
            isCountKnown,
            bundle.usesDefaultReplicationFactor(broker)))
        .toList();
  }

  static BrokerSettings of(StrimziModel cluster) {
    return new BrokerSettings(
        cluster.config(),
        cluster.count(Role.BROKER),
        cluster.hasAllPools(),
        cluster.usesDefaultReplicationFactor());
  }

  /** Returns whether the cluster has more brokers than the given number, or has no known broker. */
  boolean mayHaveMoreBrokersThan(long number) {
    return brokers == 0 || brokers > number;
  }

  /**
   * Returns help text that gives every kind of topic at least three replicas, and a minimum ISR
   * that tolerates a restart. It names all settings together, because changing only some can block
   * writes.
   *
   * @param lowFactors replication factors to raise even if their minimum ISR is unknown
   */
  String replicationHelpText(List<String> lowFactors) {
    Set<String> settings = new LinkedHashSet<>();
    lowFactors.forEach(factor -> settings.add(factor + "=3"));
    List<ReplicaCounts> all = ReplicaCounts.ofAllTopics(config);
    all.stream()
        .filter(counts -> counts.replicas() < 3)
        .forEach(counts -> settings.add(counts.factor().name() + "=3"));
    all.stream()
        .filter(counts ->
            counts.minInSync() == 1 || counts.minInSync() >= Math.max(3, counts.replicas()))
        .forEach(counts -> settings.add(counts.minIsr().name() + "=2"));
    return (mayHaveMoreBrokersThan(2) ? "set " : "run a third broker. Then set ")
        + String.join(" and ", settings);
  }
}
