package io.github.kafkak3s.manifests.objects;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A Flux Kustomization, or one source of an Argo CD Application. A deployer applies a directory of
 * a Git repository, and may modify the objects before it applies them.
 *
 * @param path the directory, relative to the root of the repository
 * @param overrides the settings that change the objects, by field name
 */
public record GitOpsDeployer(K8sObject object, String path, Map<String, YamlMap.Entry> overrides) {
  /** Every file with a deployer contains one of these words. */
  public static final List<String> KEYWORDS = List.of("sourceRef", "repoURL");

  private static final String PATCHES = "patches";

  /** The Kustomize settings that can change more than the labels and annotations of an object. */
  private static final Set<String> CHANGING_FIELDS = Set.of(
      PATCHES,
      "patchesStrategicMerge",
      "patchesJson6902",
      "components",
      "images",
      "replicas",
      "namePrefix",
      "nameSuffix",
      "commonLabels");

  private static final Set<String> ARGO_CD_KINDS =
      Set.of("Application", "ApplicationSet", "AppProject");

  /**
   * Returns whether an object only configures Argo CD or Flux. A HelmRelease does not count,
   * because it installs a chart.
   */
  public static boolean isGitOpsConfiguration(K8sObject object) {
    if (object.group().equals("argoproj.io")) {
      return ARGO_CD_KINDS.contains(object.kind());
    }
    return object.group().endsWith(".toolkit.fluxcd.io") && !object.hasKind("HelmRelease");
  }

  /**
   * Returns the deployers that an object defines. The list is empty unless the object is a Flux
   * Kustomization, or an Argo CD Application or ApplicationSet.
   */
  public static List<GitOpsDeployer> findAllIn(K8sObject object) {
    YamlNode node = object.node();
    if (object.hasKind("Kustomization") && object.group().equals("kustomize.toolkit.fluxcd.io")) {
      return List.of(of(object, node.textAt("spec", "path"), node.at("spec")));
    }
    List<GitOpsDeployer> deployers = new ArrayList<>();
    for (YamlNode source : argoCdSources(object)) {
      if (object.hasKind("ApplicationSet")) {
        // The overrides of a template may hold placeholders, so they are not read.
        generatedPaths(node, source).forEach(path -> deployers.add(of(object, path, null)));
      } else if (source.at("path") != null) {
        deployers.add(of(object, source.textAt("path"), source.at("kustomize")));
      }
    }
    return deployers;
  }

  /** Returns the path of an ApplicationSet's template, or the directories of its Git generators. */
  private static List<String> generatedPaths(YamlNode applicationSet, YamlNode source) {
    String path = source.textAt("path");
    if (!path.contains("{{")) {
      return path.isEmpty() ? List.of() : List.of(path);
    }
    return applicationSet.itemsAt("spec", "generators").stream()
        .flatMap(generator -> generator.itemsAt("git", "directories").stream())
        .filter(directory -> !directory.textAt("exclude").equals("true"))
        .map(directory -> directory.textAt("path"))
        .toList();
  }

  /** Returns the spec of an Application or of an ApplicationSet's template. */
  private static Optional<YamlNode> argoCdSpec(K8sObject object) {
    if (!object.group().equals("argoproj.io")) {
      return Optional.empty();
    }
    return switch (object.kind()) {
      case "Application" -> Optional.ofNullable(object.node().at("spec"));
      case "ApplicationSet" -> Optional.ofNullable(object.node().at("spec", "template", "spec"));
      default -> Optional.empty();
    };
  }

  private static List<YamlNode> argoCdSources(K8sObject object) {
    return argoCdSpec(object).stream()
        .flatMap(spec ->
            Stream.concat(Stream.ofNullable(spec.at("source")), spec.itemsAt("sources").stream()))
        .toList();
  }

  /**
   * Returns whether an object makes Argo CD install a Helm chart that may be in the given
   * namespace.
   */
  public static boolean mayInstallChartIn(String namespace, K8sObject object) {
    return argoCdSources(object).stream().anyMatch(source -> source.at("chart") != null)
        && K8sObject.mayBeSameNamespace(
            namespace, argoCdSpec(object).orElseThrow().textAt("destination", "namespace"));
  }

  public boolean isFlux() {
    return object.hasKind("Kustomization");
  }

  /** Returns whether Argo CD also applies the subdirectories of the path. */
  public boolean isRecursive() {
    return argoCdSources(object).stream()
        .anyMatch(source -> normalizePath(source.textAt("path")).equals(path)
            && source.textAt("directory", "recurse").equals("true"));
  }

  /**
   * Returns whether an Argo CD sync option, such as {@code Replace=true}, is set for all objects.
   */
  public boolean hasSyncOption(String option) {
    return findSyncOption(option).isPresent();
  }

  /** Returns the location of an Argo CD sync option that is set for all objects. */
  public Optional<SourceLocation> findSyncOption(String option) {
    return argoCdSpec(object).stream()
        .flatMap(spec -> spec.itemsAt("syncPolicy", "syncOptions").stream())
        .filter(item -> item.textAt().equals(option))
        .map(YamlNode::location)
        .findFirst();
  }

  /** Returns the namespace for objects that specify none, if the deployer sets one. */
  public Optional<String> defaultNamespace() {
    String namespace = argoCdSpec(object)
        .map(spec -> spec.textAt("destination", "namespace"))
        .orElseGet(() -> object.node().textAt("spec", "targetNamespace"));
    return namespace.isEmpty() ? Optional.empty() : Optional.of(namespace);
  }

  private static GitOpsDeployer of(K8sObject object, String path, YamlNode overrides) {
    return new GitOpsDeployer(
        object, normalizePath(path), overrides instanceof YamlMap map ? map.byName() : Map.of());
  }

  /** Removes {@code .}, {@code ..} and empty segments from a path. */
  public static String normalizePath(String path) {
    return Stream.of(path.split("/"))
        .filter(segment -> !segment.matches("\\.{0,2}"))
        .collect(Collectors.joining("/"));
  }

  /**
   * Returns whether this deployer's path may refer to the given directory. The root of the
   * repository is unknown, so either path may have additional leading segments.
   */
  public boolean mayPointTo(String directory) {
    String other = normalizePath(directory);
    if (path.endsWith("/*")) {
      other = other.replaceFirst("/[^/]*$", "/*");
    }
    return path.equals(other)
        || !path.isEmpty()
            && !other.isEmpty()
            && (path.endsWith("/" + other) || other.endsWith("/" + path));
  }

  /**
   * Returns the settings that change or omit objects, except for the namespace and Flux's
   * variables.
   */
  public List<YamlMap.Entry> changes() {
    List<YamlMap.Entry> changes = new ArrayList<>();
    if (isFlux()) {
      addSettings(object.node().at("spec"), CHANGING_FIELDS, changes);
    }
    for (YamlNode source : argoCdSources(object)) {
      if (generatedPaths(object.node(), source).stream()
          .map(GitOpsDeployer::normalizePath)
          .anyMatch(path::equals)) {
        addSettings(source.at("kustomize"), CHANGING_FIELDS, changes);
        addSettings(source.at("directory"), Set.of("include", "exclude"), changes);
        addSettings(source, Set.of("plugin"), changes);
      }
    }
    addSettings(object.node().at("spec"), Set.of("templatePatch"), changes);
    return changes;
  }

  private static void addSettings(
      YamlNode parent, Set<String> names, List<YamlMap.Entry> settings) {
    Stream.ofNullable(parent)
        .flatMap(map -> map.entriesAt().stream())
        .filter(entry -> names.contains(entry.name()))
        .filter(entry ->
            entry.value().scalarsAt().stream().anyMatch(value -> !value.textAt().isEmpty()))
        .forEach(settings::add);
  }

  /**
   * Returns the patches, if they can be evaluated because they are all inline, and have no
   * placeholders.
   */
  public Optional<YamlMap.Entry> inlinePatches() {
    return Optional.ofNullable(overrides.get(PATCHES)).filter(entry -> {
      List<YamlNode> items = entry.value().itemsAt();
      return !items.isEmpty()
          && items.stream()
              .map(item -> item.textAt("patch"))
              .noneMatch(text -> text.isEmpty() || text.contains("${"));
    });
  }

  /** Returns the setting that moves every object to one namespace, if any. */
  public Optional<YamlMap.Entry> namespaceOverride() {
    return Optional.ofNullable(
            overrides.get(object.hasKind("Application") ? "namespace" : "targetNamespace"))
        .filter(entry -> !entry.value().textAt().isEmpty());
  }
}
