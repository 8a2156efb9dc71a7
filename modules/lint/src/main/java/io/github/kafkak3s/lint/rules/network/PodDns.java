package io.github.kafkak3s.lint.rules.network;

import io.github.kafkak3s.core.kafka.ListenerAddress;
import io.github.kafkak3s.core.kafka.Voter;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Detects pods that use the DNS resolver of their Kubernetes node, which cannot resolve Services
 * and pods. This happens with {@code dnsPolicy: Default}, and with {@code hostNetwork} unless the
 * policy is {@code ClusterFirstWithHostNet}. See "Pod's DNS Policy" in the Kubernetes
 * documentation.
 */
final class PodDns {
  private PodDns() {}

  /** Returns the field that makes a pod bypass the cluster DNS. */
  static Optional<YamlNode> findFieldBypassingClusterDns(KafkaNode node) {
    YamlMap spec = node.workload().podSpec();
    String policy = spec.textAt("dnsPolicy");
    if (spec.at("dnsConfig") != null) {
      return Optional.empty();
    }
    if (policy.equals("Default")) {
      return Optional.of(spec.at("dnsPolicy"));
    }
    boolean usesNodeDns =
        node.workload().isOnHostNetwork() && (policy.isEmpty() || policy.equals("ClusterFirst"));
    return usesNodeDns ? Optional.of(spec.at("hostNetwork")) : Optional.empty();
  }

  /**
   * Returns a voter or peer host name that the node needs and that only the cluster DNS can
   * resolve.
   */
  static Optional<String> findHostRequiringClusterDns(ManifestModel bundle, KafkaNode node) {
    List<String> hosts = new ArrayList<>();
    for (Voter voter : node.voterList()) {
      hosts.add(voter.host());
    }
    for (KafkaNode peer : bundle.nodesOf(node.workload())) {
      for (NodeListener listener : peer.listeners()) {
        if (!peer.equals(node) && peer.isInterBrokerListener(listener)) {
          hosts.add(listener.advertisedAddress().map(ListenerAddress::host).orElse(""));
        }
      }
    }
    return hosts.stream()
        .filter(host -> bundle.dns().resolve(host, node.pod()).isClusterInternal())
        .findFirst();
  }
}
