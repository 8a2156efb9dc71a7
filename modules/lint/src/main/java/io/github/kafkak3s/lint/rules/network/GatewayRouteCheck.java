package io.github.kafkak3s.lint.rules.network;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.GatewayParent;
import io.github.kafkak3s.manifests.Route;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.List;
import java.util.Optional;

/**
 * Checks that a TLSRoute or TCPRoute attaches to its Gateway, and that the Gateway handles TLS the
 * way Kafka expects. Gateways outside the bundle are assumed to be correct.
 *
 * @param kafkaListener the listener that the route forwards to
 */
record GatewayRouteCheck(Route route, NodeListener kafkaListener, Reporter reporter) {
  /** The reason why a Gateway's listener does not accept the route, and the remedy. */
  private record Rejection(SourceLocation location, String reason, String help) {}

  void check() {
    for (GatewayParent parent : GatewayParent.findAll(route.object(), set())) {
      parent.gateway().ifPresent(gateway -> checkParent(parent, gateway));
    }
    route.targets().forEach(this::checkReferenceGrant);
  }

  private void checkParent(GatewayParent parent, K8sObject gateway) {
    List<YamlNode> listeners = parent.listeners();
    if (listeners.isEmpty()) {
      report(
          route.object(),
          parent.reference().location(),
          "%s refers to a listener that %s does not have"
              .formatted(route.object().quotedName(), gateway.quotedName()),
          "set sectionName and port in the route to match a listener of the Gateway");
      return;
    }
    List<YamlNode> accepting = listeners.stream()
        .filter(each -> findRejection(gateway, each).isEmpty())
        .toList();
    if (accepting.isEmpty()) {
      YamlNode closest =
          listeners.stream().filter(this::hasProtocolOfRoute).findFirst().orElse(listeners.get(0));
      Rejection rejection = findRejection(gateway, closest).orElseThrow();
      report(
          gateway,
          rejection.location(),
          "%s does not accept %s, because its listener \"%s\" %s"
              .formatted(
                  gateway.quotedName(),
                  route.object().quotedName(),
                  closest.textAt("name"),
                  rejection.reason()),
          rejection.help());
    } else if (kafkaListener.protocol().isPresent()
        && accepting.stream().noneMatch(this::handlesTlsCorrectly)) {
      reportTlsMode(gateway, accepting.get(0));
    }
  }

  private Optional<Rejection> findRejection(K8sObject gateway, YamlNode listener) {
    if (!hasProtocolOfRoute(listener)) {
      return Optional.of(new Rejection(
          listener.locationOf("protocol"),
          "uses the protocol " + listener.textAt("protocol"),
          "attach the route to a listener with protocol: "
              + (isTlsRoute() ? "TLS and tls: {mode: Passthrough}" : "TCP")));
    }
    if (listener.textAt("allowedRoutes", "namespaces", "from").matches("|Same")
        && !K8sObject.mayBeSameNamespace(gateway.namespace(), route.object().namespace())) {
      return Optional.of(new Rejection(
          listener.location(),
          "allows only routes from the namespace " + Texts.quote(gateway.namespace()),
          "allow the namespace \"%s\" under allowedRoutes.namespaces of the listener"
              .formatted(route.object().namespace())));
    }
    List<YamlNode> kinds = listener.itemsAt("allowedRoutes", "kinds");
    if (!kinds.isEmpty()
        && kinds.stream().noneMatch(kind -> route.object().hasKind(kind.textAt("kind")))) {
      return Optional.of(new Rejection(
          listener.locationOf("allowedRoutes", "kinds"),
          "allows only other kinds of routes",
          "add {kind: %s} to allowedRoutes.kinds".formatted(route.object().kind())));
    }
    String pattern = listener.textAt("hostname");
    List<String> hosts = route.object().node().textsAt("spec", "hostnames");
    if (!pattern.isEmpty()
        && !hosts.isEmpty()
        && hosts.stream()
            .noneMatch(
                host -> Route.matchesHost(pattern, host) || Route.matchesHost(host, pattern))) {
      return Optional.of(new Rejection(
          listener.locationOf("hostname"),
          "is limited to the host " + pattern,
          "remove hostname from the listener, or make it match " + hosts.get(0)));
    }
    return Optional.empty();
  }

  private boolean isTlsRoute() {
    return route.object().hasKind("TLSRoute");
  }

  /** Returns whether the protocol may fit. Protocols of single implementations count as fitting. */
  private boolean hasProtocolOfRoute(YamlNode listener) {
    return !listener.textAt("protocol").matches(isTlsRoute() ? "HTTPS?|TCP|UDP" : "HTTPS?|UDP");
  }

  private boolean handlesTlsCorrectly(YamlNode listener) {
    if (!listener.textAt("protocol").equals("TLS")) {
      return true;
    }
    boolean isPassedThrough = listener.textAt("tls", "mode").equals("Passthrough");
    // With a BackendTLSPolicy, the Gateway opens its own TLS connection to the broker.
    return isPassedThrough == kafkaListener.isEncrypted()
        || !isPassedThrough && !set().ofKind("BackendTLSPolicy").isEmpty();
  }

  private void reportTlsMode(K8sObject gateway, YamlNode listener) {
    report(
        gateway,
        listener.locationOf("tls", "mode"),
        "the listener \"%s\" of %s %s, but Kafka's listener %s uses %s"
            .formatted(
                listener.textAt("name"),
                gateway.quotedName(),
                kafkaListener.isEncrypted() ? "terminates TLS" : "passes TLS through",
                kafkaListener.name(),
                kafkaListener.protocol().orElseThrow()),
        kafkaListener.isEncrypted()
            ? "set tls: {mode: Passthrough} in the Gateway's listener"
            : "enable TLS on Kafka's listener");
  }

  private void checkReferenceGrant(Route.Target target) {
    K8sObject object = route.object();
    boolean isGranted = set().ofKind("ReferenceGrant").stream()
        .filter(grant -> K8sObject.mayBeSameNamespace(grant.namespace(), target.namespace()))
        .flatMap(grant -> grant.node().itemsAt("spec", "from").stream())
        .anyMatch(from -> object.hasKind(from.textAt("kind"))
            && from.textAt("namespace").equals(object.namespace()));
    if (!isGranted
        && !K8sObject.mayBeSameNamespace(object.namespace(), target.namespace())
        && reporter.hasAllObjectsOfKind("ReferenceGrant")) {
      report(
          object,
          target.location(),
          "%s forwards to a Service in the namespace \"%s\", but no ReferenceGrant allows that"
              .formatted(object.quotedName(), target.namespace()),
          "move the route to the namespace \"%s\", or add a ReferenceGrant to that namespace"
              .formatted(target.namespace()));
    }
  }

  private ManifestSet set() {
    return reporter.bundle().set();
  }

  private void report(K8sObject object, SourceLocation location, String message, String help) {
    reporter
        .at(object, location, message)
        .affectsKafka()
        .consequence(ExternalAccessMismatch.ROUTE_UNUSABLE_CONSEQUENCE)
        .help(help);
  }
}
