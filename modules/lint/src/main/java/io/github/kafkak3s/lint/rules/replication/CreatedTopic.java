package io.github.kafkak3s.lint.rules.replication;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.ReplicaSettings;
import io.github.kafkak3s.core.kafka.ReplicationRemedy;
import io.github.kafkak3s.core.kafka.ReplicationSource;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.kafka.TopicReplication;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.StrimziModel;
import io.github.kafkak3s.manifests.TopicCreateCommand;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.objects.DeclaredTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A topic that the provisioner, a script or Strimzi's Topic Operator creates, together with the
 * facts about its cluster. Rules use this class so that they treat all three alike.
 *
 * @param brokerConfigs the configurations of the brokers; empty if the cluster is unknown
 * @param areBrokersVoters whether every broker is also a controller of a static quorum
 */
public record CreatedTopic(
    DeclaredTopic topic,
    ReplicationSource source,
    TopicReplication replication,
    List<KafkaNodeConfig> brokerConfigs,
    boolean areBrokersVoters) {
  /** The known facts about the cluster in which a topic is created. */
  private record Target(
      Optional<ReplicaSettings> defaults,
      int brokers,
      boolean hasAllBrokers,
      List<KafkaNodeConfig> configs,
      boolean areBrokersVoters) {
    static final Target UNKNOWN = new Target(Optional.empty(), 0, false, List.of(), false);

    static Target of(KafkaCluster cluster) {
      int brokers = cluster.brokers().isEmpty() ? 0 : cluster.maxBrokers().orElse(0);
      return new Target(
          commonDefaults(cluster),
          brokers,
          brokers > 0,
          cluster.brokers().stream().map(KafkaNode::declaredConfig).toList(),
          cluster.areAllBrokersStaticVoters());
    }

    static Target of(StrimziModel cluster) {
      int brokers = cluster.count(Role.BROKER);
      return new Target(
          defaultsOf(cluster.config()),
          brokers,
          brokers > 0 && cluster.hasAllPools(),
          List.of(cluster.config()),
          cluster.areAllBrokersStaticVoters());
    }

    CreatedTopic with(DeclaredTopic topic, ReplicationSource source) {
      String name = source == ReplicationSource.DECLARED_TOPIC
          ? "topic " + Texts.quote(topic.name().orElseThrow())
          : topic.quotedName();
      return new CreatedTopic(
          topic,
          source,
          new TopicReplication(
              name, topic.replicationFactor(), topic.minIsr(), defaults, brokers, hasAllBrokers),
          configs,
          areBrokersVoters);
    }
  }

  /** Returns the topics that a bundle creates, except those that may lose records on purpose. */
  public static List<CreatedTopic> findAllExceptExempt(ManifestModel bundle) {
    return findAll(bundle).stream()
        .filter(each -> each.topic.exemption().isEmpty())
        .toList();
  }

  /** Returns the topics that a bundle creates. */
  public static List<CreatedTopic> findAll(ManifestModel bundle) {
    // With several clusters, it is unknown which cluster the provisioner or a script connects to.
    boolean hasOneCluster = bundle.clusters().size() == 1;
    Target local = hasOneCluster ? Target.of(bundle.clusters().get(0)) : Target.UNKNOWN;
    List<CreatedTopic> topics = new ArrayList<>();
    bundle
        .provisionedTopics()
        .forEach(topic -> topics.add(local.with(topic, ReplicationSource.DECLARED_TOPIC)));
    for (TopicCreateCommand call : bundle.topicCalls()) {
      Target target = local;
      if (hasOneCluster && call.targetsOtherCluster(bundle.clusters().get(0), bundle)) {
        target = Target.UNKNOWN;
      } else if (call.mayOverrideReplicationDefaults()) {
        target = new Target(
            Optional.empty(),
            local.brokers(),
            local.hasAllBrokers(),
            local.configs(),
            local.areBrokersVoters());
      }
      topics.add(target.with(call.topic(), ReplicationSource.SCRIPT));
    }
    for (StrimziModel cluster : bundle.strimziClusters()) {
      Target target = Target.of(cluster);
      cluster
          .topics()
          .forEach(topic -> topics.add(target.with(topic, ReplicationSource.STRIMZI_TOPIC)));
    }
    StrimziModel.checkableTopics(bundle.strimziResourcesWithoutCluster())
        .forEach(topic -> topics.add(Target.UNKNOWN.with(topic, ReplicationSource.STRIMZI_TOPIC)));
    return topics;
  }

  private static Optional<ReplicaSettings> defaultsOf(KafkaNodeConfig config) {
    return ReplicaCounts.ofTopicDefaults(config).map(ReplicaCounts::settings);
  }

  /** Returns the topic defaults of the brokers, or empty if they are unknown or differ. */
  private static Optional<ReplicaSettings> commonDefaults(KafkaCluster cluster) {
    List<Optional<ReplicaSettings>> distinct = cluster.brokers().stream()
        .map(broker -> defaultsOf(broker.declaredConfig()))
        .distinct()
        .toList();
    return distinct.size() == 1 ? distinct.get(0) : Optional.empty();
  }

  /**
   * Reports a finding about the topic. For the provisioner's topics, it is a warning, because the
   * compiler decides which settings of kafka.yaml are errors.
   */
  public Reporter.FindingBuilder report(
      Reporter reporter, SourceLocation location, String message) {
    Reporter.FindingBuilder report = reporter.at(topic.object(), location, message);
    if (source == ReplicationSource.DECLARED_TOPIC) {
      report
          .severity(Severity.WARNING)
          .about(topic.minIsr().isPresent() ? DeclaredTopic.MIN_ISR : "replicationFactor");
    }
    return report;
  }

  public ReplicationRemedy remedy() {
    return replication.remedy(source).withBrokersAsVoters(areBrokersVoters);
  }
}
