package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetSpec;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ResolvedDisruptionBudget;

/** Renders a PodDisruptionBudget, which limits how many pods a drain may evict at a time. */
final class DisruptionBudgetRenderer {
  private DisruptionBudgetRenderer() {}

  static PodDisruptionBudget render(Cluster cluster, ResolvedDisruptionBudget budget) {
    PodDisruptionBudgetSpec spec = new PodDisruptionBudgetSpec();
    spec.setMaxUnavailable(new IntOrString(budget.maxUnavailable()));
    // Use IfHealthyBudget, because AlwaysAllow would let a drain evict a broker that is still
    // recovering its log.
    spec.setUnhealthyPodEvictionPolicy("IfHealthyBudget");
    spec.setSelector(Labels.toLabelSelector(Labels.kafkaNodeMatchLabels(cluster, budget.role())));
    PodDisruptionBudget object = new PodDisruptionBudget();
    object.setMetadata(Labels.createMetadata(cluster, budget.name()));
    object.setSpec(spec);
    return object;
  }
}
