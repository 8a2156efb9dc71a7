package io.github.kafkak3s.lint.proof;

import io.github.kafkak3s.manifests.KubernetesNode;
import io.github.kafkak3s.manifests.objects.NodeRequirements;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The zones and Kubernetes nodes that a workload's pods are restricted to.
 *
 * @param zones the allowed zones, or empty for any zone
 * @param nodes the allowed node names, or empty for any node
 */
record NodeAffinity(Optional<Set<String>> zones, Optional<Set<String>> nodes) {
  static final String ZONE = NodeRequirements.ZONE_LABEL;
  static final String HOSTNAME_LABEL = NodeRequirements.HOSTNAME_LABEL;

  static NodeAffinity of(Workload workload) {
    NodeRequirements requirements = NodeRequirements.of(workload);
    return new NodeAffinity(
        requirements.allowedValues(ZONE), requirements.allowedValues(HOSTNAME_LABEL));
  }

  boolean allowsAnyNode(List<KubernetesNode> candidates) {
    return candidates.stream().anyMatch(this::allowsNode);
  }

  private boolean allowsNode(KubernetesNode candidate) {
    boolean isInZone = zones.isEmpty()
        || candidate.zone().isPresent() && zones.get().contains(candidate.zone().get());
    return isInZone && (nodes.isEmpty() || nodes.get().contains(candidate.name()));
  }
}
