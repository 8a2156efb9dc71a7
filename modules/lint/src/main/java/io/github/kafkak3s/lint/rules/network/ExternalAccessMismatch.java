package io.github.kafkak3s.lint.rules.network;

import static io.github.kafkak3s.core.diagnostics.Severity.ERROR;
import static io.github.kafkak3s.core.diagnostics.Severity.INFO;
import static io.github.kafkak3s.core.diagnostics.Severity.WARNING;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.ListenerAddress;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ExternalAccess;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.Route;
import io.github.kafkak3s.manifests.dns.HostSyntax;
import io.github.kafkak3s.manifests.dns.ResolvedHost;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * KK5017: reports external access that does not match the advertised listeners. After the bootstrap
 * request, clients connect to the advertised address.
 */
public final class ExternalAccessMismatch implements LintRule {
  static final String ROUTE_UNUSABLE_CONSEQUENCE = "no Kafka client can connect through this route";

  private static final String CLIENTS_CONNECT_CONSEQUENCE =
      "after the bootstrap request, external clients try to connect to the advertised address";

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    List<Route> routes = Route.findAll(bundle);
    for (KafkaCluster cluster : bundle.clusters()) {
      Map<String, ForwardedListener> forwarded = new LinkedHashMap<>();
      for (KafkaNode node : cluster.brokers()) {
        List<ExternalAccess> accesses = findClientAccesses(bundle, routes, node);
        boolean isReported = false;
        for (ExternalAccess access : accesses) {
          if (isForwardedFromLocalhost(cluster, node, access, accesses)) {
            forwarded
                .computeIfAbsent(
                    access.listener().name(), name -> new ForwardedListener(node, new TreeSet<>()))
                .addPortsOf(access);
          } else if (!isReported && !mayWorkForExternalClients(bundle, node, access, accesses)) {
            reportUnusableAdvertisedAddress(bundle, node, access, reporter);
            isReported = true;
          }
        }
        for (NodeListener listener : isReported ? List.<NodeListener>of() : node.listeners()) {
          checkAdvertisedAddress(bundle, routes, node, listener, reporter);
        }
      }
      forwarded.forEach(
          (listener, each) -> reportForwardedListener(bundle, listener, each, reporter));
    }
    for (KafkaNode node : bundle.firstNodePerWorkload()) {
      for (ExternalAccess route : ExternalAccess.httpRoutesTo(bundle, routes, node)) {
        reportHttpRoute(node, route, reporter);
      }
      for (ExternalAccess access : findClientAccesses(bundle, routes, node)) {
        if (access.object().hasKind("IngressRouteTCP")) {
          checkTraefikRoute(access, reporter);
          TraefikHostCheck.check(access.object(), routes, reporter);
        }
      }
    }
    checkGatewayRoutes(bundle, routes, reporter);
    new RouteBackendCheck(bundle, routes, reporter).check();
  }

  private static void checkGatewayRoutes(
      ManifestModel bundle, List<Route> routes, Reporter reporter) {
    for (Route route : routes) {
      if (route.object().kind().matches("TLSRoute|TCPRoute")) {
        bundle.nodes().stream()
            .flatMap(node -> findClientAccesses(bundle, List.of(route), node).stream())
            .filter(access -> access.object().equals(route.object()))
            .findFirst()
            .ifPresent(access -> {
              new GatewayRouteCheck(route, access.listener(), reporter).check();
              TraefikHostCheck.checkHostsHaveDots(
                  route.object(), "hostnames", route.sniHostNames(), reporter);
            });
      }
    }
  }

  /**
   * A listener that is advertised as localhost.
   *
   * @param firstBroker the first broker that has the listener
   * @param ports the ports that must be forwarded from the client's computer
   */
  private record ForwardedListener(KafkaNode firstBroker, SortedSet<Integer> ports) {
    void addPortsOf(ExternalAccess access) {
      ports.add(access.listener().advertisedAddress().orElseThrow().port());
      if (access.port() > 0) {
        ports.add(access.port());
      }
    }
  }

  /**
   * Returns whether a listener is reachable through ports forwarded from localhost, as with k3d and
   * kind.
   */
  private static boolean isForwardedFromLocalhost(
      KafkaCluster cluster, KafkaNode node, ExternalAccess access, List<ExternalAccess> accesses) {
    NodeListener listener = access.listener();
    return listener.isAdvertisedAsLocalhost()
        && (cluster.isSingleNode() || !node.mayBeInterNodeListener(listener))
        && accesses.stream()
            .filter(each -> each.listener().equals(listener))
            .anyMatch(each -> each.port() == 0
                || each.port() == listener.advertisedAddress().orElseThrow().port());
  }

  private static void reportForwardedListener(
      ManifestModel bundle, String listener, ForwardedListener forwarded, Reporter reporter) {
    reporter
        .at(
            forwarded.firstBroker.advertisedListenersLocation(),
            "the listener %s is advertised as localhost, so clients can connect only from a computer that forwards these ports: %s"
                .formatted(listener, formatPorts(forwarded.ports)))
        .severity(INFO)
        .help("to let other computers connect, " + advertiseHelp(bundle, listener))
        .about(listener);
  }

  private static String formatPorts(SortedSet<Integer> ports) {
    int first = ports.first();
    int last = ports.last();
    if (ports.size() > 2 && last - first == ports.size() - 1) {
      return first + " to " + last;
    }
    return Texts.joinWithAnd(ports.stream().map(String::valueOf).toList());
  }

  /**
   * Returns help text for advertising an external address. For generated bundles, the text names
   * the field in kafka.yaml.
   */
  static String advertiseHelp(ManifestModel bundle, String listener) {
    return bundle.context().isGenerated()
        ? "set expose.host of the listener %s in kafka.yaml to a name or address that external clients can connect to"
            .formatted(listener)
        : "advertise a name or address that external clients can connect to";
  }

  /**
   * Returns the Services, routes and host ports through which external clients reach a broker's
   * listeners.
   */
  static List<ExternalAccess> findClientAccesses(
      ManifestModel bundle, List<Route> routes, KafkaNode node) {
    List<ExternalAccess> all = ExternalAccess.findPathsTo(bundle, routes, node);
    // A hostPort may be meant for other brokers or be left over from a conversion tool. Count it as
    // external access only if no listener advertises an external host.
    boolean isHostless = !node.workload().isOnHostNetwork()
        && all.stream()
            .map(ExternalAccess::listener)
            .allMatch(
                each -> node.mayBeInterNodeListener(each) || node.advertisesPodHostName(each));
    return all.stream()
        .filter(each -> !each.listener().isController())
        .filter(each -> each.type() != ExternalAccess.Type.HOST
            || isHostless && !node.mayBeInterNodeListener(each.listener()))
        // Skip an Ingress without ssl-passthrough, because the behaviour of its controller is then
        // unknown.
        .filter(each -> !each.object().hasKind("Ingress") || each.port() > 0)
        .toList();
  }

  private static void reportHttpRoute(KafkaNode node, ExternalAccess route, Reporter reporter) {
    reporter
        .at(
            route.object(),
            route.location(),
            "%s routes HTTP to the listener %s of %s, which uses Kafka's protocol"
                .formatted(
                    route.object().quotedName(),
                    route.listener().name(),
                    node.workload().quotedName()))
        .consequence("no Kafka client can connect, because the proxy accepts only HTTP")
        .help(
            "expose Kafka with a NodePort or LoadBalancer Service, an IngressRouteTCP or a TLSRoute instead");
  }

  /**
   * Checks the TLS settings of a Traefik route. A route with {@code tls} receives only TLS
   * connections, and Traefik can match a host name only on TLS connections.
   */
  private static void checkTraefikRoute(ExternalAccess access, Reporter reporter) {
    YamlNode spec = access.object().node().at("spec");
    NodeListener listener = access.listener();
    boolean isPassedOn = spec.textAt("tls", "passthrough").equals("true");
    boolean isByHost = spec.at("tls") == null
        && spec.itemsAt("routes").stream()
            .allMatch(route -> route.textAt("match").matches("HostSNI\\(`[^*]+`\\)"));
    // Do not treat TLS as terminated if a backend service sets tls or serversTransport, because
    // Traefik can then open its own TLS connection to the broker.
    boolean isTerminated = spec.at("tls") instanceof YamlMap
        && spec.textAt("tls", "passthrough").matches("|false")
        && spec.itemsAt("routes").stream()
            .flatMap(route -> route.itemsAt("services").stream())
            .allMatch(each ->
                each.textAt("tls").matches("|false") && each.at("serversTransport") == null);
    if (listener.protocol().isPresent()
        && (isByHost || (listener.isEncrypted() ? isTerminated : isPassedOn))) {
      String fault = isByHost
          ? "matches on a host name, but the route has no tls section"
          : (isTerminated ? "terminates TLS" : "passes TLS through") + ", but the listener uses "
              + listener.protocol().get();
      reporter
          .at(
              access.object(),
              access.location(),
              "%s for the listener %s %s"
                  .formatted(access.object().quotedName(), listener.name(), fault))
          .consequence(ROUTE_UNUSABLE_CONSEQUENCE)
          .help(
              listener.isEncrypted()
                  ? "set tls: {passthrough: true} in the route"
                  : "enable TLS on the listener, and set tls: {passthrough: true} in the route. If you do not want TLS, match HostSNI(`*`) and give each broker its own Traefik entry point");
    }
  }

  /**
   * Reports an advertised port or host that no Service or route exposes. KK5010 covers ports in the
   * NodePort range.
   */
  private static void checkAdvertisedAddress(
      ManifestModel bundle,
      List<Route> routes,
      KafkaNode node,
      NodeListener listener,
      Reporter reporter) {
    List<ExternalAccess> accesses = ExternalAccess.findPathsTo(bundle, routes, node).stream()
        .filter(each -> each.listener().equals(listener))
        .toList();
    ListenerAddress address = listener.advertisedAddress().orElse(null);
    if (address == null
        || listener.isController()
        || accesses.stream().noneMatch(each -> each.type() != ExternalAccess.Type.HOST)
        || !bundle.set().hasAllObjectsOfKind("Service")
        || node.advertisesPodHostName(listener)
        || listener.isAdvertisedAsLocalhost()
        || bundle.dns().resolve(address.host(), node.namespace()).isClusterInternal()
        || address.host().isEmpty() && node.mayBeInterNodeListener(listener)
        || mayBeExposedThroughProxy(bundle, address.port())) {
      return;
    }
    ExternalAccess access = accesses.get(0);
    if (accesses.stream().anyMatch(each -> mayExposePort(each, address.port()))) {
      if (reporter.hasAllObjectsOfKind(access.object().kind())
          && lacksRouteForHost(routes, accesses, address.host())) {
        reporter
            .at(
                node.advertisedListenersLocation(),
                "the listener %s of %s is advertised as %s, but no route matches that host name"
                    .formatted(listener.name(), node.podName(), address.host()))
            .consequence(CLIENTS_CONNECT_CONSEQUENCE + ", which leads to no broker")
            .help(
                "add a route from that host name to this broker, or advertise the host name of the broker's existing route")
            .related(access.location(), "the listener is exposed here")
            .about(listener.name());
      }
      return;
    }
    // If the advertised port looks deliberately chosen, a router or load balancer outside these
    // manifests may forward it, so the finding is only a warning.
    boolean isChosen = access.type() == ExternalAccess.Type.NODE_PORT
        && (address.port() != listener.bindAddress().port()
            || address.host().endsWith(".docker.internal"));
    reporter
        .at(
            access.object(),
            node.advertisedListenersLocation(),
            "the listener %s of %s is advertised with port %s, but %s opens port %s"
                .formatted(
                    listener.name(),
                    node.podName(),
                    address.port(),
                    access.object().quotedName(),
                    access.port()))
        .severity(isChosen ? WARNING : ERROR)
        .consequence(
            "after the bootstrap request, external clients try to connect to the advertised port, which leads to no broker")
        .help("advertise " + (address.host().isEmpty() ? "port " : address.host() + ":")
            + access.port()
            + (UnresolvableAdvertisedHost.hasPeers(bundle, node)
                ? ". Also expose a separate port or host name for each of the other brokers"
                : ""))
        .related(access.location(), "the listener is exposed here")
        .about(listener.name());
  }

  /**
   * Returns whether no proxy route matches the given host name. Proxies route by this name, which
   * clients send as the TLS server name (SNI).
   */
  private static boolean lacksRouteForHost(
      List<Route> routes, List<ExternalAccess> accesses, String host) {
    return host.matches("[a-z0-9.-]*[a-z]")
        && accesses.stream().allMatch(each -> each.type() == ExternalAccess.Type.ROUTE)
        && routes.stream()
            .filter(route -> !route.isHttp())
            .map(Route::sniHostNames)
            .noneMatch(names -> names.isEmpty() || names.contains(host));
  }

  /**
   * Returns whether a Service, route or host port may expose the given port. A LoadBalancer Service
   * also exposes node ports.
   */
  private static boolean mayExposePort(ExternalAccess access, int port) {
    return access.port() == 0
        || access.port() == port
        || access.object().hasKind("Service") && NodePortRange.isInNodePortRange(port);
  }

  /**
   * Returns whether an external Service exposes the port for pods that do not run Kafka. Those pods
   * may proxy the connections to Kafka.
   */
  private static boolean mayBeExposedThroughProxy(ManifestModel bundle, int port) {
    return bundle.services().stream()
        .filter(service ->
            service.isExternal() && bundle.kafkaWorkloads().stream().noneMatch(service::selects))
        .anyMatch(service -> service.ports().stream().anyMatch(each -> each.port() == port));
  }

  /**
   * Returns whether external clients may be able to use at least one listener that the Service or
   * route exposes. One usable listener is enough, because the remaining ports may be meant for
   * other brokers.
   */
  private static boolean mayWorkForExternalClients(
      ManifestModel bundle, KafkaNode node, ExternalAccess access, List<ExternalAccess> accesses) {
    return accesses.stream()
        .filter(each -> each.object().equals(access.object()))
        .anyMatch(each -> mayWorkForExternalClients(bundle, node, each.listener()));
  }

  /**
   * Returns whether a listener's advertised address may work for external clients. Also returns
   * true if an inter-broker listener is advertised as localhost, because KK5002 already reports
   * that case, as well as bare pod names.
   */
  private static boolean mayWorkForExternalClients(
      ManifestModel bundle, KafkaNode node, NodeListener listener) {
    if (node.advertisesPodHostName(listener)) {
      // The pod's own host name is usable from outside only with hostNetwork, which gives the pod
      // the host name of its Kubernetes node.
      return node.workload().isOnHostNetwork();
    }
    if (isPodIp(node, listener) || isUnadvertised(node, listener)) {
      return false;
    }
    String host = listener.advertisedAddress().map(ListenerAddress::host).orElse("");
    ResolvedHost target = bundle.dns().resolve(host, node.namespace());
    return target.kind() == ResolvedHost.Kind.LOOPBACK
        ? UnresolvableAdvertisedHost.hasPeers(bundle, node) && node.mayBeInterNodeListener(listener)
        : !target.isClusterInternal();
  }

  private static boolean isPodIp(KafkaNode node, NodeListener listener) {
    return listener.isAdvertisedByPodIp() && !node.workload().isOnHostNetwork();
  }

  /**
   * Returns whether a listener is missing from {@code advertised.listeners}. The inter-broker
   * listener is excluded, because Kafka exits if it is missing and KK5012 reports that case.
   */
  private static boolean isUnadvertised(KafkaNode node, NodeListener listener) {
    return listener.advertisedAddress().isEmpty()
        && !node.mayBeInterNodeListener(listener)
        && node.declaredConfig().isComplete()
        && node.declaredConfig()
            .findExplicit("advertised.listeners")
            .filter(option ->
                option.value().isPresent() && !option.parseListenerAddresses().isEmpty())
            .isPresent();
  }

  private static void reportUnusableAdvertisedAddress(
      ManifestModel bundle, KafkaNode node, ExternalAccess access, Reporter reporter) {
    NodeListener listener = access.listener();
    ListenerAddress address = listener.advertisedAddress().orElse(listener.bindAddress());
    // In a generated bundle, the address shows whether kafka.yaml exposes the listener, because an
    // unexposed listener is advertised with the pod's own name and port.
    boolean isExposed = bundle.context().isGenerated()
        ? address.port() != listener.bindAddress().port()
            || !bundle.dns().resolve(address.host(), "").refersTo(node.workload())
        : address.host().isEmpty() && !node.mayBeInterNodeListener(listener);
    String fault = address.host().isEmpty()
        ? "advertised without a host, so Kafka uses the pod's name"
        : "advertised as " + address.host() + ":" + address.port();
    boolean mayWork = HostSyntax.isLoopback(address.host());
    String consequence = mayWork
        ? CLIENTS_CONNECT_CONSEQUENCE
            + ". This works only on a computer that forwards the port to the cluster, for example with k3d or kind"
        : CLIENTS_CONNECT_CONSEQUENCE + ", which they cannot resolve";
    if (isUnadvertised(node, listener)) {
      fault = "not in advertised.listeners";
      consequence = "external clients receive metadata that lists no brokers";
    } else if (isPodIp(node, listener)) {
      fault = "advertised as the IP address of the pod";
      consequence = CLIENTS_CONNECT_CONSEQUENCE + ", which leads to no broker";
      // The address may still work, because some clouds make pod IP addresses reachable from
      // outside the cluster.
      mayWork = address.port() == listener.bindAddress().port()
          && (access.type() != ExternalAccess.Type.NODE_PORT
              || node.mayBeInterNodeListener(listener));
    }
    reporter
        .at(
            access.object(),
            node.advertisedListenersLocation(),
            "%s exposes the listener %s of %s to external clients, but that listener is %s"
                .formatted(access.object().quotedName(), listener.name(), node.podName(), fault))
        .severity(mayWork ? WARNING : ERROR)
        .consequence(consequence)
        .help(
            isExposed
                ? advertiseHelp(bundle, listener.name())
                : bundle.context().isGenerated()
                    ? "remove the Service or route, and set expose on a listener in kafka.yaml instead"
                    : "add a listener for external clients, and point the Service to it. Advertise that listener with an address and port that external clients can reach")
        .related(access.location(), "the listener is exposed here")
        .about(listener.name());
  }
}
