package io.github.kafkak3s.manifests.objects;

import io.github.kafkak3s.core.yaml.YamlNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A PersistentVolume defined in a bundle. */
public record PersistentVolume(K8sObject object) {
  private static final String STORAGE_CLASS_FIELD = "storageClassName";

  public static List<PersistentVolume> findAllIn(List<K8sObject> objects) {
    List<PersistentVolume> volumes = new ArrayList<>();
    for (K8sObject object : objects) {
      if (object.hasKind("PersistentVolume")) {
        volumes.add(new PersistentVolume(object));
      }
    }
    return List.copyOf(volumes);
  }

  /**
   * Returns the storage class name, or an empty string if unset. The name does not have to refer to
   * an existing StorageClass object.
   */
  public String storageClass() {
    String written = object.node().textAt("spec", STORAGE_CLASS_FIELD);
    return written.isEmpty()
        ? object.annotations().getOrDefault("volume.beta.kubernetes.io/storage-class", "")
        : written;
  }

  /** Returns whether a volume claim template of the workload uses this volume's storage class. */
  public boolean matchesPvcTemplateOf(Workload workload) {
    return !storageClass().isEmpty()
        && workload.claimTemplates().stream()
            .anyMatch(claim -> claim.textAt("spec", STORAGE_CLASS_FIELD).equals(storageClass()));
  }

  /**
   * Returns whether a PVC may bind this volume, based on storage class, {@code volumeName} and
   * {@code claimRef}.
   *
   * @param name the name of the PVC
   * @param spec the {@code spec} of the PVC
   */
  public boolean mayBindToPvc(String name, YamlNode spec) {
    String asked = spec.textAt("volumeName");
    String reserved = claimName();
    return (spec.textAt(STORAGE_CLASS_FIELD).equals(storageClass())
            || spec.at(STORAGE_CLASS_FIELD) == null && !asked.isEmpty())
        && (asked.isEmpty() || asked.equals(object.name()))
        && (reserved.isEmpty() || reserved.equals(name));
  }

  /**
   * Returns the Kubernetes node that the volume is pinned to, or empty unless there is exactly one.
   */
  public Optional<String> pinnedNodeName() {
    return NodeRequirements.ofVolume(object)
        .allowedValues(NodeRequirements.HOSTNAME_LABEL)
        .filter(hosts -> hosts.size() == 1)
        .map(hosts -> hosts.iterator().next());
  }

  /**
   * Returns whether the volume is network storage that a Kubernetes node with the given labels can
   * attach.
   */
  public boolean canMoveTo(Map<String, String> nodeLabels) {
    boolean isStrictLocal = object
        .node()
        .textAt("spec", "csi", "volumeAttributes", "dataLocality")
        .equals("strict-local");
    return hostPath().isEmpty()
        && !isStrictLocal
        && NodeRequirements.ofVolume(object)
            .firstUnmet(label -> Optional.of(nodeLabels.getOrDefault(label, "")))
            .isEmpty();
  }

  /** Returns the path of a {@code local} or {@code hostPath} volume, and otherwise empty. */
  public Optional<String> hostPath() {
    String path = object.node().textAt("spec", "local", "path")
        + object.node().textAt("spec", "hostPath", "path");
    return Optional.of(path.replaceFirst("(?<=.)/$", "")).filter(text -> !text.isEmpty());
  }

  /** Returns the volume's directory, or empty unless it is on exactly one Kubernetes node. */
  public Optional<HostDirectory> directory() {
    return pinnedNodeName().flatMap(node -> hostPath().map(path -> new HostDirectory(node, path)));
  }

  /** Returns the name of the PVC in {@code claimRef}, or an empty string if there is none. */
  public String claimName() {
    return object.node().textAt("spec", "claimRef", "name");
  }

  /** Returns whether {@code claimRef} names the given PVC. */
  public boolean isReservedFor(String namespace, String pvcName) {
    return claimName().equals(pvcName)
        && K8sObject.mayBeSameNamespace(
            object.node().textAt("spec", "claimRef", "namespace"), namespace);
  }

  /** Returns whether a live volume is in a phase, such as {@code Released}. */
  public boolean isInPhase(String phase) {
    return object.node().textAt("status", "phase").equals(phase);
  }

  /** Returns whether the files are deleted when the volume's PVC is deleted. */
  public boolean hasDeleteReclaimPolicy() {
    return object.node().textAt("spec", "persistentVolumeReclaimPolicy").equals("Delete");
  }
}
