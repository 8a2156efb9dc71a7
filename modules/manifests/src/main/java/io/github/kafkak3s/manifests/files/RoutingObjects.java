package io.github.kafkak3s.manifests.files;

import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.List;
import java.util.Set;

/** Finds the objects that expose a Service through Traefik or a Gateway. */
final class RoutingObjects {
  private static final Set<String> ROUTE_KINDS = Set.of("IngressRouteTCP", "TCPRoute", "TLSRoute");
  private static final Set<String> SUPPORTING_KINDS =
      Set.of("Gateway", "ReferenceGrant", "BackendTLSPolicy", "HelmChartConfig");

  private RoutingObjects() {}

  /** Returns the routes that name a Service, with the objects that decide whether routes work. */
  static List<K8sObject> of(K8sObject service, List<K8sObject> candidates) {
    if (candidates.stream().noneMatch(each -> isRouteTo(service, each))) {
      return List.of();
    }
    return candidates.stream()
        .filter(each -> isRouteTo(service, each) || SUPPORTING_KINDS.contains(each.kind()))
        .toList();
  }

  private static boolean isRouteTo(K8sObject service, K8sObject object) {
    return ROUTE_KINDS.contains(object.kind())
        && object.node().scalarsAt("spec").stream()
            .anyMatch(text -> text.text().equals(service.name()));
  }
}
