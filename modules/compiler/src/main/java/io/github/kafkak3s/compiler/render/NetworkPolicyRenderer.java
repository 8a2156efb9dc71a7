package io.github.kafkak3s.compiler.render;

import static io.github.kafkak3s.compiler.spec.NetworkPolicySpec.CLIENTS;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicySpec;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Listener;
import io.github.kafkak3s.compiler.cluster.Metrics;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.MetricsSpec;
import io.github.kafkak3s.compiler.spec.NetworkPolicySpec.Client;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Renders the NetworkPolicies. The Kafka policy opens the inter-broker and controller ports to
 * Kafka nodes, the client ports to clients, external listeners to everyone, the metrics port to
 * Prometheus, and the inter-broker port to the provisioner and the backup Jobs. A second policy
 * opens the exporter to Prometheus. Egress is not restricted.
 */
public final class NetworkPolicyRenderer {
  private NetworkPolicyRenderer() {}

  static NetworkPolicy render(Cluster cluster) {
    LabelSelector nodes =
        Labels.toLabelSelector(Labels.kafkaNodeMatchLabels(cluster, Optional.empty()));
    List<NetworkPolicyIngressRule> rules = new ArrayList<>();
    List<NetworkPolicyPort> ofNodes = listenerPortsFor(cluster, Listener.Purpose.BROKERS);
    ofNodes.addAll(listenerPortsFor(cluster, Listener.Purpose.CONTROLLERS));
    // A broker whose disk hangs checks the disks of the other brokers.
    Optional<Integer> usagePort = Mode.of(cluster).usagePort();
    usagePort.ifPresent(port -> ofNodes.add(tcpPort(port)));
    rules.add(new NetworkPolicyIngressRule(List.of(podSelectorPeer(nodes)), ofNodes));
    if (cluster.needsProvisioner()) {
      LabelSelector provision = Labels.helperSelector(cluster, Labels.PROVISIONER_LABEL);
      List<NetworkPolicyPort> ports = new ArrayList<>();
      ports.add(tcpPort(cluster.mostSecureListener(Listener.Purpose.BROKERS).port()));
      if (cluster.hasPasswordUsers()) {
        // Also allow the client listener, because the provisioner connects to it to verify
        // passwords.
        ports.add(tcpPort(cluster.mostSecureListener(Listener.Purpose.CLIENTS).port()));
      }
      rules.add(new NetworkPolicyIngressRule(List.of(podSelectorPeer(provision)), ports));
    }
    if (cluster.backup().isPresent()) {
      rules.add(new NetworkPolicyIngressRule(
          List.of(podSelectorPeer(Labels.helperSelector(cluster, Labels.BACKUP_LABEL))),
          List.of(tcpPort(cluster.mostSecureListener(Listener.Purpose.BROKERS).port()))));
    }
    List<Integer> watched = new RenewalWatch(cluster).internalPorts();
    if (!watched.isEmpty()) {
      // The restarter reads the certificates. Without a key, it cannot complete a handshake.
      rules.add(new NetworkPolicyIngressRule(
          List.of(podSelectorPeer(Labels.helperSelector(cluster, Labels.RESTARTER_LABEL))),
          watched.stream().map(NetworkPolicyRenderer::tcpPort).toList()));
    }
    rules.add(new NetworkPolicyIngressRule(
        clientPeers(cluster, nodes), listenerPortsFor(cluster, Listener.Purpose.CLIENTS)));
    List<NetworkPolicyPort> external = listenerPortsFor(cluster, Listener.Purpose.EXTERNAL);
    if (!external.isEmpty()) {
      // External clients appear with a Kubernetes node's address, so no peer selector can match
      // them.
      rules.add(new NetworkPolicyIngressRule(List.of(), external));
    }
    cluster
        .metrics()
        .ifPresent(metrics ->
            metrics.jmxPort().ifPresent(port -> rules.add(metricsIngressRule(metrics, port))));
    if (UsagePort.isScraped(cluster)) {
      rules.add(metricsIngressRule(cluster.metrics().orElseThrow(), usagePort.orElseThrow()));
    }
    return createPolicy(cluster, cluster.name(), nodes, rules);
  }

  /** Renders the policy that controls who may scrape the exporter. */
  static NetworkPolicy renderExporterPolicy(Cluster cluster, Metrics metrics) {
    return createPolicy(
        cluster,
        ExporterRenderer.deploymentName(cluster),
        Labels.helperSelector(cluster, Labels.EXPORTER_LABEL),
        List.of(metricsIngressRule(metrics, ExporterRenderer.PORT)));
  }

  private static NetworkPolicy createPolicy(
      Cluster cluster, String name, LabelSelector pods, List<NetworkPolicyIngressRule> rules) {
    NetworkPolicySpec spec = new NetworkPolicySpec();
    spec.setPodSelector(pods);
    spec.setPolicyTypes(List.of("Ingress"));
    spec.setIngress(rules);
    NetworkPolicy policy = new NetworkPolicy();
    policy.setMetadata(Labels.createMetadata(cluster, name));
    policy.setSpec(spec);
    return policy;
  }

  private static NetworkPolicyIngressRule metricsIngressRule(Metrics metrics, int port) {
    return new NetworkPolicyIngressRule(
        peersFor(metrics.spec().optionalValue(MetricsSpec.CLIENTS)), List.of(tcpPort(port)));
  }

  private static NetworkPolicyPeer podSelectorPeer(LabelSelector pods) {
    NetworkPolicyPeer peer = new NetworkPolicyPeer();
    peer.setPodSelector(pods);
    return peer;
  }

  private static List<NetworkPolicyPeer> clientPeers(Cluster cluster, LabelSelector nodes) {
    List<NetworkPolicyPeer> clients =
        peersFor(cluster.spec().value(KafkaSpec.NETWORK_POLICY).optionalValue(CLIENTS));
    if (!cluster.clientNamespaces().isEmpty()) {
      // Allow the Kafka pods too, because Kafka's command-line tools in those pods connect as
      // clients.
      clients.add(podSelectorPeer(nodes));
    }
    if (!cluster.clientNamespaces().isEmpty() && cluster.hasExporter()) {
      clients.add(podSelectorPeer(Labels.helperSelector(cluster, Labels.EXPORTER_LABEL)));
    }
    return clients;
  }

  /**
   * Returns NetworkPolicy peers that match the given clients. If the list is omitted, the resulting
   * rule allows every source, including pods on the host network, which no selector can match.
   */
  private static List<NetworkPolicyPeer> peersFor(Optional<List<Located<Client>>> clients) {
    Set<NetworkPolicyPeer> peers = new LinkedHashSet<>();
    for (Client client : Located.withoutLocations(clients.orElse(List.of()))) {
      NetworkPolicyPeer peer = namespaceSelectorPeer(
          Map.of("kubernetes.io/metadata.name", client.value(Client.NAMESPACE)));
      Map<String, String> labels = new LinkedHashMap<>();
      client.value(Client.POD_LABELS).forEach((key, label) -> labels.put(key, label.value()));
      if (!labels.isEmpty()) {
        peer.setPodSelector(Labels.toLabelSelector(labels));
      }
      peers.add(peer);
    }
    return new ArrayList<>(peers);
  }

  public static NetworkPolicyPeer namespaceSelectorPeer(Map<String, String> labels) {
    NetworkPolicyPeer peer = new NetworkPolicyPeer();
    peer.setNamespaceSelector(Labels.toLabelSelector(new LinkedHashMap<>(labels)));
    return peer;
  }

  public static List<NetworkPolicyPort> listenerPortsFor(
      Cluster cluster, Listener.Purpose purpose) {
    List<NetworkPolicyPort> ports = new ArrayList<>();
    for (Listener listener : cluster.listenersFor(purpose)) {
      ports.add(tcpPort(listener.port()));
    }
    return ports;
  }

  private static NetworkPolicyPort tcpPort(int number) {
    NetworkPolicyPort port = new NetworkPolicyPort();
    port.setPort(new IntOrString(number));
    port.setProtocol("TCP");
    return port;
  }
}
