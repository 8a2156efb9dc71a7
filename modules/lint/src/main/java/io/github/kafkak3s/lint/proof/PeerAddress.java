package io.github.kafkak3s.lint.proof;

import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.dns.ResolvedHost;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Service;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * An address at which the Kafka nodes of a cluster try to reach one of them.
 *
 * @param owner the Kafka node that the address is meant for
 */
record PeerAddress(KafkaCluster cluster, KafkaNode owner, ResolvedHost host, int port) {

  static PeerAddress of(
      ManifestModel bundle, KafkaCluster cluster, KafkaNode owner, String host, int port) {
    return new PeerAddress(cluster, owner, bundle.resolve(host, cluster), port);
  }

  /** Returns {@code host:port} in a form that can be compared. */
  String normalized() {
    return normalize(host.host(), port);
  }

  static String normalize(String host, int port) {
    return host.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "") + ":" + port;
  }

  /** Returns another Kafka node that accepts connections to this address, if there is one. */
  Optional<KafkaNode> findOtherListener() {
    return targets().stream()
        .filter(node -> !node.equals(owner) && listens(node))
        .findFirst();
  }

  /** Returns whether the manifests show that the owner accepts connections to this address. */
  boolean reachesOwner() {
    return targets().contains(owner) && listens(owner);
  }

  /**
   * Returns whether the host is the loopback address of the calling pod, and nothing can forward
   * its connections to another pod.
   */
  boolean staysInPod(KafkaNode caller) {
    return host.kind() == ResolvedHost.Kind.LOOPBACK
        && caller.workload().containers().size() == 1
        && !caller.workload().isOnHostNetwork();
  }

  private boolean listens(KafkaNode node) {
    return host.findTargetPort(node.workload(), port).flatMap(node::listenerAt).isPresent();
  }

  private List<KafkaNode> targets() {
    return switch (host.kind()) {
      case POD ->
        cluster.nodes().stream()
            .filter(node -> host.pod().equals(Optional.of(node.pod())))
            .toList();
      case SERVICE -> {
        Service service = host.service().orElseThrow();
        yield cluster.nodes().stream()
            .filter(node -> node.isSelectedBy(service))
            .toList();
      }
      default -> List.of();
    };
  }
}
