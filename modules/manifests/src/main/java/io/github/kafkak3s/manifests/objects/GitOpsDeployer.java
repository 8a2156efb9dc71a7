package io.github.kafkak3s.manifests.objects;

import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

  /**
   * Returns the deployers that an object defines. The list is empty unless the object is a Flux
   * Kustomization or an Argo CD Application.
   */
  public static List<GitOpsDeployer> findAllIn(K8sObject object) {
    YamlNode node = object.node();
    if (object.hasKind("Kustomization") && object.group().equals("kustomize.toolkit.fluxcd.io")) {
      return List.of(of(object, node.textAt("spec", "path"), node.at("spec")));
    }
    if (!object.hasKind("Application") || !object.group().equals("argoproj.io")) {
      return List.of();
    }
    return Stream.concat(
            Stream.ofNullable(node.at("spec", "source")), node.itemsAt("spec", "sources").stream())
        .filter(source -> source.at("path") != null)
        .map(source -> of(object, source.textAt("path"), source.at("kustomize")))
        .toList();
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
    return path.equals(other)
        || !path.isEmpty()
            && !other.isEmpty()
            && (path.endsWith("/" + other) || other.endsWith("/" + path));
  }

  /** Returns the setting that moves every object to one namespace, if any. */
  public Optional<YamlMap.Entry> namespaceOverride() {
    return Optional.ofNullable(
            overrides.get(object.hasKind("Application") ? "namespace" : "targetNamespace"))
        .filter(entry -> !entry.value().textAt().isEmpty());
  }
}
