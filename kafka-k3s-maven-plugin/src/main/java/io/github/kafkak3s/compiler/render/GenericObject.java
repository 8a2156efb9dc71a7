package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.core.yaml.YamlTrees;
import java.util.Map;

/**
 * Creates untyped Kubernetes objects, to avoid depending on and loading a model library for a
 * single object.
 */
public final class GenericObject {
  private GenericObject() {}

  public static GenericKubernetesResource of(
      String apiVersion, String kind, ObjectMeta metadata, Map<String, Object> spec) {
    GenericKubernetesResource object = new GenericKubernetesResource();
    object.setApiVersion(apiVersion);
    object.setKind(kind);
    object.setMetadata(metadata);
    object.setAdditionalProperty("spec", spec);
    return object;
  }

  /**
   * Creates a custom resource for an operator. An annotation makes Argo CD skip the dry run for the
   * resource, because its CRD may be installed in the same sync.
   */
  static GenericKubernetesResource createCustomResource(
      String apiVersion, String kind, ObjectMeta metadata, Map<String, Object> spec) {
    metadata
        .getAnnotations()
        .putIfAbsent("argocd.argoproj.io/sync-options", "SkipDryRunOnMissingResource=true");
    return of(apiVersion, kind, metadata, spec);
  }

  /** Parses a spec from one of the plugin's YAML resources. */
  public static Map<String, Object> parseSpec(String text) {
    YamlNode spec = YamlReader.readSingleDocument(
            "spec", text, YamlLimits.KAFKA_YAML, new Findings())
        .orElseThrow();
    return Annotations.copyOf((Map<?, ?>) YamlTrees.toSortedTree(spec));
  }
}
