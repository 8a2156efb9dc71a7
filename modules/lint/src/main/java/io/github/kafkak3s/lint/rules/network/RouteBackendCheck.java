package io.github.kafkak3s.lint.rules.network;

import io.github.kafkak3s.core.kafka.ListenerAddress;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ExternalAccess;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.Route;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Service;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Checks the Services that TCP and TLS routes forward to. The route for an advertised address must
 * lead to the advertising listener, and to no other broker.
 *
 * @param routes all routes of the bundle
 */
record RouteBackendCheck(ManifestModel bundle, List<Route> routes, Reporter reporter) {
  /** A target with the route that it belongs to. */
  private record Backend(K8sObject route, Route.Target target) {}

  void check() {
    List<Backend> backends = routes.stream()
        .filter(route -> !route.isHttp())
        .flatMap(route -> route.targets().stream().map(each -> new Backend(route.object(), each)))
        .toList();
    if (backends.isEmpty()) {
      return;
    }
    backends.forEach(this::checkServicePort);
    for (KafkaCluster cluster : bundle.clusters()) {
      for (KafkaNode broker : cluster.brokers()) {
        for (NodeListener listener : broker.listeners()) {
          if (dependsOnOwnRoute(cluster, broker, listener)) {
            checkAdvertisedAddress(cluster, broker, listener, backends);
          }
        }
      }
    }
  }

  private void checkServicePort(Backend backend) {
    Route.Target target = backend.target();
    serviceOf(backend)
        .filter(service -> bundle.kafkaWorkloads().stream().anyMatch(service::selects))
        .filter(service -> !target.port().isEmpty() && !service.ports().isEmpty())
        .filter(service -> portOf(backend, service).isEmpty())
        .ifPresent(service -> report(
                backend,
                "port %s of Service \"%s\", but the Service has no such port"
                    .formatted(target.port(), service.name()))
            .consequence(ExternalAccessMismatch.ROUTE_UNUSABLE_CONSEQUENCE)
            .help("change the route to use a port that the Service has: "
                + service.ports().stream()
                    .map(port -> String.valueOf(port.port()))
                    .collect(Collectors.joining(" or "))));
  }

  /**
   * Returns whether a listener advertises an external address that only a route can serve. KK5011
   * reports addresses that several brokers share.
   */
  private boolean dependsOnOwnRoute(KafkaCluster cluster, KafkaNode broker, NodeListener listener) {
    ListenerAddress address = listener.advertisedAddress().orElse(null);
    return address != null
        && !address.host().isEmpty()
        && !listener.isController()
        && !bundle.dns().resolve(address.host(), broker.namespace()).isClusterInternal()
        && ExternalAccess.findPathsTo(bundle, List.of(), broker).stream()
            .noneMatch(access -> access.listener().equals(listener))
        && cluster.brokers().stream()
            .filter(other -> !other.equals(broker))
            .flatMap(other -> other.listeners().stream())
            .noneMatch(other -> other.advertisedAddress().equals(listener.advertisedAddress()));
  }

  private void checkAdvertisedAddress(
      KafkaCluster cluster, KafkaNode broker, NodeListener listener, List<Backend> backends) {
    ListenerAddress address = listener.advertisedAddress().orElseThrow();
    List<Backend> matching = findBackendsFor(address, backends);
    if (matching.isEmpty()
        || matching.stream()
            .anyMatch(each -> findError(cluster, broker, listener, each).isEmpty())) {
      return;
    }
    Backend backend = matching.get(0);
    report(
            backend,
            "%s. Connections to %s:%s therefore do not reliably reach the broker %s"
                .formatted(
                    findError(cluster, broker, listener, backend).orElseThrow(),
                    address.host(),
                    address.port(),
                    broker.podName()))
        .consequence("external clients cannot reliably use the partitions that this broker leads")
        .help("route this address to a Service that selects only %s and targets its port %s"
            .formatted(broker.podName(), listener.bindAddress().port()));
  }

  /** Returns the backends that a proxy chooses for an address. The most specific host wins. */
  private static List<Backend> findBackendsFor(ListenerAddress address, List<Backend> backends) {
    Predicate<Route.Target> hasPort = target -> target.proxyPorts().contains(address.port());
    Predicate<Route.Target> mayHavePort =
        hasPort.or(target -> target.proxyPorts().contains(0));
    List<Predicate<Route.Target>> mostSpecificFirst = List.of(
        mayHavePort.and(target -> target.hostNames().contains(address.host())),
        mayHavePort.and(target ->
            target.hostNames().stream().anyMatch(host -> Route.matchesHost(host, address.host()))),
        hasPort.and(target -> target.hostNames().isEmpty()));
    return mostSpecificFirst.stream()
        .map(matches ->
            backends.stream().filter(each -> matches.test(each.target())).toList())
        .filter(matching -> !matching.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /**
   * Describes the wrong destination of a backend. Returns empty if the destination is right or
   * unknown, such as another proxy.
   */
  private Optional<String> findError(
      KafkaCluster cluster, KafkaNode broker, NodeListener listener, Backend backend) {
    Route.Target target = backend.target();
    Service service = serviceOf(backend).orElse(null);
    if (service == null) {
      boolean isMissing = !target.service().isEmpty()
          && K8sObject.mayBeSameNamespace(target.namespace(), broker.namespace())
          && reporter.hasAllObjectsOfKind("Service");
      return isMissing
          ? Optional.of("Service \"%s\", which does not exist".formatted(target.service()))
          : Optional.empty();
    }
    Optional<KafkaNode> other = cluster.brokers().stream()
        .filter(each -> !each.equals(broker) && each.isSelectedBy(service))
        .findFirst();
    if (other.isPresent()) {
      return Optional.of("Service \"%s\", which selects %s"
          .formatted(
              service.name(),
              broker.isSelectedBy(service) ? "several brokers" : other.get().podName()));
    }
    return portOf(backend, service)
        .filter(port -> broker.isSelectedBy(service))
        .flatMap(broker::listenerAt)
        .filter(reached -> !reached.equals(listener))
        .map(reached -> "the listener %s instead of %s".formatted(reached.name(), listener.name()));
  }

  private Optional<Service> serviceOf(Backend backend) {
    return bundle.service(backend.target().namespace(), backend.target().service());
  }

  private static Optional<Service.Port> portOf(Backend backend, Service service) {
    return service.ports().stream()
        .filter(port -> backend.target().refersTo(service, port))
        .findFirst();
  }

  private Reporter.FindingBuilder report(Backend backend, String destination) {
    return reporter
        .at(
            backend.route(),
            backend.target().location(),
            backend.route().quotedName() + " forwards to " + destination)
        .affectsKafka();
  }
}
