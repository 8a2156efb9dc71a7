package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.kafka.ListenerAddress;
import io.github.kafkak3s.manifests.ExternalAccess;
import io.github.kafkak3s.manifests.dns.HostSyntax;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Builds a listener's {@code expose} field. That field can only express a single host with a
 * bootstrap port, followed by one port per broker in node id order.
 */
final class ExposeFields {
  private ExposeFields() {}

  /** The external address of a broker. */
  record Address(String host, int port) {}

  /**
   * Returns {@code expose} fields that preserve each broker's external port, or an empty map if
   * kafka.yaml cannot express the ports.
   */
  static Map<String, Object> fromBrokerAddresses(ExternalAccess access, List<KafkaNode> brokers) {
    String type = switch (access.type()) {
      case NODE_PORT -> "NodePort";
      case ADDRESS -> "LoadBalancer";
      default -> "";
    };
    Map<Integer, Address> addresses = new TreeMap<>();
    for (KafkaNode broker : brokers) {
      Optional<ListenerAddress> advertised = broker.listeners().stream()
          .filter(listener -> listener.name().equals(access.listener().name()))
          .flatMap(listener -> listener.advertisedAddress().stream())
          .filter(each -> isExternalHost(each.host()))
          .findFirst();
      if (type.isEmpty() || advertised.isEmpty() || broker.nodeId().isEmpty()) {
        return Map.of();
      }
      ListenerAddress address = advertised.get();
      addresses.put(broker.nodeId().get(), new Address(address.host(), address.port()));
    }
    return fromBrokerAddresses(type, addresses);
  }

  /**
   * Returns {@code expose} fields that preserve each broker's external port, or an empty map if the
   * ports do not follow the node ids.
   *
   * @param brokers the external addresses, keyed by node id
   */
  static Map<String, Object> fromBrokerAddresses(String type, Map<Integer, Address> brokers) {
    List<Integer> starts = brokers.entrySet().stream()
        .map(broker -> broker.getValue().port() - broker.getKey() - 1)
        .distinct()
        .toList();
    return starts.size() == 1 && starts.get(0) > 0
        ? of(type, brokers.values().iterator().next().host(), starts.get(0))
        : Map.of();
  }

  /**
   * Returns whether an {@code expose} field assigns the given NodePort to a broker.
   *
   * @param id the broker's node id, or -1 for the bootstrap Service
   */
  static boolean keepsNodePort(Map<String, Object> expose, int id, String nodePort) {
    return "NodePort".equals(expose.get("type"))
        && expose.get("port") instanceof Integer bootstrap
        && nodePort.equals(Integer.toString(bootstrap + 1 + id));
  }

  static Map<String, Object> of(String type, String host, int port) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("type", type);
    fields.put("host", host);
    fields.put("port", port);
    return fields;
  }

  /**
   * Returns a comment that explains how to expose an external listener that was imported as an
   * internal listener.
   *
   * @param isEncrypted whether the listener uses TLS, which external access requires (KK8001)
   */
  static String unexposedListenerComment(String access, boolean isEncrypted) {
    return "Only pods can connect to the external listener " + access + ". Add "
        + (isEncrypted ? "" : "tls, authentication and ")
        + "expose to make it reachable from outside Kubernetes. Under expose, set the"
        + " host that its clients connect to.";
  }

  /** Returns whether a host can be resolved outside of Kubernetes. */
  private static boolean isExternalHost(String host) {
    return switch (HostSyntax.classify(host)) {
      case IPV4, IPV6 -> true;
      case NAME -> host.contains(".") && !host.contains(".svc");
      default -> false;
    };
  }
}
