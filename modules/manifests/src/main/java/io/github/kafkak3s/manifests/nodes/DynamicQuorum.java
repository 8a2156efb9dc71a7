package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.core.kafka.Voter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Detects the dynamic controller quorum of a generated cluster. The actual voter set is stored only
 * on the controllers' disks, but the provisioner makes every controller a voter.
 */
public final class DynamicQuorum {
  static final String BOOTSTRAP_SERVERS_PROPERTY = "controller.quorum.bootstrap.servers";

  private DynamicQuorum() {}

  /**
   * Returns whether a Kafka node belongs to a dynamic quorum that this plugin generated. Such a
   * node sets {@code controller.quorum.bootstrap.servers}. It may also keep a static voter list
   * from before a scale-up, but that list is never longer than the list of bootstrap servers.
   */
  public static boolean isUsedBy(KafkaNode node) {
    int voters = node.declaredConfig()
        .listValue("controller.quorum.voters")
        .map(List::size)
        .orElse(0);
    return node.workload().podLabels().containsKey(KafkaCluster.CLUSTER_NAME_LABEL)
        && node.declaredConfig().findExplicit(BOOTSTRAP_SERVERS_PROPERTY).isPresent()
        && node.declaredConfig()
                .listValue(BOOTSTRAP_SERVERS_PROPERTY)
                .map(List::size)
                .orElse(0)
            >= voters;
  }

  /**
   * Returns the voters among a cluster's nodes, or empty if the cluster has no generated dynamic
   * quorum.
   */
  public static Optional<Voters> voters(List<KafkaNode> nodes) {
    List<Voter> voters = new ArrayList<>();
    Optional<NodeProperty> servers = Optional.empty();
    for (KafkaNode node : nodes) {
      if (node.isController() && isUsedBy(node)) {
        servers = servers.or(() -> node.declaredConfig().findExplicit(BOOTSTRAP_SERVERS_PROPERTY));
        node.declaredConfig().listValue(BOOTSTRAP_SERVERS_PROPERTY).orElse(List.of()).stream()
            .filter(server -> server.startsWith(node.podName() + "."))
            .flatMap(server -> node.nodeId().flatMap(id -> Voter.parse(id + "@" + server)).stream())
            .findFirst()
            .ifPresent(voters::add);
      }
    }
    return voters.isEmpty()
        ? Optional.empty()
        : servers.map(option -> new Voters(option, List.copyOf(voters)));
  }
}
