package io.github.kafkak3s.manifests.kustomize;

import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.UnresolvedConstruct;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The resources that a kustomization has accumulated so far. A kustomization and its components
 * share one layer.
 */
final class Layer {
  final BuildDiagnostics notes;
  final List<BuiltResource> resources = new ArrayList<>();

  /** The {@code configurations} documents, which add field specs for transformers. */
  final Set<YamlNode> configurations = new LinkedHashSet<>();

  /** The entries of {@code vars}, each with its source object. */
  final Map<YamlNode, BuiltResource> vars = new LinkedHashMap<>();

  /** Whether objects may be missing because a listed resource could not be read. */
  boolean isIncomplete;

  Layer(BuildDiagnostics notes) {
    this.notes = notes;
  }

  void addAll(Layer base) {
    resources.addAll(base.resources);
    configurations.addAll(base.configurations);
    base.vars.forEach(this::addVar);
    isIncomplete |= base.isIncomplete;
  }

  void addVar(YamlNode entry, BuiltResource source) {
    String name = entry.textAt("name");
    if (vars.keySet().stream().anyMatch(other -> other.textAt("name").equals(name))) {
      notes.recordBuildError(
          entry,
          "the variable %s is declared twice".formatted(name),
          "use replacements instead of vars");
    }
    vars.put(entry, source);
  }

  void addExternalSource(
      YamlNode node, String description, KustomizeOutcome.ExternalSource source) {
    notes.markUnresolved(List.of(), node, description);
    notes.external.put(new UnresolvedConstruct(node.location(), description), source);
    isIncomplete = true;
  }

  /**
   * Reports that a kustomization entry matches no object. Reports nothing if the layer is
   * incomplete, because the object may be in a resource that could not be read.
   */
  void reportNoMatch(
      KustomizeOutcome.BuildEffect effect, YamlNode node, String message, String help) {
    if (!isIncomplete) {
      notes.recordProblem(effect, node, message, help);
    }
  }

  /** Returns the objects that match a predicate under their current or any earlier name. */
  List<BuiltResource> findResources(Predicate<K8sObject> test) {
    return resources.stream()
        .filter(resource -> resource.matchesAnyIdentity(test))
        .toList();
  }

  /**
   * Subtracts the given cost from the work budget once for each object in this layer. If the budget
   * is exhausted, marks all objects as unresolved and returns false.
   */
  boolean spendBudgetPerObject(YamlNode entry, long costPerObject) {
    boolean isLeft = notes.spendBudget(costPerObject * resources.size());
    if (!isLeft && resources.stream().anyMatch(resource -> resource.gap == null)) {
      notes.markUnresolved(resources, entry, "this many changes");
    }
    return isLeft;
  }
}
