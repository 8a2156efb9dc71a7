package io.github.kafkak3s.manifests;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Ports;
import io.github.kafkak3s.manifests.objects.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An object that configures a proxy to forward external connections to Services: a Traefik route, a
 * Gateway API route, an Ingress, or the TCP services ConfigMap of ingress-nginx.
 *
 * @param isHttp whether the proxy accepts only HTTP
 * @param targets the Service ports that the route forwards to
 */
public record Route(K8sObject object, boolean isHttp, List<Target> targets) {
  private static final Set<String> HTTP_ROUTE_KINDS =
      Set.of("Ingress", "IngressRoute", "HTTPRoute");
  private static final Set<String> TCP_ROUTE_KINDS =
      Set.of("IngressRouteTCP", "TCPRoute", "TLSRoute", "TCPIngress");

  private static final Map<String, Integer> TRAEFIK_DEFAULT_PORTS =
      Map.of("web", 80, "websecure", 443);

  /** Annotation keywords that make ingress controllers forward raw TCP connections. */
  private static final List<String> PASSTHROUGH_KEYWORDS = List.of("passthrough", "tcp", "stream");

  /** The syntax of an ingress-nginx TCP service entry (see "Exposing TCP and UDP services"). */
  private static final Pattern NGINX_TCP_ENTRY =
      Pattern.compile("([a-z0-9-]{1,63})/([a-z0-9-]{1,63}):([a-z0-9-]{1,15})(:PROXY)?(:PROXY)?");

  /**
   * A Service port that a route forwards to.
   *
   * @param namespace the Service's namespace
   * @param service the Service's name; empty if the backend is not a Service
   * @param port the port's number or name
   * @param proxyPorts the external ports of the proxy that forward to this port; 0 represents an
   *     unknown port
   * @param hostNames the SNI host names that select this target, which may begin with a wildcard;
   *     empty if the route has none
   * @param location the source location where the route refers to the Service
   */
  public record Target(
      String namespace,
      String service,
      String port,
      List<Integer> proxyPorts,
      List<String> hostNames,
      SourceLocation location) {
    /** Returns whether this target is the given port of the given Service. */
    public boolean refersTo(Service candidate, Service.Port servicePort) {
      return service.equals(candidate.name())
          && K8sObject.mayBeSameNamespace(namespace, candidate.object().namespace())
          && (port.equals(servicePort.name()) && !port.isEmpty()
              || Ports.parsePort(port) == servicePort.port() && servicePort.port() > 0);
    }
  }

  /** Returns the routes of a bundle, in order. */
  public static List<Route> findAll(ManifestModel bundle) {
    List<Route> routes = new ArrayList<>();
    for (K8sObject object : bundle.set().objects()) {
      boolean isHttp = HTTP_ROUTE_KINDS.contains(object.kind());
      if (isHttp || TCP_ROUTE_KINDS.contains(object.kind())) {
        routes.add(new Route(
            object,
            isHttp && !isPassthrough(object),
            parseTargets(object, findProxyPorts(object, bundle.set()))));
      } else if (object.hasKind("ConfigMap")) {
        parseNginxTcpServices(object).ifPresent(routes::add);
      }
    }
    return List.copyOf(routes);
  }

  /**
   * Returns the SNI host names that this route is restricted to. Returns an empty list if the route
   * is not restricted to a fixed list of names.
   */
  public List<String> sniHostNames() {
    YamlNode node = object.node();
    List<String> names = new ArrayList<>(node.textsAt("spec", "hostnames"));
    node.itemsAt("spec", "routes").forEach(rule -> names.addAll(hostSniNames(rule)));
    if (isSslPassthrough(object) && node.at("spec", "defaultBackend") == null) {
      node.itemsAt("spec", "rules").forEach(rule -> names.add(rule.textAt("host")));
    }
    return names.stream().allMatch(name -> name.matches("[a-z0-9.-]+")) ? names : List.of();
  }

  /** Returns whether a host name matches a route's host, which may begin with {@code *.}. */
  public static boolean matchesHost(String pattern, String host) {
    return pattern.startsWith("*.") ? host.endsWith(pattern.substring(1)) : pattern.equals(host);
  }

  /** Returns the names in the match of a Traefik rule. Other matchers are returned unparsed. */
  private static List<String> hostSniNames(YamlNode rule) {
    return Stream.of(rule.textAt("match").split("\\|\\|", -1))
        .map(match -> match.strip().replaceFirst("^HostSNI\\(`(.*)`\\)$", "$1"))
        .toList();
  }

  private static boolean isPassthrough(K8sObject object) {
    String told = object.annotations().toString().toLowerCase(Locale.ROOT);
    return PASSTHROUGH_KEYWORDS.stream().anyMatch(told::contains);
  }

  /** Returns the proxy ports that a route is attached to; 0 means an unknown port. */
  private static List<Integer> findProxyPorts(K8sObject route, ManifestSet set) {
    List<Integer> ports = new ArrayList<>();
    for (YamlNode entryPoint : route.node().itemsAt("spec", "entryPoints")) {
      ports.add(traefikEntryPointPort(entryPoint.textAt(), set));
    }
    for (GatewayParent parent : GatewayParent.findAll(route, set)) {
      // Skip Traefik Gateways, because they list Traefik's container ports rather than the external
      // ports of its Service.
      List<Integer> own = parent.isTraefik()
          ? List.of()
          : parent.listeners().stream()
              .map(listener -> Ports.parsePort(listener.textAt("port")))
              .toList();
      ports.addAll(own.isEmpty() ? List.of(0) : own);
    }
    return ports.isEmpty() ? List.of(isSslPassthrough(route) ? 443 : 0) : ports;
  }

  private static boolean isSslPassthrough(K8sObject route) {
    return route.hasKind("Ingress") && route.annotations().toString().contains("ssl-passthrough");
  }

  /**
   * Returns the exposed port of a Traefik entry point, from the values of the K3s Traefik chart.
   */
  private static int traefikEntryPointPort(String entryPoint, ManifestSet set) {
    int port = TRAEFIK_DEFAULT_PORTS.getOrDefault(entryPoint, 0);
    for (K8sObject object : set.objects()) {
      if (object.name().equals("traefik") && object.kind().startsWith("Helm")) {
        YamlNode values = YamlReader.readSingleDocument(
                "",
                object.node().textAt("spec", "valuesContent"),
                YamlLimits.KAFKA_YAML,
                new Findings())
            .orElse(null);
        String exposed = values == null ? "0" : values.textAt("ports", entryPoint, "exposedPort");
        port = exposed.isEmpty() ? port : Ports.parsePort(exposed);
      }
    }
    return port;
  }

  private static List<Target> parseTargets(K8sObject object, List<Integer> proxyPorts) {
    List<Target> targets = new ArrayList<>();
    for (String field : List.of("routes", "rules")) {
      for (YamlNode rule : object.node().itemsAt("spec", field)) {
        List<YamlNode> backends = new ArrayList<>(rule.itemsAt("services"));
        backends.addAll(rule.itemsAt("backendRefs"));
        backends.add(rule.at("backend"));
        rule.itemsAt("http", "paths").forEach(path -> backends.add(path.at("backend", "service")));
        List<String> hostNames = new ArrayList<>(object.node().textsAt("spec", "hostnames"));
        hostNames.addAll(hostSniNames(rule));
        hostNames.add(rule.textAt("host"));
        hostNames.removeIf(name -> name.isEmpty() || name.equals("*"));
        backends.stream()
            .filter(Objects::nonNull)
            .forEach(backend -> targets.add(parseTarget(object, backend, proxyPorts, hostNames)));
      }
    }
    YamlNode defaultBackend = object.node().at("spec", "defaultBackend", "service");
    if (defaultBackend != null) {
      targets.add(parseTarget(object, defaultBackend, proxyPorts, List.of()));
    }
    return List.copyOf(targets);
  }

  private static Target parseTarget(
      K8sObject route, YamlNode backend, List<Integer> proxyPorts, List<String> hostNames) {
    // A Gateway API backend of another kind is not a Service, whatever its name is.
    boolean isService = backend.textAt("kind").matches("|Service");
    return new Target(
        firstNonEmpty(backend.textAt("namespace"), route.namespace()),
        isService ? firstNonEmpty(backend.textAt("name"), backend.textAt("serviceName")) : "",
        firstNonEmpty(
            backend.textAt("port"),
            backend.textAt("port", "number"),
            backend.textAt("port", "name"),
            backend.textAt("servicePort")),
        proxyPorts,
        List.copyOf(hostNames),
        backend.location());
  }

  private static String firstNonEmpty(String... texts) {
    for (String text : texts) {
      if (!text.isEmpty()) {
        return text;
      }
    }
    return "";
  }

  private static Optional<Route> parseNginxTcpServices(K8sObject object) {
    List<Target> targets = new ArrayList<>();
    for (YamlMap.Entry entry : object.node().entriesAt("data")) {
      int opened = Ports.parsePort(entry.name());
      if (opened > 0) {
        Matcher to = NGINX_TCP_ENTRY.matcher(entry.value().textAt().trim());
        if (to.matches()) {
          targets.add(new Target(
              to.group(1),
              to.group(2),
              to.group(3),
              List.of(opened),
              List.of(),
              entry.keyLocation()));
        }
      }
    }
    return targets.isEmpty()
        ? Optional.empty()
        : Optional.of(new Route(object, false, List.copyOf(targets)));
  }
}
