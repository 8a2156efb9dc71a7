package io.github.kafkak3s.lint.proof;

import static io.github.kafkak3s.lint.proof.Premise.KNOWN_TOPICS;
import static io.github.kafkak3s.lint.proof.Premise.REPLICATED_COMMITS;

import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.TopicCreateCommand;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.objects.DeclaredTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks that the topics are replicated as the failure model says. */
final class TopicPremises {
  /** The setting of Kafka 3 for the replicas that must acknowledge an offset commit. */
  private static final String COMMIT_ACKS = "offsets.commit.required.acks";

  private static final Set<String> BROKER_SETTINGS = Set.of(
      "offsets.topic.replication.factor",
      "transaction.state.log.replication.factor",
      "transaction.state.log.min.isr",
      "share.coordinator.state.topic.replication.factor",
      "share.coordinator.state.topic.min.isr");

  private static final Set<String> NODE_SETTINGS =
      Set.of("default.replication.factor", DeclaredTopic.MIN_ISR, DeclaredTopic.UNCLEAN_ELECTION);

  private TopicPremises() {}

  static List<PremiseResult> findDoubts(ManifestModel bundle, KafkaCluster cluster) {
    List<PremiseResult> doubts = new ArrayList<>();
    for (KafkaNode node : cluster.nodes()) {
      findUnknownSetting(node).ifPresent(doubts::add);
    }
    for (KafkaNode broker : cluster.brokers()) {
      checkCommits(broker.declaredConfig()).ifPresent(doubts::add);
    }
    for (TopicCreateCommand command : bundle.topicCalls()) {
      if (!command.targetsOtherCluster(cluster, bundle)) {
        checkScriptedTopic(command, bundle).ifPresent(doubts::add);
      }
    }
    return doubts;
  }

  private static Optional<PremiseResult> findUnknownSetting(KafkaNode node) {
    return node.declaredConfig().allProperties().stream()
        .filter(setting -> NODE_SETTINGS.contains(setting.name())
            || node.isBroker() && BROKER_SETTINGS.contains(setting.name()))
        .filter(setting -> setting.value().isEmpty())
        .findFirst()
        .map(KNOWN_TOPICS::unknownValue);
  }

  private static Optional<PremiseResult> checkCommits(KafkaNodeConfig broker) {
    Optional<NodeProperty> setting = broker.findExplicit(COMMIT_ACKS);
    if (setting.isEmpty() || broker.catalogue().findBrokerProperty(COMMIT_ACKS).isEmpty()) {
      return Optional.empty();
    }
    Optional<Long> acks = broker.longValue(COMMIT_ACKS);
    if (acks.isEmpty()) {
      return Optional.of(REPLICATED_COMMITS.unknownValue(setting.get()));
    }
    return acks.filter(value -> value != -1)
        .map(value -> REPLICATED_COMMITS.refuted(
            "a committed offset can be on only one disk with %s=%s".formatted(COMMIT_ACKS, value),
            setting.get().keyLocation()));
  }

  private static Optional<PremiseResult> checkScriptedTopic(
      TopicCreateCommand command, ManifestModel bundle) {
    DeclaredTopic topic = command.topic();
    if (command.mayOverrideReplicationDefaults()) {
      return Optional.of(KNOWN_TOPICS.assumed(
          "unknown arguments may set the replication of " + topic.quotedName(), topic.location()));
    }
    if (bundle.clusters().size() > 1 && !TopicGroup.inheritsAllSettings(topic)) {
      return Optional.of(KNOWN_TOPICS.assumed(
          topic.quotedName() + " has its own settings, and may belong to this cluster",
          topic.location()));
    }
    return Optional.empty();
  }
}
