package io.github.kafkak3s.manifests;

import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.List;
import java.util.Optional;

/**
 * An entry in the {@code parentRefs} of a Gateway API route.
 *
 * @param reference the YAML of the entry
 * @param gateway the referenced Gateway; empty if the parent is not a Gateway of the bundle
 */
public record GatewayParent(YamlNode reference, Optional<K8sObject> gateway) {
  /** Returns the parents of a route; none for an object that is not a Gateway API route. */
  public static List<GatewayParent> findAll(K8sObject route, ManifestSet set) {
    return route.node().itemsAt("spec", "parentRefs").stream()
        .map(reference -> {
          String namespace = reference.textAt("namespace");
          return new GatewayParent(
              reference,
              set.find(
                      "Gateway",
                      namespace.isEmpty() ? route.namespace() : namespace,
                      reference.textAt("name"))
                  .filter(gateway -> reference.textAt("kind").matches("|Gateway")));
        })
        .toList();
  }

  /** Returns the Gateway's listeners that match the entry's {@code sectionName} and port. */
  public List<YamlNode> listeners() {
    String section = reference.textAt("sectionName");
    String port = reference.textAt("port");
    return gateway.stream()
        .flatMap(each -> each.node().itemsAt("spec", "listeners").stream())
        .filter(listener -> section.isEmpty() || section.equals(listener.textAt("name")))
        .filter(listener -> port.isEmpty() || port.equals(listener.textAt("port")))
        .toList();
  }

  boolean isTraefik() {
    return gateway
        .filter(each -> each.node().textAt("spec", "gatewayClassName").contains("traefik"))
        .isPresent();
  }
}
