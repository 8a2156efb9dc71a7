package io.github.kafkak3s.operations.status;

import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.PersistentVolume;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The Kubernetes nodes, PersistentVolumes and StorageClasses. Empty if the user lacks permission to
 * list them.
 */
record KubernetesNodes(LiveObjects objects) {
  private static final String SELECTED = "volume.kubernetes.io/selected-node";

  boolean isKnown() {
    return !objects.ofKind("Node").isEmpty();
  }

  /** Returns whether a Kubernetes node was removed from the cluster. */
  boolean isRemoved(String name) {
    return isKnown() && objects.find("Node", name).isEmpty();
  }

  /** Returns whether a Kubernetes node is not ready. */
  boolean isDown(String name) {
    return ready(name).filter(each -> !each.textAt("status").equals("True")).isPresent();
  }

  /** Returns whether a Kubernetes node is not ready but its kubelet is still reporting. */
  boolean isReporting(String name) {
    return ready(name).filter(each -> each.textAt("status").equals("False")).isPresent();
  }

  /** Returns the transition time and message of a Kubernetes node's {@code Ready} condition. */
  String readyMessage(String name) {
    return ready(name)
        .map(each -> name + " since " + Times.format(Times.of(each.textAt("lastTransitionTime")))
            + ": " + each.textAt("message"))
        .orElse("");
  }

  private Optional<YamlNode> ready(String name) {
    return objects.find("Node", name).flatMap(node -> PodState.condition(node, "Ready"));
  }

  List<String> cordoned() {
    return names(node -> node.node().textAt("spec", "unschedulable").equals("true"));
  }

  /** Returns the Kubernetes nodes that have a condition such as {@code DiskPressure}. */
  List<String> withCondition(String pressure) {
    return names(node -> PodState.is(node, pressure));
  }

  private List<String> names(Predicate<K8sObject> wanted) {
    return objects.ofKind("Node").stream().filter(wanted).map(K8sObject::name).toList();
  }

  /** Returns the allocatable {@code memory} or {@code cpu} of the largest Kubernetes node. */
  Optional<Quantity> maxAllocatable(String resource) {
    return objects.ofKind("Node").stream()
        .map(node -> node.node().textAt("status", "allocatable", resource))
        .flatMap(text -> Quantity.parse(text).stream())
        .max(Comparator.naturalOrder());
  }

  List<String> storageClasses() {
    return objects.ofKind("StorageClass").stream().map(K8sObject::name).toList();
  }

  /**
   * Returns the Kubernetes node that holds a PVC's volume, or empty if the volume is not tied to a
   * node.
   */
  Optional<String> nodeOf(K8sObject claim) {
    Optional<K8sObject> volume =
        objects.find("PersistentVolume", claim.node().textAt("spec", "volumeName"));
    return volume.isPresent()
        ? new PersistentVolume(volume.get()).host()
        : Optional.ofNullable(claim.annotations().get(SELECTED));
  }
}
