package io.github.kafkak3s.compiler.render;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ClusterNode;
import io.github.kafkak3s.compiler.cluster.Listener;
import io.github.kafkak3s.compiler.cluster.Replication;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Writes the lines of the provisioner's desired state that a scale-up needs: the controllers, and
 * the replication factors of topics that kafka.yaml does not declare.
 */
final class ScaleUpState {
  private static final String AUTO_JOIN_PROPERTY = "controller.quorum.auto.join.enable";

  private ScaleUpState() {}

  /**
   * Appends a line for each controller of a dynamic quorum, with the controller's address unless it
   * joins automatically. Then appends the default replication factor and the replication factors of
   * the internal topics.
   */
  static void appendState(Cluster cluster, StringBuilder text) {
    List<ClusterNode> controllers = cluster.hasDynamicQuorum() ? cluster.controllers() : List.of();
    for (ClusterNode node : controllers) {
      text.append("controller ").append(node.id());
      if (!node.options().containsKey(AUTO_JOIN_PROPERTY)) {
        text.append(' ').append(controllerEndpoints(cluster, node));
      }
      text.append('\n');
    }
    Map<String, String> options = cluster.brokers().get(0).options();
    appendReplicationLine(text, "*", options.get(Replication.DEFAULT_FACTOR), null);
    appendInternalTopicReplication(cluster, text);
  }

  static void appendInternalTopicReplication(Cluster cluster, StringBuilder text) {
    Map<String, String> options = cluster.brokers().get(0).options();
    appendReplicationLine(
        text, "__consumer_offsets", options.get("offsets.topic.replication.factor"), null);
    appendReplicationLine(
        text,
        "__transaction_state",
        options.get("transaction.state.log.replication.factor"),
        options.get("transaction.state.log.min.isr"));
    String shared = options.get("share.coordinator.state.topic.replication.factor");
    if (shared != null) {
      appendReplicationLine(
          text,
          "__share_group_state",
          shared,
          options.get("share.coordinator.state.topic.min.isr"));
    }
  }

  private static String controllerEndpoints(Cluster cluster, ClusterNode node) {
    return cluster.listenersFor(Listener.Purpose.CONTROLLERS).stream()
        .map(listener -> listener.name() + "://" + node.host() + ":" + listener.port())
        .collect(Collectors.joining(","));
  }

  private static void appendReplicationLine(
      StringBuilder text, String topics, String factor, String minIsr) {
    text.append("replicate ").append(topics).append(" replicas=").append(factor.strip());
    if (minIsr != null) {
      text.append(" min.insync.replicas=").append(minIsr.strip());
    }
    text.append('\n');
  }
}
