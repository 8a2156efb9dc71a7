package io.github.kafkak3s.lint.rules.replication;

import io.github.kafkak3s.core.kafka.ReplicationRemedy;
import io.github.kafkak3s.core.kafka.ReplicationSource;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.StrimziModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import java.util.List;

/**
 * The configuration of a broker, with the facts about its cluster that replication rules need.
 *
 * @param brokers the number of known brokers in the cluster; 0 if none is known
 * @param isCountKnown whether the cluster has no other brokers
 * @param usesDefaultFactor whether any topic uses {@code default.replication.factor}
 * @param areBrokersVoters whether every broker is also a controller of a static quorum
 */
record BrokerSettings(
    KafkaNodeConfig config,
    int brokers,
    boolean isCountKnown,
    boolean usesDefaultFactor,
    boolean areBrokersVoters,
    ReplicationSource source) {
  static List<BrokerSettings> of(KafkaCluster cluster, ManifestModel bundle) {
    List<KafkaNode> brokers = cluster.brokers();
    boolean isCountKnown = cluster.maxBrokers().isPresent();
    return brokers.stream()
        .map(broker -> new BrokerSettings(
            broker.declaredConfig(),
            brokers.size(),
            isCountKnown,
            bundle.usesDefaultReplicationFactor(broker),
            cluster.areAllBrokersStaticVoters(),
            ReplicaCounts.sourceOf(bundle)))
        .toList();
  }

  static BrokerSettings of(StrimziModel cluster) {
    return new BrokerSettings(
        cluster.config(),
        cluster.count(Role.BROKER),
        cluster.hasAllPools(),
        cluster.usesDefaultReplicationFactor(),
        cluster.areAllBrokersStaticVoters(),
        ReplicationSource.BROKER_CONFIG);
  }

  /** Returns whether the cluster has more brokers than the given number, or has no known broker. */
  boolean mayHaveMoreBrokersThan(long number) {
    return brokers == 0 || brokers > number;
  }

  /** Returns the remedy for all kinds of topics. */
  ReplicationRemedy remedy() {
    return ReplicationRemedy.of(source, ReplicaCounts.propertiesOf(config), brokers, isCountKnown)
        .withBrokersAsVoters(areBrokersVoters);
  }

  ReplicationRemedy remedyFor(ReplicaCounts counts) {
    return remedy().limitedTo(List.of(counts.factor().name()));
  }
}
