package io.github.kafkak3s.lint.proof;

import io.github.kafkak3s.manifests.KubernetesNode;
import io.github.kafkak3s.manifests.nodes.Agent;
import io.github.kafkak3s.manifests.nodes.AgentPart;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.StaleDnsAnswers;
import java.util.List;
import java.util.Optional;

/**
 * The parts of K3s that a lost node can take along: the API server and CoreDNS. The proof covers
 * only Kafka's pods, so these limit its result.
 *
 * @param peerAddresses the source of the addresses at which Kafka nodes reach each other
 */
public record K3sDependencies(Servers servers, PeerAddresses peerAddresses) {
  /** The source of the peers' addresses while DNS is down. */
  public enum PeerAddresses {
    /** Running Kafka nodes need DNS. */
    NONE,
    /** The JVM keeps its DNS answers, until Kafka restarts. */
    JVM_CACHE,
    AGENT
  }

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
  public static final K3sDependencies UNKNOWN =
      new K3sDependencies(Servers.UNKNOWN, PeerAddresses.NONE);

  static K3sDependencies of(KafkaCluster cluster, Optional<List<KubernetesNode>> nodes) {
    int count =
        (int) nodes.orElse(List.of()).stream().filter(KubernetesNode::isServer).count();
    Servers servers = switch (count) {
      case 0 -> Servers.UNKNOWN;
      case 1 -> Servers.ONE;
      case 2 -> Servers.TWO;
      default -> Servers.THREE_OR_MORE;
    };
    return new K3sDependencies(servers, peerAddressesOf(cluster));
  }

  private static PeerAddresses peerAddressesOf(KafkaCluster cluster) {
    if (Agent.runsOnAll(cluster.nodes(), AgentPart.PEER_ADDRESSES)) {
      return PeerAddresses.AGENT;
    }
    return cluster.nodes().stream().allMatch(StaleDnsAnswers::keepPeersOf)
        ? PeerAddresses.JVM_CACHE
        : PeerAddresses.NONE;
  }
}
