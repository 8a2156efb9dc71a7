package io.github.kafkak3s.operations.survey;

import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.manifests.KubernetesNode;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.NodeRequirements;
import io.github.kafkak3s.operations.status.model.KubernetesNodes;
import io.github.kafkak3s.operations.status.model.PodState;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A Kubernetes node, as the API server describes it.
 *
 * @param target the entry for {@code target.nodes}, whose name is the node's hostname label. A node
 *     that cannot run Kafka's image is not schedulable
 * @param taints the taints that keep pods away
 */
record SurveyedNode(
    KubernetesNode target,
    List<Taint> taints,
    boolean isLinux,
    boolean isReady,
    boolean isCordoned) {
  /** The architectures for which Kafka's image is published. */
  private static final Set<String> ARCHITECTURES = Set.of("amd64", "arm64");

  /** The memory of the smallest broker, and of the pods that run beside it. */
  private static final long MIN_MEMORY_MIB = 1536;

  static SurveyedNode of(K8sObject node) {
    Map<String, String> labels = node.labels();
    List<Taint> taints = node.node().mapsAt("spec", "taints").stream()
        .map(taint -> new Taint(taint.textAt("key"), taint.textAt("value"), taint.textAt("effect")))
        .filter(Taint::repelsPods)
        .toList();
    boolean isCordoned = node.node().textAt("spec", "unschedulable").equals("true");
    boolean isLinux =
        labels.getOrDefault(NodeRequirements.OPERATING_SYSTEM_LABEL, "linux").equals("linux");
    Optional<String> architecture =
        Optional.ofNullable(labels.get(NodeRequirements.ARCHITECTURE_LABEL));
    boolean acceptsPods = !isCordoned && taints.stream().allMatch(Taint::isCondition);
    KubernetesNode target = new KubernetesNode(
        KubernetesNodes.hostnameOf(node),
        labels.containsKey(KubernetesNode.SERVER_LABEL),
        Optional.ofNullable(labels.get(NodeRequirements.ZONE_LABEL))
            .filter(zone -> !zone.isEmpty()),
        architecture,
        Quantity.parse(node.node().textAt("status", "allocatable", "cpu")),
        Quantity.parse(node.node().textAt("status", "allocatable", "memory")),
        Quantity.parse(node.node().textAt("status", "capacity", "ephemeral-storage")),
        acceptsPods && isLinux && isSupported(architecture));
    return new SurveyedNode(
        target, taints, isLinux, PodState.isConditionTrue(node, "Ready"), isCordoned);
  }

  boolean hasSupportedArchitecture() {
    return isSupported(target.architecture());
  }

  private static boolean isSupported(Optional<String> architecture) {
    return architecture.map(ARCHITECTURES::contains).orElse(true);
  }

  /** Returns the memory that K3s leaves for pods in MiB, or 0 if the node reports none. */
  long memoryForPodsMib() {
    return target.memoryForPods().orElse(BigDecimal.ZERO).longValue() >> 20;
  }

  /**
   * Returns why the node cannot hold a broker, as a phrase that follows its name. The taint of a
   * server is not a reason, because a small cluster needs its server.
   */
  Optional<String> obstacle() {
    if (!isReady) {
      return Optional.of("is not ready");
    }
    if (isCordoned) {
      return Optional.of("is cordoned");
    }
    if (!isLinux) {
      return Optional.of("does not run Linux");
    }
    if (!hasSupportedArchitecture()) {
      return Optional.of("has the architecture " + target.architecture().orElseThrow()
          + ", but Kafka's image needs amd64 or arm64");
    }
    if (memoryForPodsMib() < MIN_MEMORY_MIB) {
      return Optional.of("has %s MiB of memory beside K3s, but needs %s MiB"
          .formatted(memoryForPodsMib(), MIN_MEMORY_MIB));
    }
    return taints.stream()
        .filter(taint -> taint.isCondition() || !target.isServer())
        .findFirst()
        .map(taint -> "has the taint " + taint);
  }
}
