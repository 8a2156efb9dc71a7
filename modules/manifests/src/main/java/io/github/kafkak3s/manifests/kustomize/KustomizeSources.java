package io.github.kafkak3s.manifests.kustomize;

import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The inputs of a Kustomize build, which is repeated for each deployer that adds patches.
 *
 * @param objects the objects of each file, excluding patches
 * @param includedPaths the files and directories that kustomizations include
 */
public record KustomizeSources(
    String directory,
    Map<String, List<K8sObject>> objects,
    KustomizeInputFiles files,
    List<K8sObject> kustomizations,
    Set<String> includedPaths) {

  /** Returns whether the directory itself has a kustomization. */
  public boolean hasRootKustomization() {
    return kustomizations.stream()
        .anyMatch(each -> FileNames.parentDirectory(each.file()).equals(directory));
  }

  /**
   * Builds every root kustomization.
   *
   * @param deployerPatches the patches that Flux or Argo CD appends to those of the directory's
   *     kustomization
   */
  public KustomizeBuild.Result build(Optional<YamlMap.Entry> deployerPatches) {
    return new KustomizeBuild(this, deployerPatches).build();
  }
}
