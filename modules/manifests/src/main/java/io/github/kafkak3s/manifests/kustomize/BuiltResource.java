package io.github.kafkak3s.manifests.kustomize;

import io.github.kafkak3s.core.kubernetes.ClusterScopedKinds;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.UnresolvedConstruct;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** A Kubernetes object while it is being transformed by a Kustomize build. */
final class BuiltResource {
  /** The object's state before each step that may have changed its name or namespace. */
  final List<K8sObject> before = new ArrayList<>();

  /**
   * The name prefixes and suffixes applied so far, keyed by {@code namePrefix} or
   * {@code nameSuffix}. Each value is a concatenation in which every affix is preceded by a slash.
   */
  final Map<String, String> affixes = new HashMap<>();

  /** The unsupported construct that may change this object, or null if there is none. */
  UnresolvedConstruct gap;

  /** Whether a content hash is appended to the name. */
  boolean isHashed;

  /** Whether the object's generator reads a file with unknown content. */
  boolean isUnknown;

  /** Whether strings keep their original quoting. A JSON patch removes unnecessary quotes. */
  boolean keepsOriginalQuotes = true;

  private K8sObject object;

  BuiltResource(K8sObject object) {
    this.object = object;
  }

  /** Returns the object in its current state, with all transformations up to this point applied. */
  K8sObject object() {
    return object;
  }

  void replaceWith(YamlNode node) {
    if (node != object.node() && node instanceof YamlMap map) {
      object = object.withYaml(map);
    }
  }

  /**
   * Saves the current name and namespace, so that patches and references still match after a
   * rename.
   */
  void saveNameAndNamespace() {
    before.add(object);
  }

  /** Returns whether the object matches a predicate under its current or any earlier name. */
  boolean matchesAnyIdentity(Predicate<K8sObject> test) {
    return test.test(object) || before.stream().anyMatch(test);
  }

  /**
   * Returns the namespace that Kustomize assumes, or an empty string for a cluster-scoped object.
   */
  static String effectiveNamespace(K8sObject object) {
    if (ClusterScopedKinds.isKnownToKustomize(object.group(), object.kind())) {
      return "";
    }
    return object.namespace().isEmpty() ? "default" : object.namespace();
  }

  /** Returns the key by which Kustomize identifies an object. */
  static List<String> resourceId(K8sObject object) {
    return List.of(
        object.node().textAt("apiVersion"),
        object.kind(),
        effectiveNamespace(object),
        object.name());
  }

  static String apiVersionWithoutGroup(K8sObject object) {
    String apiVersion = object.node().textAt("apiVersion");
    return apiVersion.substring(apiVersion.indexOf('/') + 1);
  }
}
