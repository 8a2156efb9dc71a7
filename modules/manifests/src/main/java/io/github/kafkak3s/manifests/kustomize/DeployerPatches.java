package io.github.kafkak3s.manifests.kustomize;

import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Applies the inline patches of a Flux Kustomization or Argo CD Application to the objects of a
 * directory.
 */
public final class DeployerPatches {
  private static final long BUDGET = 1_000_000;
  private static final KustomizeInputFiles NO_FILES =
      new KustomizeInputFiles(Map.of(), Map.of(), Map.of(), Set.of());

  private DeployerPatches() {}

  /**
   * Returns the objects with the patches applied after any kustomization of their own.
   *
   * @param outcome the outcome of the directory's own kustomization, which the result extends
   */
  public static KustomizeBuild.Result apply(
      YamlMap.Entry patches, List<K8sObject> objects, KustomizeOutcome outcome) {
    Layer layer = new Layer(new BuildDiagnostics(BUDGET));
    layer.notes.problems.addAll(outcome.problems());
    layer.notes.unresolved.addAll(outcome.unresolved());
    layer.notes.external.putAll(outcome.externalSources());
    layer.notes.unmatchedPatches.addAll(outcome.unmatchedPatches());
    for (K8sObject object : objects) {
      BuiltResource resource = new BuiltResource(object);
      resource.before.add(object.beforeKustomize());
      resource.gap = outcome.unresolvedChanges().get(object);
      layer.resources.add(resource);
    }
    for (K8sObject object : outcome.objectsWithUnknownKeys()) {
      BuiltResource resource = new BuiltResource(object);
      resource.isUnknown = true;
      layer.resources.add(resource);
    }
    applyTo(layer, patches);
    return KustomizeBuild.buildResult(layer.resources, outcome.unlistedObjects(), layer.notes);
  }

  static void applyTo(Layer layer, YamlMap.Entry patches) {
    boolean wasIncomplete = layer.isIncomplete;
    // The target of a patch can be in another directory below the deployer's path.
    layer.isIncomplete = true;
    YamlMap fields = new KustomizationSchema(layer.notes, false)
        .validateKustomization(patches.key().emptyMap().withEntry(patches.key(), patches.value()));
    new KustomizeTransformers(layer, NO_FILES, new K8sObject(fields)).apply(Optional.empty());
    layer.isIncomplete = wasIncomplete;
  }
}
