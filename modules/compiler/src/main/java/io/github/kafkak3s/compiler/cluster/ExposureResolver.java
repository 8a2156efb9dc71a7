package io.github.kafkak3s.compiler.cluster;

import static io.github.kafkak3s.core.diagnostics.InputRules.MISSING_FIELD;
import static io.github.kafkak3s.core.diagnostics.InputRules.WRONG_TYPE;

import io.github.kafkak3s.compiler.spec.ExposeSpec;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.ListenerSpec;
import io.github.kafkak3s.compiler.spec.ListenerTls;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.TargetSpec;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.Role;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Resolves the addresses and ports of external access. */
record ExposureResolver(KafkaSpec spec, Findings findings) {
  private static final int HTTPS_PORT = 443;

  /**
   * The start of the node port range. Kubernetes prefers ports from 30086 upwards for automatic
   * assignment (ServiceNodePortStaticSubrange).
   */
  private static final int FIRST_NODE_PORT = 30_000;

  private static final int LAST_NODE_PORT = 32_767;
  private static final int LAST_PORT = 65_535;

  /** Resolves the {@code expose} field of a listener. */
  Exposure resolve(ListenerSpec listener, boolean isEncrypted) {
    Located<ExposeSpec> located = listener.get(ListenerSpec.EXPOSE);
    ExposeSpec expose = located.value();
    ExposureType type = switch (expose.value(ExposeSpec.TYPE)) {
      case NODE_PORT -> ExposureType.NODE_PORT;
      case LOAD_BALANCER -> isServedByK3s() ? ExposureType.SERVICE_LB : ExposureType.LOAD_BALANCER;
      case TRAEFIK -> ExposureType.TRAEFIK;
      case TLS_ROUTE -> ExposureType.TLS_ROUTE;
    };
    if (listener.value(ListenerSpec.FOR) != ListenerSpec.Purpose.CLIENTS) {
      findings.add(
          WRONG_TYPE,
          located.location(),
          "this listener has an \"expose\" field, but only client listeners can be "
              + "exposed outside Kubernetes",
          "set \"for: clients\" on the listener, or remove its \"expose\" field");
    }
    if (type == ExposureType.TRAEFIK && !isEncrypted) {
      findings.add(
          MISSING_FIELD,
          expose.get(ExposeSpec.TYPE).location(),
          "a listener with expose.type Traefik needs TLS, because Traefik routes by the host "
              + "name in the TLS handshake (SNI)",
          "add spec.tls, or set expose.type to NodePort");
    }
    if (type == ExposureType.TLS_ROUTE && !isEncrypted) {
      findings.add(
          MISSING_FIELD,
          expose.get(ExposeSpec.TYPE).location(),
          "a listener with expose.type TLSRoute needs TLS, because the Gateway routes by the "
              + "host name in the TLS handshake (SNI)",
          "add spec.tls, or set expose.type to NodePort");
    }
    if (type != ExposureType.TLS_ROUTE && expose.find(ExposeSpec.GATEWAY).isPresent()) {
      findings.add(
          WRONG_TYPE,
          expose.get(ExposeSpec.GATEWAY).location(),
          "expose.gateway has no effect unless expose.type is TLSRoute",
          "set expose.type to TLSRoute, or remove expose.gateway");
    }
    if (type == ExposureType.NODE_PORT && expose.find(ExposeSpec.PORT).isEmpty()) {
      findings.add(
          MISSING_FIELD,
          located.location(),
          "this listener is exposed through node ports, but expose.port is missing",
          "set expose.port to the node port that clients use to bootstrap. It must be 30000 or higher");
    }
    int defaultPort = switch (type) {
      case NODE_PORT -> 0;
      case SERVICE_LB, LOAD_BALANCER -> listener.value(ListenerSpec.PORT);
      case TRAEFIK, TLS_ROUTE -> HTTPS_PORT;
    };
    Exposure exposure = new Exposure(
        type,
        expose.value(ExposeSpec.HOST),
        expose.optionalValue(ExposeSpec.PORT).orElse(defaultPort),
        listener.optionalValue(ListenerSpec.TLS).flatMap(ListenerTls::secret).map(Located::value),
        expose.optionalValue(ExposeSpec.GATEWAY));
    if (!exposure.brokersShareHost() && exposure.isHostIpAddress()) {
      findings.add(
          WRONG_TYPE,
          expose.get(ExposeSpec.HOST).location(),
          ("expose.host must be a DNS name instead of the address %s, because each broker gets a"
                  + " subdomain of it")
              .formatted(exposure.host()),
          "write a name such as kafka.example.com, with DNS entries for it and *.kafka.example.com");
    }
    return exposure;
  }

  private boolean isServedByK3s() {
    return spec.find(KafkaSpec.TARGET)
        .flatMap(target -> target.value().optionalValue(TargetSpec.LOAD_BALANCER))
        .filter(server -> !server.equals("servicelb"))
        .isEmpty();
  }

  /** Reports external ports that are out of range or are used by more than one listener. */
  void checkExternalPorts(List<Listener> listeners, List<Pool> pools) {
    Map<String, String> opened = new HashMap<>();
    for (Listener listener : listeners) {
      Exposure exposure = listener.exposure().filter(Exposure::brokersShareHost).orElse(null);
      if (exposure != null && exposure.port() > 0) {
        List<Integer> ports = new ArrayList<>(List.of(exposure.port()));
        for (ClusterNode broker : Pool.nodesOf(pools, Role.BROKER)) {
          ports.add(exposure.portOf(broker.id()));
        }
        checkListenerPorts(
            listener.name(), exposure.type() == ExposureType.NODE_PORT, ports, opened);
      }
    }
  }

  private void checkListenerPorts(
      String name, boolean isNodePort, List<Integer> ports, Map<String, String> usedPorts) {
    ExposeSpec expose =
        spec.value(KafkaSpec.LISTENERS).get(name).value().value(ListenerSpec.EXPOSE);
    Optional<Located<Integer>> written = expose.find(ExposeSpec.PORT);
    SourceLocation location =
        written.map(Located::location).orElse(expose.get(ExposeSpec.TYPE).location());
    int lowest = isNodePort ? FIRST_NODE_PORT : 1;
    int highest = isNodePort ? LAST_NODE_PORT : LAST_PORT;
    String shown = "%s to %s".formatted(ports.get(0), Collections.max(ports));
    if (ports.get(0) < lowest || Collections.max(ports) > highest) {
      findings.add(
          WRONG_TYPE,
          location,
          ("listener %s needs the external ports %s (one for bootstrap and one per broker), but "
                  + "only ports from %s to %s are allowed")
              .formatted(name, shown, lowest, highest),
          isNodePort ? "set expose.port to 30000" : "set expose.port to a lower port");
      return;
    }
    Set<String> others = new TreeSet<>();
    for (int port : ports) {
      String other = usedPorts.putIfAbsent((isNodePort ? "node port " : "") + port, name);
      if (other != null) {
        others.add(other);
      }
    }
    if (!others.isEmpty()) {
      findings.add(
          WRONG_TYPE,
          location,
          "listener %s needs the external ports %s, which overlap the ports of listener %s"
              .formatted(name, shown, String.join(", ", others)),
          "choose another expose.port. A listener uses that port for bootstrap, and the ports "
              + "after it for the brokers, one port each");
    }
  }
}
