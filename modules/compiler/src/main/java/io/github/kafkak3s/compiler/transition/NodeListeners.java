package io.github.kafkak3s.compiler.transition;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.ListenerAddress;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.kafka.SecurityProtocol;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The listeners of a Kafka node, as seen by its clients.
 *
 * @param listenersByName the listeners by name
 * @param namesWithCustomCertificate the names of the listeners that have their own certificate
 * @param interBroker the name of the inter-broker listener; may be empty
 * @param controller the name of the controller listener; may be empty
 * @param location the source location of the node's config
 */
record NodeListeners(
    Map<String, Endpoint> listenersByName,
    Set<String> namesWithCustomCertificate,
    String interBroker,
    String controller,
    SourceLocation location) {
  /**
   * The connection details of a listener.
   *
   * @param protocol the security protocol
   * @param requiresCertificate whether clients need a certificate
   * @param externalAddress the external bootstrap address, such as {@code k3s.lan:31090}; empty for
   *     an internal listener
   */
  record Endpoint(
      int port, SecurityProtocol protocol, boolean requiresCertificate, String externalAddress) {
    @Override
    public String toString() {
      return "%s%s on port %s%s"
          .formatted(
              protocol,
              requiresCertificate ? " with client certificates" : "",
              port,
              externalAddress.isEmpty() ? "" : ", external address " + externalAddress);
    }
  }

  static NodeListeners of(KafkaNode node) {
    String interBroker = node.declaredConfig().interBrokerListener().orElse("");
    Optional<ListenerAddress> internal = node.listeners().stream()
        .filter(listener -> listener.name().equals(interBroker))
        .findFirst()
        .flatMap(NodeListener::advertisedAddress);
    Map<String, Endpoint> open = new LinkedHashMap<>();
    for (NodeListener listener : node.listeners()) {
      open.put(
          listener.name(),
          new Endpoint(
              listener.bindAddress().port(),
              listener.protocol().orElse(SecurityProtocol.PLAINTEXT),
              listener.requiresClientCertificate(),
              listener
                  .advertisedAddress()
                  .flatMap(
                      address -> internal.map(own -> externalBootstrapAddress(address, own, node)))
                  .orElse("")));
    }
    return new NodeListeners(
        open,
        node.listeners().stream()
            .filter(listener -> node.declaredConfig()
                .findExplicit(listener.prefixedPropertyName("ssl.keystore.certificate.chain"))
                .isPresent())
            .map(NodeListener::name)
            .collect(Collectors.toSet()),
        interBroker,
        node.declaredConfig().listValue("controller.listener.names").orElse(List.of()).stream()
            .findFirst()
            .orElse(""),
        IndexedBundle.configLocationOf(node));
  }

  /**
   * Derives the external bootstrap address from a broker's advertised address by removing its pod
   * name prefix or port offset.
   */
  private static String externalBootstrapAddress(
      ListenerAddress advertisedAddress, ListenerAddress internalAddress, KafkaNode node) {
    if (advertisedAddress.host().equals(internalAddress.host())) {
      return "";
    }
    String pod = node.podName() + ".";
    return advertisedAddress.host().startsWith(pod)
        ? advertisedAddress.host().substring(pod.length()) + ":" + advertisedAddress.port()
        : advertisedAddress.host() + ":"
            + (advertisedAddress.port() - 1 - node.nodeId().orElse(0));
  }

  /** Returns the external host names that the nodes' certificate must contain. */
  Set<String> externalHostNames() {
    return listenersByName.entrySet().stream()
        .filter(listener -> !namesWithCustomCertificate.contains(listener.getKey()))
        .map(Map.Entry::getValue)
        .filter(each -> each.protocol().isEncrypted() && !each.externalAddress().isEmpty())
        .map(listener ->
            listener.externalAddress().substring(0, listener.externalAddress().lastIndexOf(':')))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the name of the listener used to reach Kafka nodes with the given role. */
  String listenerNameFor(Role role) {
    return role == Role.BROKER ? interBroker : controller;
  }

  /** Returns whether the named listener is identical on both nodes. */
  boolean hasSameListener(String name, NodeListeners other) {
    return Objects.equals(other.listenersByName.get(name), listenersByName.get(name));
  }

  /** Describes a listener for a message. */
  String describeListener(String name) {
    return "%s (%s)".formatted(name, listenersByName.get(name));
  }
}
