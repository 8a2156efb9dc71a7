package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.core.kafka.KafkaOption;
import io.github.kafkak3s.core.kafka.ListenerAddress;
import io.github.kafkak3s.core.kafka.ListenerOption;
import io.github.kafkak3s.core.kafka.OptionKind;
import io.github.kafkak3s.core.kafka.SecurityProtocol;
import io.github.kafkak3s.core.kafka.Voter;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeOption;
import io.github.kafkak3s.manifests.nodes.Options;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reduces a cluster to its first broker, which also acts as the only controller. */
final class SingleNode {
  private static final String REASON = "one node runs in place of all";
  private static final String CONTROLLER_LISTENER = "CONTROLLER";
  private static final int QUORUM_PORT = 9093;
  private static final List<String> REPLICA_COUNT_PROPERTIES =
      List.of("replication.factor", "min.isr", "min.insync.replicas");

  private SingleNode() {}

  static KafkaNode firstBroker(KafkaCluster cluster) throws LocalException {
    if (cluster.brokers().isEmpty()) {
      throw new LocalException(cluster.nodes().get(0).workload().object().place()
          + ": none of the cluster's nodes is known to be a broker, so the cluster cannot be"
          + " reduced to one node. Set process.roles.");
    }
    return cluster.brokers().get(0);
  }

  /** Configures the pod as broker and sole voter, with all replica counts set to 1. */
  static void apply(ServerFile pod, String address) throws LocalException {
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
      pod.replace("listeners", pod.listenersText() + "," + quorum.get(), REASON);
      requestClientCertificate(pod, name);
    }
    if (!pod.isController() || !pod.isBroker()) {
      pod.replace("process.roles", "broker,controller", REASON);
    }
    pod.replace(
        "controller.quorum.voters",
        new Voter(pod.id(), address, quorum.get().port()).toString(),
        REASON);
    NewQuorum.removeDynamicQuorumSettings(pod, REASON);
    for (String option : replicaCountSettings(pod.node().effective())) {
      pod.replace(option, "1", REASON);
    }
  }

  /**
   * Sets {@code ssl.client.auth=requested} on the controller listener if it uses SSL, to match the
   * controllers of the real cluster.
   */
  private static void requestClientCertificate(ServerFile pod, String controllerListener)
      throws LocalException {
    if (pod.listContains(
        "listener.security.protocol.map", controllerListener + ":" + SecurityProtocol.SSL)) {
      pod.replace(
          ListenerOption.prefix(controllerListener) + "ssl.client.auth", "requested", REASON);
    }
  }

  /** Returns the replica count properties whose value, including Kafka's default, is above 1. */
  private static List<String> replicaCountSettings(Options options) {
    return Stream.concat(
            options.catalogue().options(OptionKind.BROKER).stream().map(KafkaOption::name),
            options.all().stream().map(NodeOption::name))
        .filter(name -> REPLICA_COUNT_PROPERTIES.stream().anyMatch(name::endsWith))
        .filter(name -> options.number(name).orElse(0L) > 1)
        .distinct()
        .sorted()
        .toList();
  }
}
