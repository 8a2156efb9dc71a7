package io.github.kafkak3s.manifests.objects;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One Kubernetes object in a bundle. Kind, name and namespace are cached because every rule reads
 * them.
 */
public final class K8sObject {
  public static final String ARGO_CD_SYNC_OPTIONS_ANNOTATION = "argocd.argoproj.io/sync-options";

  /**
   * Fragments of annotation and label names that make a controller add keys to a Secret or
   * ConfigMap.
   */
  private static final List<String> KEY_INJECTION_MARKERS = List.of(
      "/service-account.name", "/reflects", "/replicate-from", "secret-generator", "/inject-");

  private static final List<String> REPLICATION_ANNOTATIONS = List.of(
      "reflector.v1.k8s.emberstack.com/reflection-auto-enabled",
      "replicator.v1.mittwald.de/replicate-to",
      "kubed.appscode.com/sync");

  private final YamlMap node;
  private final String kind;
  private final String group;
  private final String name;
  private final String namespace;
  private final K8sObject written;
  private Optional<Workload> workload;
  private Map<String, ConfigKey> keys;

  public K8sObject(YamlMap node) {
    this(node, null);
  }

  private K8sObject(YamlMap node, K8sObject written) {
    this.node = node;
    this.written = written == null ? this : written;
    this.kind = node.textAt("kind");
    String apiVersion = node.textAt("apiVersion");
    int slash = apiVersion.indexOf('/');
    this.group = slash < 0 ? "" : apiVersion.substring(0, slash);
    this.name = node.textAt("metadata", "name");
    this.namespace = node.textAt("metadata", "namespace");
  }

  public K8sObject withYaml(YamlMap newNode) {
    return new K8sObject(newNode, written);
  }

  /** Returns the object as written in its source file, before any Kustomize transformation. */
  public K8sObject beforeKustomize() {
    return written;
  }

  /** Returns whether this plugin has generated the object. An extra manifest does not count. */
  public boolean isGenerated() {
    return "kafka-k3s".equals(labels().get("app.kubernetes.io/managed-by"));
  }

  /** Returns the object's identity in the API server: group, kind, namespace and name. */
  public String id() {
    return String.join("/", group, kind, namespace, name);
  }

  public YamlMap node() {
    return node;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof K8sObject object && node == object.node;
  }

  @Override
  public int hashCode() {
    return node.hashCode();
  }

  /** Returns this object as a workload, or empty if it does not create pods. */
  public Optional<Workload> asWorkload() {
    if (workload == null) {
      workload = Workload.of(this);
    }
    return workload;
  }

  Map<String, ConfigKey> dataKeys() {
    if (keys == null) {
      keys = Collections.unmodifiableMap(ConfigKey.readKeys(this));
    }
    return keys;
  }

  /** Returns the name of the file that defines this object. */
  public String file() {
    return node.file();
  }

  /** Returns the kind, or an empty string if it is missing. */
  public String kind() {
    return kind;
  }

  /** Returns the API group without the version, or an empty string for the core group. */
  public String group() {
    return group;
  }

  public String name() {
    return name;
  }

  /** Returns the namespace, or an empty string if unspecified. */
  public String namespace() {
    return namespace;
  }

  /** Returns whether two namespaces may be the same: they are equal, or either is unspecified. */
  public static boolean mayBeSameNamespace(String one, String other) {
    return one.isEmpty() || other.isEmpty() || one.equals(other);
  }

  /** Returns whether the object has the given kind, in any API group. */
  public boolean hasKind(String expectedKind) {
    return kind.equals(expectedKind);
  }

  /**
   * Returns the namespace and name, such as {@code kafka/kafka}. An unspecified namespace is
   * omitted.
   */
  public String qualifiedName() {
    return namespace.isEmpty() ? name : namespace + "/" + name;
  }

  /** Returns the kind and name for messages, such as {@code StatefulSet kafka}. */
  public String displayName() {
    return name.isEmpty() ? "the " + kind : kind + " " + name;
  }

  /**
   * Returns the kind and the quoted name, such as {@code StatefulSet "node"}. Findings use this
   * form, because a name can look like a word of the sentence.
   */
  public String quotedName() {
    return name.isEmpty() ? "the " + kind : kind + " " + Texts.quote(name);
  }

  /** Returns the location of the object's first line. */
  public SourceLocation location() {
    return node.location();
  }

  /** Returns the location of the value at a path, or of its nearest existing parent. */
  public SourceLocation locationOf(String... path) {
    return node.locationOf(path);
  }

  /** Returns the location of the key at a path, or of the nearest existing parent key. */
  public SourceLocation keyLocationOf(String... path) {
    return node.keyLocationOf(path);
  }

  public Map<String, String> labels() {
    return toStringMap(node.at("metadata", "labels"));
  }

  /**
   * Converts a YAML map of scalars to strings, in order. Returns an empty map for any other node.
   */
  public static Map<String, String> toStringMap(YamlNode node) {
    Map<String, String> texts = new LinkedHashMap<>();
    if (node instanceof YamlMap map) {
      for (YamlMap.Entry entry : map.entries()) {
        texts.put(entry.name(), entry.value().textAt());
      }
    }
    return texts;
  }

  public Map<String, String> annotations() {
    return toStringMap(node.at("metadata", "annotations"));
  }

  /** Returns whether this is an Argo CD resource or has an Argo CD annotation. */
  public boolean usesArgoCd() {
    return group().equals("argoproj.io") || hasAnnotationWithPrefix("argocd.argoproj.io/");
  }

  /** Returns whether the object has an Argo CD sync option, such as {@code Prune=false}. */
  public boolean hasSyncOption(String option) {
    return node.textAt("metadata", "annotations", ARGO_CD_SYNC_OPTIONS_ANNOTATION)
        .contains(option);
  }

  /** Returns whether this is a Flux resource or has a Flux annotation. */
  public boolean usesFlux() {
    return group().endsWith(".toolkit.fluxcd.io")
        || hasAnnotationWithPrefix("kustomize.toolkit.fluxcd.io/");
  }

  /**
   * Rewrites the {@code <key>} placeholders of the Argo CD Vault Plugin to the form
   * {@code <path:key>}, if this object's annotations enable the plugin.
   */
  public String expandVaultPlaceholders(String text) {
    boolean isReplaced = hasAnnotationWithPrefix("avp.kubernetes.io/path")
        && !annotations().getOrDefault("avp.kubernetes.io/ignore", "").equals("true");
    return isReplaced ? text.replaceAll("<([^<>\\n]++)>", "<path:$1>") : text;
  }

  /**
   * Returns whether an annotation or label makes a controller add keys to this Secret or ConfigMap.
   */
  public boolean isPopulatedByController() {
    return Stream.concat(annotations().keySet().stream(), labels().keySet().stream())
        .anyMatch(name -> KEY_INJECTION_MARKERS.stream().anyMatch(name::contains));
  }

  /** Returns whether an annotation makes a controller replicate this object to other namespaces. */
  public boolean isReplicatedByController() {
    return REPLICATION_ANNOTATIONS.stream().anyMatch(this::hasAnnotationWithPrefix);
  }

  private boolean hasAnnotationWithPrefix(String prefix) {
    for (YamlMap.Entry annotation : node.entriesAt("metadata", "annotations")) {
      if (annotation.name().startsWith(prefix)) {
        return true;
      }
    }
    return false;
  }
}
