package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.core.yaml.YamlTrees;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A Kubernetes object with an untyped spec, for kinds whose model library the plugin does not
 * depend on. Fabric8's {@code GenericKubernetesResource} is not used because it initializes
 * Jackson, which takes about 15% of the time of {@code generate}.
 */
@SuppressWarnings("serial") // Model objects are Serializable, but the plugin never serializes them.
public final class GenericObject implements HasMetadata {
  private String apiVersion;
  private final String kind;
  private ObjectMeta metadata;
  private Map<String, Object> spec;

  /** The top-level fields besides the spec. {@link ObjectTree} finds them by this name. */
  private final Map<String, Object> additionalProperties = new LinkedHashMap<>();

  public GenericObject(
      String apiVersion, String kind, ObjectMeta metadata, Map<String, Object> spec) {
    this.apiVersion = apiVersion;
    this.kind = kind;
    this.metadata = metadata;
    this.spec = spec;
  }

  /**
   * Creates a custom resource for an operator. An annotation makes Argo CD skip the dry run for the
   * resource, because its CRD may be installed in the same sync.
   */
  static GenericObject createCustomResource(
      String apiVersion, String kind, ObjectMeta metadata, Map<String, Object> spec) {
    metadata
        .getAnnotations()
        .putIfAbsent("argocd.argoproj.io/sync-options", "SkipDryRunOnMissingResource=true");
    return new GenericObject(apiVersion, kind, metadata, spec);
  }

  /** Creates an object of a kind that has top-level fields instead of a spec, such as a Role. */
  static GenericObject createWithoutSpec(
      String apiVersion, String kind, ObjectMeta metadata, Map<String, Object> fields) {
    GenericObject object = new GenericObject(apiVersion, kind, metadata, Map.of());
    object.additionalProperties.putAll(fields);
    return object;
  }

  /** Parses a spec from one of the plugin's YAML resources. */
  public static Map<String, Object> parseSpec(String text) {
    YamlNode spec = YamlReader.readSingleDocument(
            "spec", text, YamlLimits.KAFKA_YAML, new Findings())
        .orElseThrow();
    return Annotations.copyOf((Map<?, ?>) YamlTrees.toSortedTree(spec));
  }

  @Override
  public String getApiVersion() {
    return apiVersion;
  }

  @Override
  public void setApiVersion(String apiVersion) {
    this.apiVersion = apiVersion;
  }

  @Override
  public String getKind() {
    return kind;
  }

  @Override
  public ObjectMeta getMetadata() {
    return metadata;
  }

  @Override
  public void setMetadata(ObjectMeta metadata) {
    this.metadata = metadata;
  }

  public Map<String, Object> getSpec() {
    return spec;
  }

  public void setSpec(Map<String, Object> spec) {
    this.spec = spec;
  }
}
