package io.github.kafkak3s.manifests;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.dns.HostSyntax;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Ports;
import io.github.kafkak3s.manifests.objects.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A path by which clients outside the Kubernetes cluster reach a Kafka listener.
 *
 * @param type the mechanism that exposes the listener
 * @param object the object that exposes the listener: a Service, a route, or the workload itself
 * @param listener the exposed listener
 * @param port the external port, or 0 if unknown
 */
public record ExternalAccess(
    Type type, K8sObject object, NodeListener listener, int port, SourceLocation location) {
  /** The mechanism that exposes a listener. */
  public enum Type {
    /** A Service of type NodePort, which opens a port on every Kubernetes node. */
    NODE_PORT,
    /** A Service with an external address: type LoadBalancer, or {@code externalIPs}. */
    ADDRESS,
    /** A proxy that forwards TCP connections unchanged. */
    ROUTE,
    /** An HTTP proxy. Kafka clients cannot connect through it. */
    HTTP_ROUTE,
    /** A pod port bound on the host with {@code hostPort} or {@code hostNetwork}. */
    HOST
  }

  /**
   * Returns all external access paths to the listeners of a Kafka node, except HTTP routes.
   *
   * @param routes the routes in the bundle
   */
  public static List<ExternalAccess> findPathsTo(
      ManifestModel bundle, List<Route> routes, KafkaNode node) {
    return findPathsIncludingHttpRoutes(bundle, routes, node).stream()
        .filter(each -> each.type() != Type.HTTP_ROUTE)
        .toList();
  }

  /** Returns the access paths of {@link #findPathsTo} that no NetworkPolicy blocks. */
  public static List<ExternalAccess> findUnblockedPathsTo(
      ManifestModel bundle, List<Route> routes, KafkaNode node) {
    NetworkPolicyEvaluator policies = new NetworkPolicyEvaluator(bundle);
    return findPathsTo(bundle, routes, node).stream()
        .filter(each -> !policies.blocks(each, node.workload()))
        .toList();
  }

  /** Returns the HTTP routes that target the listeners of a Kafka node. */
  public static List<ExternalAccess> httpRoutesTo(
      ManifestModel bundle, List<Route> routes, KafkaNode node) {
    return findPathsIncludingHttpRoutes(bundle, routes, node).stream()
        .filter(each -> each.type() == Type.HTTP_ROUTE)
        .toList();
  }

  private static List<ExternalAccess> findPathsIncludingHttpRoutes(
      ManifestModel bundle, List<Route> routes, KafkaNode node) {
    List<ExternalAccess> all = new ArrayList<>();
    for (Service service : bundle.services()) {
      if (node.isSelectedBy(service)) {
        for (Service.Port port : service.ports()) {
          Optional<NodeListener> listener = Ports.resolve(node.workload(), port.targetPort())
              .flatMap(number -> findNonLoopbackListener(node, number));
          if (listener.isPresent()) {
            addServicePaths(service, port, listener.get(), all);
            addRoutePaths(routes, service, port, listener.get(), all);
          }
        }
      }
    }
    addHostPortPaths(node, all);
    return List.copyOf(all);
  }

  private static Optional<NodeListener> findNonLoopbackListener(KafkaNode node, int port) {
    return node.listenerAt(port)
        .filter(listener -> !HostSyntax.isLoopback(listener.bindAddress().host()));
  }

  private static void addServicePaths(
      Service service, Service.Port port, NodeListener listener, List<ExternalAccess> paths) {
    if (service.type().equals("NodePort")) {
      int opened = Ports.parsePort(port.node().textAt("nodePort"));
      paths.add(
          new ExternalAccess(Type.NODE_PORT, service.object(), listener, opened, port.location()));
    }
    if (service.type().equals("LoadBalancer")
        || !service.isHeadless()
            && !service.object().node().itemsAt("spec", "externalIPs").isEmpty()) {
      paths.add(new ExternalAccess(
          Type.ADDRESS, service.object(), listener, port.port(), port.location()));
    }
  }

  private static void addRoutePaths(
      List<Route> routes,
      Service service,
      Service.Port port,
      NodeListener listener,
      List<ExternalAccess> paths) {
    for (Route route : routes) {
      for (Route.Target target : route.targets()) {
        if (target.refersTo(service, port)) {
          Type type = route.isHttp() ? Type.HTTP_ROUTE : Type.ROUTE;
          for (int opened : target.proxyPorts()) {
            paths.add(
                new ExternalAccess(type, route.object(), listener, opened, target.location()));
          }
        }
      }
    }
  }

  private static void addHostPortPaths(KafkaNode node, List<ExternalAccess> paths) {
    K8sObject object = node.workload().object();
    if (node.workload().isOnHostNetwork()) {
      SourceLocation location = node.workload().podSpec().at("hostNetwork").location();
      for (NodeListener listener : node.listeners()) {
        int port = listener.bindAddress().port();
        findNonLoopbackListener(node, port)
            .ifPresent(
                each -> paths.add(new ExternalAccess(Type.HOST, object, each, port, location)));
      }
      return;
    }
    for (YamlNode each : node.container().node().itemsAt("ports")) {
      int opened = Ports.parsePort(each.textAt("hostPort"));
      Optional<NodeListener> listener = opened == 0
          ? Optional.empty()
          : findNonLoopbackListener(node, Ports.parsePort(each.textAt("containerPort")));
      if (listener.isPresent()) {
        paths.add(new ExternalAccess(Type.HOST, object, listener.get(), opened, each.location()));
      }
    }
  }
}
