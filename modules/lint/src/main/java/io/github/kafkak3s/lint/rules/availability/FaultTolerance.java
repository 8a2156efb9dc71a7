package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.core.kafka.ReplicaSettings;
import io.github.kafkak3s.core.kafka.ReplicationSource;
import io.github.kafkak3s.core.kafka.TopicReplication;
import io.github.kafkak3s.lint.rules.replication.CreatedTopic;
import io.github.kafkak3s.lint.rules.replication.ReplicaCounts;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The number of controllers or brokers that may be down at once. Clusters that tolerate no failure
 * are reported by KK2106, KK3501 and KK3503.
 *
 * @param nodes the controllers or the brokers
 * @param max the largest number of nodes that may be down, at least 1
 * @param subject a description of the part of the cluster that fails if more nodes are down, such
 *     as {@code the quorum of 3 controllers}
 */
record FaultTolerance(List<KafkaNode> nodes, int max, String subject) {
  /**
   * Returns the fault tolerances of a cluster's quorum and topics, as far as they can be
   * determined.
   */
  static List<FaultTolerance> of(KafkaCluster cluster) {
    List<FaultTolerance> known = new ArrayList<>();

    List<KafkaNode> controllers = cluster.controllers();
    if (cluster.nodesWithUnknownRoles().isEmpty() && controllers.size() > 2) {
      known.add(new FaultTolerance(
          controllers,
          (controllers.size() - 1) / 2,
          "the quorum of " + controllers.size() + " controllers"));
    }
    List<KafkaNode> brokers = cluster.brokers();
    if (brokers.size() > 1) {
      KafkaNodeConfig options = brokers.get(0).declaredConfig();
      Optional<ReplicaCounts> ofDefault = ReplicaCounts.ofTopicDefaults(options);
      if (ofDefault.isPresent()) {
        addTopicTolerance(brokers, ofDefault.get().topics(), ofDefault.get().settings(), known);
      }
      for (ReplicaCounts counts : ReplicaCounts.ofInternalTopics(options)) {
        addTopicTolerance(brokers, counts.topics(), counts.settings(), known);
      }
    }
    return List.copyOf(known);
  }

  /** Returns the fault tolerances of the topics that a bundle with one cluster creates. */
  static List<FaultTolerance> ofCreatedTopics(ManifestModel bundle, KafkaCluster cluster) {
    List<FaultTolerance> known = new ArrayList<>();
    for (CreatedTopic created : CreatedTopic.findAll(bundle)) {
      TopicReplication topic = created.replication();
      if (created.source() != ReplicationSource.STRIMZI_TOPIC
          && topic.defaults().isPresent()) {
        addTopicTolerance(cluster.brokers(), topic.name(), topic.settings(), known);
      }
    }
    return known;
  }

  private static void addTopicTolerance(
      List<KafkaNode> brokers,
      String topics,
      ReplicaSettings settings,
      List<FaultTolerance> tolerances) {
    long max = settings.spareReplicas();
    if (settings.factor() <= brokers.size() && max > 0) {
      tolerances.add(new FaultTolerance(
          brokers,
          (int) max,
          "writing with acks=all to %s (%s replicas, min.insync.replicas %s)"
              .formatted(topics, settings.factor(), settings.minIsr())));
    }
  }
}
