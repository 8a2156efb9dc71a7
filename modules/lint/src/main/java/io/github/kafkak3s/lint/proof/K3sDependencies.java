package io.github.kafkak3s.lint.proof;

import io.github.kafkak3s.manifests.KubernetesNode;
import io.github.kafkak3s.manifests.nodes.Agent;
import io.github.kafkak3s.manifests.nodes.AgentPart;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import java.util.List;
import java.util.Optional;

/**
 * The parts of K3s that a lost node can take along: the API server and CoreDNS. The proof covers
 * only Kafka's pods, so these limit its result.
 *
 * @param kafkaNeedsDns whether running Kafka nodes need DNS to reach each other
 */
public record K3sDependencies(Servers servers, boolean kafkaNeedsDns) {
  /** The number of K3s servers. */
  public enum Servers {
    /** The nodes are not described, or the description has no server. */
    UNKNOWN,
    ONE,
    /** The embedded etcd needs both servers. */
    TWO,
    THREE_OR_MORE
  }

  /** The dependencies of a cluster about which nothing is known. */
  public static final K3sDependencies UNKNOWN = new K3sDependencies(Servers.UNKNOWN, true);

  static K3sDependencies of(KafkaCluster cluster, Optional<List<KubernetesNode>> nodes) {
    int count =
        (int) nodes.orElse(List.of()).stream().filter(KubernetesNode::isServer).count();
    Servers servers = switch (count) {
      case 0 -> Servers.UNKNOWN;
      case 1 -> Servers.ONE;
      case 2 -> Servers.TWO;
      default -> Servers.THREE_OR_MORE;
    };
    return new K3sDependencies(
        servers, !Agent.runsOnAll(cluster.nodes(), AgentPart.PEER_ADDRESSES));
  }
}
