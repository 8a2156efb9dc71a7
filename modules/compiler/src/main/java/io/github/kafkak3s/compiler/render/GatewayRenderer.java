package io.github.kafkak3s.compiler.render;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ClusterNode;
import io.github.kafkak3s.compiler.cluster.Exposure;
import io.github.kafkak3s.compiler.cluster.Listener;
import io.github.kafkak3s.compiler.spec.ExposeSpec.Gateway;
import io.github.kafkak3s.core.yaml.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Renders an external listener's Gateway API objects: a TLSRoute for the bootstrap address, a
 * TLSRoute for each broker, and a Gateway for Traefik unless kafka.yaml names an existing Gateway.
 *
 * <p>Fields that the API server would default are written out, because Argo CD reports defaulted
 * fields in the lists of a custom resource as differences.
 */
record GatewayRenderer(Cluster cluster, Listener listener, Exposure exposure) {
  private static final String GROUP = "gateway.networking.k8s.io";
  private static final int HTTPS_PORT = 443;

  /** The container port of the entry point {@code websecure}, which K3s exposes as port 443. */
  private static final int WEBSECURE_CONTAINER_PORT = 8443;

  List<GenericObject> render() {
    List<GenericObject> objects = new ArrayList<>();
    if (exposure.gateway().isEmpty()) {
      objects.add(renderTraefikGateway());
    }
    objects.add(renderRoute(exposure.host(), ServiceRenderer.bootstrapName(cluster)));
    for (ClusterNode broker : cluster.brokers()) {
      objects.add(renderRoute(exposure.hostOf(broker.podName()), broker.podName()));
    }
    return objects;
  }

  /** Renders the Gateway. Traefik finds a listener's entry point by its container port. */
  private GenericObject renderTraefikGateway() {
    Map<String, Object> tls = Json.object("name", "kafka", "protocol", "TLS");
    tls.put("port", exposure.port() == HTTPS_PORT ? WEBSECURE_CONTAINER_PORT : exposure.port());
    tls.put("tls", Map.of("mode", "Passthrough"));
    tls.put("allowedRoutes", Map.of("namespaces", Map.of("from", "Same")));
    return createObject(
        "Gateway",
        generatedGatewayName(),
        Json.object("gatewayClassName", "traefik", "listeners", List.of(tls)));
  }

  private GenericObject renderRoute(String host, String namePrefix) {
    String service = ExternalAccessRenderer.objectNameFor(namePrefix, listener);
    Map<String, Object> backend = Json.object("group", "", "kind", "Service", "name", service);
    backend.put("port", listener.port());
    backend.put("weight", 1);
    Map<String, Object> spec = Json.object("parentRefs", List.of(renderParentRef()));
    spec.put("hostnames", List.of(host));
    spec.put("rules", List.of(Map.of("backendRefs", List.of(backend))));
    return createObject("TLSRoute", service, spec);
  }

  private Map<String, Object> renderParentRef() {
    Map<String, Object> parent = Json.object("group", GROUP, "kind", "Gateway");
    exposure
        .gateway()
        .ifPresentOrElse(
            gateway -> {
              parent.put("name", gateway.value(Gateway.NAME));
              gateway
                  .optionalValue(Gateway.NAMESPACE)
                  .ifPresent(namespace -> parent.put("namespace", namespace));
              gateway
                  .optionalValue(Gateway.SECTION_NAME)
                  .ifPresent(section -> parent.put("sectionName", section));
            },
            () -> parent.put("name", generatedGatewayName()));
    return parent;
  }

  private String generatedGatewayName() {
    return ExternalAccessRenderer.objectNameFor(cluster.name(), listener);
  }

  private GenericObject createObject(String kind, String name, Map<String, Object> spec) {
    return GenericObject.createCustomResource(
        GROUP + "/v1", kind, Labels.createMetadata(cluster, name), spec);
  }
}
