package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.KubernetesNode;
import io.github.kafkak3s.manifests.PodResources;
import io.github.kafkak3s.manifests.objects.NodeRequirements;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.Optional;

/** Checks whether a pod can run on a declared Kubernetes node. */
final class NodeFit {
  private NodeFit() {}

  /**
   * A pod requirement that a Kubernetes node does not meet.
   *
   * @param node the YAML value that sets the requirement
   * @param requirement a description of the requirement, for use in messages
   * @param hostProperty a description of the conflicting property of the Kubernetes node, for use
   *     in messages
   */
  record UnmetRequirement(YamlNode node, String requirement, String hostProperty) {}

  /** Returns the first requirement that the node does not meet, or empty if the pod may fit. */
  static Optional<UnmetRequirement> findUnmetRequirement(Workload workload, KubernetesNode host) {
    return findUnmetResourceRequest(workload, "memory", host.memory(), host)
        .or(() -> findUnmetResourceRequest(workload, "cpu", host.cpu(), host))
        .or(() -> findUnmetLabelRequirement(workload, host));
  }

  /**
   * Returns whether the workload's node selector and affinity match a node. Resources are ignored.
   */
  static boolean mayMatchNodeAffinity(Workload workload, KubernetesNode host) {
    return findUnmetLabelRequirement(workload, host).isEmpty();
  }

  /**
   * Returns whether a workload has a toleration that could match a node's taint, if the key of that
   * taint is unknown. Tolerations for the built-in {@code node.kubernetes.io/} taints do not count.
   */
  static boolean mayTolerateUnknownTaint(Workload workload) {
    return workload.podSpec().itemsAt("tolerations").stream()
        .anyMatch(each -> !each.textAt("key").startsWith("node.kubernetes.io/"));
  }

  private static Optional<UnmetRequirement> findUnmetResourceRequest(
      Workload workload, String resource, Optional<Quantity> size, KubernetesNode host) {
    return PodResources.computeTotal(workload, "requests", resource)
        .filter(asked ->
            size.filter(has -> has.amount().compareTo(asked.amount()) < 0).isPresent())
        .map(asked -> new UnmetRequirement(
            asked.largestValueNode(),
            "%s %s"
                .formatted(
                    new Quantity(asked.amount(), size.get().form()).toCanonicalForm(), resource),
            "node \"%s\" has %s".formatted(host.name(), size.get().toCanonicalForm())));
  }

  private static Optional<UnmetRequirement> findUnmetLabelRequirement(
      Workload workload, KubernetesNode host) {
    return NodeRequirements.of(workload)
        .firstUnmet(label -> labelValue(host, label))
        .map(missed -> new UnmetRequirement(
            missed.node(),
            missed.toString(),
            "node \"%s\" has %s=%s"
                .formatted(
                    host.name(), missed.key(), labelValue(host, missed.label()).orElseThrow())));
  }

  /** Returns the value of a node label, or empty if it is unknown. */
  private static Optional<String> labelValue(KubernetesNode host, String key) {
    return switch (key) {
      case NodeRequirements.ARCHITECTURE_LABEL -> host.architecture();
      case NodeRequirements.OPERATING_SYSTEM_LABEL -> Optional.of("linux");
      case NodeRequirements.ZONE_LABEL -> host.zone();
      case NodeRequirements.HOSTNAME_LABEL ->
        isDeclaredByName(host) ? Optional.of(host.name()) : Optional.empty();
      default -> Optional.empty();
    };
  }

  /**
   * Returns whether a node was declared by name. Nodes declared only as a count have generated
   * names.
   */
  private static boolean isDeclaredByName(KubernetesNode host) {
    return host.zone().isPresent()
        || host.architecture().isPresent()
        || host.cpu().isPresent()
        || host.memory().isPresent()
        || host.disk().isPresent();
  }
}
