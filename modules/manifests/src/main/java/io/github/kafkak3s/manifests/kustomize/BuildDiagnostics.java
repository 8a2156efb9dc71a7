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

/**
 * Collects the problems found during a Kustomize build. Also tracks the work budget, which limits
 * the time and memory that the build may use.
 */
final class BuildDiagnostics {
  final Set<KustomizeOutcome.Problem> problems = new LinkedHashSet<>();
  final Set<UnresolvedConstruct> unresolved = new LinkedHashSet<>();
  final Map<UnresolvedConstruct, KustomizeOutcome.ExternalSource> external = new LinkedHashMap<>();
  final List<K8sObject> unmatchedPatches = new ArrayList<>();
  private long left;

  /**
   * Starts a build.
   *
   * @param budget the work budget, in units of roughly one processed value or byte
   */
  BuildDiagnostics(long budget) {
    this.left = budget;
  }

  /** Subtracts from the work budget. Returns false if the budget is exhausted. */
  boolean spendBudget(long amount) {
    left -= amount;
    return left >= 0;
  }

  void recordProblem(
      KustomizeOutcome.BuildEffect effect, YamlNode node, String message, String help) {
    problems.add(new KustomizeOutcome.Problem(effect, node.location(), message, help));
  }

  /** Records an error that makes {@code kubectl kustomize} fail. */
  void recordBuildError(YamlNode node, String message, String help) {
    recordProblem(KustomizeOutcome.BuildEffect.REJECTED, node, message, help);
  }

  /** Records an unsupported construct and marks the resources that it may change as unresolved. */
  void markUnresolved(List<BuiltResource> resources, YamlNode node, String description) {
    UnresolvedConstruct gap = new UnresolvedConstruct(node.location(), description);
    resources.forEach(resource -> resource.gap = gap);
    unresolved.add(gap);
  }
}
