package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ClusterNode;
import io.github.kafkak3s.compiler.cluster.Exposure;
import io.github.kafkak3s.compiler.cluster.ExposureType;
import io.github.kafkak3s.compiler.cluster.Listener;
import io.github.kafkak3s.core.yaml.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Renders an external listener's objects: a bootstrap Service, one Service per broker and, for a
 * proxy, the routes to these Services.
 */
final class ExternalAccessRenderer {
  private ExternalAccessRenderer() {}

  static List<Service> renderServices(Cluster cluster, Listener listener) {
    Exposure exposure = listener.exposure().orElseThrow();
    List<Service> services = new ArrayList<>();
    Service bootstrap =
        renderService(cluster, listener, ServiceRenderer.bootstrapName(cluster), exposure.port());
    ServiceRenderer.setBrokerSelector(cluster, bootstrap.getSpec());
    services.add(bootstrap);
    for (ClusterNode broker : cluster.brokers()) {
      Service service =
          renderService(cluster, listener, broker.podName(), exposure.portOf(broker.id()));
      service.getSpec().setSelector(Map.of("statefulset.kubernetes.io/pod-name", broker.podName()));
      // A broker can lead partitions before it is ready, so its Service must publish unready
      // addresses, as the headless Service does.
      service.getSpec().setPublishNotReadyAddresses(true);
      services.add(service);
    }
    return services;
  }

  private static Service renderService(
      Cluster cluster, Listener listener, String namePrefix, int externalPort) {
    ExposureType type = listener.exposure().orElseThrow().type();
    ServicePort port = ServiceRenderer.toServicePort(listener);
    ServiceSpec spec = new ServiceSpec();
    switch (type) {
      case NODE_PORT -> {
        spec.setType("NodePort");
        port.setNodePort(externalPort);
      }
      case SERVICE_LB, LOAD_BALANCER -> {
        spec.setType("LoadBalancer");
        port.setPort(externalPort);
      }
      case TRAEFIK, TLS_ROUTE -> spec.setType("ClusterIP");
    }
    spec.setPorts(List.of(port));
    return ServiceRenderer.createService(cluster, objectNameFor(namePrefix, listener), spec);
  }

  static String objectNameFor(String namePrefix, Listener listener) {
    return namePrefix + "-" + listener.portName();
  }

  /** Returns the objects that configure the proxy; none if clients connect to the Services. */
  static List<GenericObject> renderRoutes(Cluster cluster, Listener listener) {
    Exposure exposure = listener.exposure().orElseThrow();
    return switch (exposure.type()) {
      case TRAEFIK -> List.of(renderTraefikRoute(cluster, listener, exposure));
      case TLS_ROUTE -> new GatewayRenderer(cluster, listener, exposure).render();
      case NODE_PORT, SERVICE_LB, LOAD_BALANCER -> List.of();
    };
  }

  private static GenericObject renderTraefikRoute(
      Cluster cluster, Listener listener, Exposure exposure) {
    List<Map<String, Object>> routes = new ArrayList<>();
    routes.add(
        renderHostSniRule(exposure.host(), ServiceRenderer.bootstrapName(cluster), listener));
    for (ClusterNode broker : cluster.brokers()) {
      routes.add(renderHostSniRule(exposure.hostOf(broker.podName()), broker.podName(), listener));
    }
    Map<String, Object> spec = new LinkedHashMap<>();
    spec.put("entryPoints", List.of("websecure"));
    spec.put("routes", routes);
    spec.put("tls", Map.of("passthrough", true));
    return new GenericObject(
        "traefik.io/v1alpha1",
        "IngressRouteTCP",
        Labels.createMetadata(cluster, objectNameFor(cluster.name(), listener)),
        spec);
  }

  private static Map<String, Object> renderHostSniRule(
      String host, String namePrefix, Listener listener) {
    Map<String, Object> service =
        Json.object("name", objectNameFor(namePrefix, listener), "port", listener.port());
    return Json.object("match", "HostSNI(`%s`)".formatted(host), "services", List.of(service));
  }
}
