package io.github.kafkak3s.operations.status.model;

import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.KubernetesNode;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.NodeRequirements;
import io.github.kafkak3s.manifests.objects.PersistentVolume;
import io.github.kafkak3s.manifests.objects.StorageClass;
import io.github.kafkak3s.operations.status.text.Timestamps;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The Kubernetes nodes, PersistentVolumes and StorageClasses. Empty if the user lacks permission to
 * list them.
 */
public record KubernetesNodes(LiveObjects objects) {
  private static final String SELECTED_NODE_ANNOTATION = "volume.kubernetes.io/selected-node";

  public boolean isKnown() {
    return !objects.ofKind("Node").isEmpty();
  }

  /** Returns the name of the K3s server, if the cluster has agents and exactly one server. */
  public Optional<String> onlyServer() {
    List<String> servers =
        namesOfMatchingNodes(node -> node.labels().containsKey(KubernetesNode.SERVER_LABEL));
    boolean hasAgents = objects.ofKind("Node").size() > servers.size();
    return servers.size() == 1 && hasAgents ? Optional.of(servers.get(0)) : Optional.empty();
  }

  /** Returns whether a Kubernetes node was removed from the cluster. */
  public boolean isRemoved(String name) {
    return isKnown() && objects.find("Node", name).isEmpty();
  }

  /**
   * Returns the label by which volumes select each Kubernetes node. It can differ from the name.
   */
  public List<String> hostnames() {
    return objects.ofKind("Node").stream().map(KubernetesNodes::hostnameOf).toList();
  }

  /** Returns the hostname label of a Kubernetes node, or empty if there is no such node. */
  public Optional<String> hostnameOf(String name) {
    return objects.find("Node", name).map(KubernetesNodes::hostnameOf);
  }

  /** Returns the hostname label of a Kubernetes node, or its name if it has no such label. */
  public static String hostnameOf(K8sObject node) {
    return node.labels().getOrDefault(NodeRequirements.HOSTNAME_LABEL, node.name());
  }

  private Optional<String> findByHostname(String hostname) {
    return namesOfMatchingNodes(node -> hostnameOf(node).equals(hostname)).stream()
        .findFirst();
  }

  /** Returns whether a Kubernetes node is not ready. */
  public boolean isDown(String name) {
    return readyCondition(name)
        .filter(each -> !each.textAt("status").equals("True"))
        .isPresent();
  }

  public boolean isUnreadyButReporting(String name) {
    return readyCondition(name)
        .filter(each -> each.textAt("status").equals("False"))
        .isPresent();
  }

  /** Returns the transition time and message of a Kubernetes node's {@code Ready} condition. */
  public String readyMessage(String name) {
    return readyCondition(name)
        .map(each -> name + " has been in this state since "
            + Timestamps.format(Timestamps.parse(each.textAt("lastTransitionTime"))) + ": "
            + each.textAt("message"))
        .orElse("");
  }

  private Optional<YamlNode> readyCondition(String name) {
    return objects.find("Node", name).flatMap(node -> PodState.condition(node, "Ready"));
  }

  public List<String> cordonedNodeNames() {
    return namesOfMatchingNodes(
        node -> node.node().textAt("spec", "unschedulable").equals("true"));
  }

  /** Returns the Kubernetes nodes that have the given condition, such as {@code DiskPressure}. */
  public List<String> nodesWithCondition(String pressure) {
    return namesOfMatchingNodes(node -> PodState.isConditionTrue(node, pressure));
  }

  private List<String> namesOfMatchingNodes(Predicate<K8sObject> filter) {
    return objects.ofKind("Node").stream().filter(filter).map(K8sObject::name).toList();
  }

  /** Returns the allocatable {@code memory} or {@code cpu} of the largest Kubernetes node. */
  public Optional<Quantity> maxAllocatable(String resource) {
    return objects.ofKind("Node").stream()
        .flatMap(node -> allocatable(node.name(), resource).stream())
        .max(Comparator.naturalOrder());
  }

  /** Returns the allocatable {@code memory} or {@code cpu} of a Kubernetes node. */
  public Optional<Quantity> allocatable(String name, String resource) {
    return objects
        .find("Node", name)
        .flatMap(node -> Quantity.parse(node.node().textAt("status", "allocatable", resource)));
  }

  /** Returns whether a Kubernetes node is known to have no taints. */
  public boolean isUntainted(String name) {
    return objects
        .find("Node", name)
        .filter(node -> node.node().itemsAt("spec", "taints").isEmpty())
        .isPresent();
  }

  public List<String> storageClasses() {
    return objects.ofKind("StorageClass").stream().map(K8sObject::name).toList();
  }

  /**
   * Returns the Kubernetes node that holds a PVC's volume, or empty if the volume is not tied to a
   * node.
   */
  Optional<String> nodeOfPvc(K8sObject claim) {
    Optional<PersistentVolume> volume = volumeOfPvc(claim);
    return volume.isPresent()
        ? volume.get().pinnedNodeName().map(host -> findByHostname(host).orElse(host))
        : Optional.ofNullable(claim.annotations().get(SELECTED_NODE_ANNOTATION));
  }

  /** Returns whether a PVC's volume is a directory or disk of one Kubernetes node. */
  public boolean isOnLocalDisk(K8sObject claim) {
    String name = claim.node().textAt("spec", "storageClassName");
    return hostDirectoryOfPvc(claim).isPresent()
        || name.equals(StorageClass.DECLARED)
        || name.equals(StorageClass.K3S_DEFAULT);
  }

  /** Returns whether a storage class is known not to allow the expansion of its volumes. */
  public boolean forbidsExpansion(String storageClass) {
    return objects
        .find("StorageClass", storageClass)
        .filter(each -> !each.node().textAt("allowVolumeExpansion").equals("true"))
        .isPresent();
  }

  /** Returns the directory of a PVC's volume on its Kubernetes node, if the volume is local. */
  public Optional<String> hostDirectoryOfPvc(K8sObject claim) {
    return volumeOfPvc(claim).flatMap(PersistentVolume::hostPath);
  }

  /** Returns whether a ready Kubernetes node is known to be able to attach the volume of a PVC. */
  public boolean canMoveVolume(K8sObject claim) {
    return volumeOfPvc(claim)
        .filter(volume -> objects.ofKind("Node").stream()
            .anyMatch(node -> !isDown(node.name()) && volume.canMoveTo(node.labels())))
        .isPresent();
  }

  /** Returns the volume that a PVC is bound to, or empty if there is none or it is unknown. */
  public Optional<PersistentVolume> volumeOfPvc(K8sObject claim) {
    return findVolume(claim.node().textAt("spec", "volumeName"));
  }

  public Optional<PersistentVolume> findVolume(String name) {
    return objects.find("PersistentVolume", name).map(PersistentVolume::new);
  }

  /** Returns the volumes whose {@code claimRef} names a PVC. */
  public List<PersistentVolume> volumesReservedFor(String namespace, String pvcName) {
    return PersistentVolume.findAllIn(objects.all()).stream()
        .filter(volume -> volume.isReservedFor(namespace, pvcName))
        .toList();
  }

  /**
   * Returns the new name of a Kubernetes node that is down, if the same machine has rejoined as a
   * ready node under another name.
   */
  public Optional<String> findRenamedNode(String name) {
    return objects.find("Node", name).stream()
        .flatMap(old -> objects.ofKind("Node").stream()
            .filter(other -> PodState.isConditionTrue(other, "Ready") && isSameMachine(old, other)))
        .map(K8sObject::name)
        .filter(other -> !other.equals(name))
        .findFirst();
  }

  /**
   * Returns whether two Kubernetes nodes are the same machine. Machines cloned from one image share
   * a machine id, so the IP address or the system UUID must match as well.
   */
  private static boolean isSameMachine(K8sObject first, K8sObject second) {
    Predicate<String> shares = field -> {
      String value = first.node().textAt("status", "nodeInfo", field);
      return !value.isEmpty() && value.equals(second.node().textAt("status", "nodeInfo", field));
    };
    return shares.test("machineID")
        && (shares.test("systemUUID")
            || !Collections.disjoint(addresses(first), addresses(second)));
  }

  private static List<String> addresses(K8sObject node) {
    return node.node().itemsAt("status", "addresses").stream()
        .filter(each -> each.textAt("type").equals("InternalIP"))
        .map(each -> each.textAt("address"))
        .toList();
  }
}
