package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.core.kafka.KafkaOption;
import io.github.kafkak3s.core.kafka.ListenerAddress;
import io.github.kafkak3s.core.kafka.ListenerOption;
import io.github.kafkak3s.core.kafka.OptionScope;
import io.github.kafkak3s.core.kafka.SecurityProtocol;
import io.github.kafkak3s.core.kafka.Voter;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reduces a cluster to its first broker, which also acts as the only controller. */
final class SingleNodeConversion {
  private static final String OVERRIDE_REASON = "a single node replaces the whole cluster";
  private static final String CONTROLLER_LISTENER = "CONTROLLER";
  private static final int QUORUM_PORT = 9093;
  private static final List<String> REPLICA_COUNT_PROPERTIES =
      List.of("replication.factor", "min.isr", "min.insync.replicas");

  private SingleNodeConversion() {}

  static KafkaNode firstBroker(KafkaCluster cluster) throws LocalException {
    if (cluster.brokers().isEmpty()) {
      throw new LocalException(cluster.nodes().get(0).workload().object().location()
          + ": none of the cluster's nodes is known to be a broker, so the cluster cannot be"
          + " reduced to one node. Set process.roles.");
    }
    return cluster.brokers().get(0);
  }

  /** Configures the pod as broker and sole voter, with all replica counts set to 1. */
  static void apply(ServerPropertiesBuilder pod, String address) throws LocalException {
    Optional<ListenerAddress> quorum = Optional.empty();
    for (ListenerAddress listener : pod.listeners()) {
      if (quorum.isEmpty() && pod.isControllerListener(listener)) {
        quorum = Optional.of(listener);
      }
    }
    if (quorum.isEmpty()) {
      String name = pod.currentValue("controller.listener.names")
          .orElse(CONTROLLER_LISTENER)
          .split(",")[0]
          .strip();
      quorum = Optional.of(new ListenerAddress(name, "", QUORUM_PORT));
      pod.override("listeners", pod.listenersText() + "," + quorum.get(), OVERRIDE_REASON);
      requestClientCertificate(pod, name);
    }
    if (!pod.isController() || !pod.isBroker()) {
      pod.override("process.roles", "broker,controller", OVERRIDE_REASON);
    }
    pod.override(
        "controller.quorum.voters",
        new Voter(pod.id(), address, quorum.get().port()).toString(),
        OVERRIDE_REASON);
    StaticQuorumConversion.removeDynamicQuorumSettings(pod, OVERRIDE_REASON);
    for (String option : replicaCountSettings(pod.node().effectiveConfig())) {
      pod.override(option, "1", OVERRIDE_REASON);
    }
  }

  /**
   * Sets {@code ssl.client.auth=requested} on the controller listener if it uses SSL, to match the
   * controllers of the real cluster.
   */
  private static void requestClientCertificate(
      ServerPropertiesBuilder pod, String controllerListener) throws LocalException {
    if (pod.listContains(
        "listener.security.protocol.map", controllerListener + ":" + SecurityProtocol.SSL)) {
      pod.override(
          ListenerOption.prefix(controllerListener) + "ssl.client.auth",
          "requested",
          OVERRIDE_REASON);
    }
  }

  /** Returns the replica count properties whose value, including Kafka's default, is above 1. */
  private static List<String> replicaCountSettings(KafkaNodeConfig options) {
    return Stream.concat(
            options.catalogue().options(OptionScope.BROKER).stream().map(KafkaOption::name),
            options.allProperties().stream().map(NodeProperty::name))
        .filter(name -> REPLICA_COUNT_PROPERTIES.stream().anyMatch(name::endsWith))
        .filter(name -> options.longValue(name).orElse(0L) > 1)
        .distinct()
        .sorted()
        .toList();
  }
}
