package io.github.kafkak3s.operations.importer.comparison;

import io.github.kafkak3s.core.kafka.SecurityProtocol;
import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.manifests.objects.DeclaredTopic;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The compared properties of a cluster, independent of the format of its manifests. */
public record ClusterFacts(
    Optional<String> version,
    List<NodeFacts> nodes,
    List<ListenerFacts> listeners,
    Map<String, Boolean> isHeadlessByService,
    Map<String, TopicFacts> topics,
    AccessFacts access) {
  /**
   * A Kafka node.
   *
   * @param volumes the known persistent volumes that hold its log directories
   */
  public record NodeFacts(
      boolean isBroker,
      boolean isController,
      Settings settings,
      List<VolumeFacts> volumes,
      PodFacts pod) {}

  /**
   * A persistent volume.
   *
   * @param storageClass the StorageClass; empty for the default class
   */
  public record VolumeFacts(Optional<Quantity> size, Optional<String> storageClass) {}

  /** A listener of the brokers. */
  public record ListenerFacts(
      String name,
      int port,
      SecurityProtocol protocol,
      List<String> mechanisms,
      boolean requiresCertificate,
      boolean isExternal,
      boolean isInterBroker) {
    public boolean isAuthenticated() {
      return protocol.isSasl() || requiresCertificate;
    }
  }

  /** A topic. A count is empty if the topic uses the brokers' default. */
  public record TopicFacts(
      Optional<Long> partitions, Optional<Long> replicationFactor, Map<String, String> config) {}

  /** Returns the topics with a known name. The first definition of a topic wins. */
  static Map<String, TopicFacts> topicsByName(List<DeclaredTopic> topics) {
    Map<String, TopicFacts> byName = new LinkedHashMap<>();
    for (DeclaredTopic topic : topics) {
      topic
          .name()
          .ifPresent(name -> byName.putIfAbsent(
              name, new TopicFacts(topic.partitions(), topic.replicationFactor(), topic.config())));
    }
    return byName;
  }

  List<NodeFacts> brokers() {
    return nodes.stream().filter(NodeFacts::isBroker).toList();
  }

  List<NodeFacts> dedicatedControllers() {
    return nodes.stream().filter(node -> !node.isBroker()).toList();
  }
}
