package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.core.kafka.ListenerAddress;
import io.github.kafkak3s.core.kafka.SecurityProtocol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Parses the listeners of a Kafka node from its configuration. */
public final class ListenerReader {
  private ListenerReader() {}

  /**
   * Returns the listeners, or an empty list if they are unknown or malformed.
   *
   * @param podIpListeners the names of the listeners that are advertised by the IP address of the
   *     pod
   */
  static List<NodeListener> read(KafkaNodeConfig options, Set<String> podIpListeners) {
    List<ListenerAddress> bound = parseAddresses(options, "listeners");
    Map<String, ListenerAddress> advertised = new LinkedHashMap<>();
    for (ListenerAddress address : parseAddresses(options, "advertised.listeners")) {
      advertised.putIfAbsent(address.name(), address);
    }
    Set<String> controllers = new HashSet<>();
    for (String name : options.listValue("controller.listener.names").orElse(List.of())) {
      controllers.add(name.toUpperCase(Locale.ROOT));
    }
    Optional<NodeProperty> map = options.findExplicit("listener.security.protocol.map");
    Map<String, SecurityProtocol> protocols = parseProtocolMap(options);
    List<NodeListener> listeners = new ArrayList<>();
    for (ListenerAddress address : bound) {
      boolean isController = controllers.contains(address.name());
      // If the protocol map is unset, Kafka maps controller listeners to PLAINTEXT (KIP-631).
      SecurityProtocol unmapped = isController && map.isEmpty() ? SecurityProtocol.PLAINTEXT : null;
      Optional<SecurityProtocol> protocol =
          Optional.ofNullable(protocols.getOrDefault(address.name(), unmapped));
      listeners.add(new NodeListener(
          address.name(),
          address,
          Optional.ofNullable(advertised.get(address.name())),
          podIpListeners.contains(address.name()),
          isController,
          protocol,
          SslClientAuth.of(options, address.name(), protocol)));
    }
    return List.copyOf(listeners);
  }

  private static List<ListenerAddress> parseAddresses(KafkaNodeConfig options, String name) {
    return options.findOrDefault(name).map(NodeProperty::parseListenerAddresses).orElse(List.of());
  }

  /** Returns the security protocol of each listener, keyed by upper-case listener name. */
  public static Map<String, SecurityProtocol> parseProtocolMap(KafkaNodeConfig options) {
    Map<String, SecurityProtocol> protocols = new HashMap<>();
    for (String pair : options.listValue("listener.security.protocol.map").orElse(List.of())) {
      int colon = pair.indexOf(':');
      Optional<SecurityProtocol> protocol = SecurityProtocol.findByName(pair.substring(colon + 1));
      if (colon > 0 && protocol.isPresent()) {
        protocols.put(pair.substring(0, colon).trim().toUpperCase(Locale.ROOT), protocol.get());
      }
    }
    return protocols;
  }
}
