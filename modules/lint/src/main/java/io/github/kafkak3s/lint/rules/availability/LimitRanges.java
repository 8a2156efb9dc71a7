package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The limits that the LimitRanges of a namespace set for each container. See "Limit Ranges" in the
 * Kubernetes documentation.
 *
 * @param limits the entries of {@code spec.limits} with the type {@code Container}
 */
record LimitRanges(List<YamlNode> limits) {
  static LimitRanges of(ManifestModel bundle, Workload workload) {
    return new LimitRanges(bundle.set().ofKind("LimitRange").stream()
        .filter(range ->
            K8sObject.mayBeSameNamespace(range.namespace(), workload.object().namespace()))
        .flatMap(range -> range.node().itemsAt("spec", "limits").stream())
        .filter(limit -> limit.textAt("type").equals("Container"))
        .toList());
  }

  /** Returns the limit of a container that sets none. */
  Optional<YamlNode> defaultLimit(String resource) {
    return find("default", resource).or(() -> find("max", resource));
  }

  /**
   * Returns a container's request or limit after all defaults are applied.
   *
   * @param kind {@code requests} or {@code limits}
   */
  Optional<YamlNode> effectiveValue(Container container, String kind, String resource) {
    Optional<YamlNode> own = Optional.ofNullable(container.node().at("resources", kind, resource))
        .or(() -> Optional.ofNullable(container.node().at("resources", "limits", resource)));
    return kind.equals("limits")
        ? own.or(() -> defaultLimit(resource))
        : own.or(() -> find("defaultRequest", resource))
            .or(() -> defaultLimit(resource))
            .or(() -> find("min", resource));
  }

  /** Returns the value of a field such as {@code max} for a resource. */
  Optional<YamlNode> find(String field, String resource) {
    return limits.stream()
        .flatMap(limit -> Stream.ofNullable(limit.at(field, resource)))
        .findFirst();
  }
}
