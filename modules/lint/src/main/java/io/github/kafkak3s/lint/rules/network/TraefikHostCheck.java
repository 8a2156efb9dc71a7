package io.github.kafkak3s.lint.rules.network;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.Route;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.List;

/** Reports host names for which Traefik serves its own certificate instead of routing to Kafka. */
final class TraefikHostCheck {
  private static final String CONSEQUENCE =
      "Traefik answers with its own certificate, and the client's TLS handshake fails";

  private TraefikHostCheck() {}

  /**
   * Checks the host names of an IngressRouteTCP.
   *
   * @param routes all routes of the bundle
   */
  static void check(K8sObject object, List<Route> routes, Reporter reporter) {
    List<String> hosts = routes.stream()
        .filter(route -> route.object().equals(object))
        .flatMap(route -> route.sniHostNames().stream())
        .toList();
    checkHostsHaveDots(object, "routes", hosts, reporter);
    List<String> entryPoints = object.node().textsAt("spec", "entryPoints");
    if (entryPoints.isEmpty() || entryPoints.contains("websecure")) {
      routes.stream()
          .map(Route::object)
          .filter(TraefikHostCheck::isHttpsIngress)
          .forEach(ingress -> checkIngress(object, hosts, ingress, reporter));
    }
  }

  /**
   * Reports a host name that Java clients do not send, which affects every proxy that routes by
   * SNI.
   *
   * @param field the field of the route's spec that has the host names
   */
  static void checkHostsHaveDots(
      K8sObject route, String field, List<String> hosts, Reporter reporter) {
    hosts.stream()
        .filter(host -> !host.contains("."))
        .findFirst()
        .ifPresent(host -> reporter
            .at(
                route.keyLocationOf("spec", field),
                "Java clients send no TLS server name (SNI) for the host \"%s\", because that name contains no dot"
                    .formatted(host))
            .severity(Severity.WARNING)
            .consequence("the proxy finds no route, and the client's TLS handshake fails")
            .help("use a host with a domain, such as " + host + ".example.com"));
  }

  /**
   * Reports an Ingress host that takes precedence over a Kafka TCP route. Traefik matches HTTPS
   * hosts before TCP routes, and since Traefik 3.7 this includes wildcard hosts.
   */
  private static void checkIngress(
      K8sObject object, List<String> hosts, K8sObject ingress, Reporter reporter) {
    for (YamlNode rule : ingress.node().itemsAt("spec", "rules")) {
      String pattern = rule.textAt("host");
      hosts.stream()
          .filter(host ->
              host.equals(pattern) || host.replaceFirst("^[^.]+\\.", "*.").equals(pattern))
          .findFirst()
          .ifPresent(host -> reporter
              .at(
                  object.keyLocationOf("spec", "routes"),
                  "%s matches the host %s, so Traefik prefers it to Kafka's route for %s%s"
                      .formatted(
                          ingress.quotedName(),
                          pattern,
                          host,
                          host.equals(pattern) ? "" : " in Traefik 3.7 and later"))
              .severity(Severity.WARNING)
              .related(rule.location(), "the Ingress rule")
              .consequence(CONSEQUENCE)
              .help("use a host that no Ingress matches, such as "
                  + host.replaceFirst("\\.", ".mq.")));
    }
  }

  /** Returns whether Traefik serves an Ingress on port 443, as it does by default in K3s. */
  private static boolean isHttpsIngress(K8sObject object) {
    String className = object
        .annotations()
        .getOrDefault(
            "kubernetes.io/ingress.class", object.node().textAt("spec", "ingressClassName"));
    return object.hasKind("Ingress")
        && (className.isEmpty() || className.equals("traefik"))
        && object
            .annotations()
            .getOrDefault("traefik.ingress.kubernetes.io/router.entrypoints", "websecure")
            .contains("websecure");
  }
}
