package io.github.kafkak3s.manifests.objects;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A storage class, with the properties that can be derived from the bundle or from K3s defaults.
 *
 * @param object the StorageClass object, if the bundle contains it
 */
public record StorageClass(String name, Optional<K8sObject> object) {
  /** The default storage class of K3s. */
  public static final String K3S_DEFAULT = "local-path";

  /**
   * The class of the volumes that kafka.yaml declares. It has no StorageClass object and no
   * provisioner, so a PVC of this class waits for the volume that is reserved for it.
   */
  public static final String DECLARED = "kafka-k3s-declared";

  private static final String DEFAULT_CLASS_ANNOTATION =
      "storageclass.kubernetes.io/is-default-class";

  /** The provisioners whose volumes are bound to one host, according to their documentation. */
  private static final Set<String> NODE_LOCAL_PROVISIONERS = Set.of(
      "rancher.io/local-path",
      "cluster.local/local-path-provisioner",
      "openebs.io/local",
      "kubernetes.io/no-provisioner");

  /**
   * The provisioners that create a world-writable directory per volume, according to their source
   * code.
   */
  private static final Set<String> DIRECTORY_PROVISIONERS = Set.of(
      "rancher.io/local-path",
      "cluster.local/local-path-provisioner",
      "microk8s.io/hostpath",
      "k8s.io/minikube-hostpath");

  /**
   * Matches the driver and class names of network file systems, as given in their documentation.
   */
  private static final Pattern NETWORK_FILE_SYSTEM_NAME = Pattern.compile(
      "nfs|cephfs|ceph-filesystem|gluster|azurefile|filestore|juicefs|\\b(?:smb|cifs|efs|nas|files?|rwx)\\b");

  /**
   * Matches the names of storage classes installed by clouds, distributions and storage add-ons.
   */
  private static final Pattern PREINSTALLED_CLASS_NAME = Pattern.compile(
      "host-?path|longhorn|openebs|ceph|cinder|vsphere|topolvm|linstor|portworx|\\b(?:standard|default|premium|managed|auto|gp[23]|io[12]|ebs|pd|csi|block|bv|disk|volumes|thin|px|scw|ibmc|alicloud|ocs|lvms|civo|yc)\\b");

  /**
   * Returns the storage class that a PVC names. Without a name, returns the bundle's default class,
   * or else the K3s default.
   */
  public static StorageClass of(List<K8sObject> objects, Optional<String> className) {
    for (K8sObject object : objects) {
      boolean isMeant = object.hasKind("StorageClass")
          && (className.isPresent()
              ? object.name().equals(className.get())
              : "true".equals(object.annotations().get(DEFAULT_CLASS_ANNOTATION)));
      if (isMeant) {
        return new StorageClass(object.name(), Optional.of(object));
      }
    }
    return className.isPresent()
        ? new StorageClass(className.get(), Optional.empty())
        : of(objects, Optional.of(K3S_DEFAULT));
  }

  /** Returns the volume provisioner, or an empty string if unknown. */
  public String provisioner() {
    if (object.isPresent()) {
      return object.get().node().textAt("provisioner");
    }
    return switch (name) {
      case K3S_DEFAULT -> "rancher.io/local-path";
      case DECLARED -> "kubernetes.io/no-provisioner";
      default -> "";
    };
  }

  /** Returns whether the provisioner is the one that comes with K3s. */
  public boolean usesK3sProvisioner() {
    return provisioner().equals("rancher.io/local-path");
  }

  /**
   * Returns whether the name resembles a storage class that is typically preinstalled in a cluster.
   */
  public boolean isLikelyPreinstalled() {
    return PREINSTALLED_CLASS_NAME.matcher(name).find() || isNetworkFileSystem(name);
  }

  /**
   * Returns whether the volumes are on a network file system, judging by provisioner, Trident
   * backend or name.
   */
  public boolean isNetworkFileSystem() {
    String backend =
        object.map(each -> each.node().textAt("parameters", "backendType")).orElse("");
    return isNetworkFileSystem(object.isPresent() ? provisioner() + " " + backend : name);
  }

  /** Returns whether a CSI driver, provisioner or volume source is a network file system. */
  public static boolean isNetworkFileSystem(String driver) {
    return NETWORK_FILE_SYSTEM_NAME.matcher(driver.toLowerCase(Locale.ROOT)).find();
  }

  /**
   * Returns whether a volume is known to exist on only one Kubernetes node, so that its pod cannot
   * run elsewhere. This includes Longhorn's {@code strict-local} volumes.
   */
  public boolean pinsPodToNode() {
    return isNodeLocal() || longhornParameter("dataLocality").equals("strict-local");
  }

  /** Returns whether the class creates Longhorn volumes with a single replica. */
  public boolean isLonghornWithOneReplica() {
    return longhornParameter("numberOfReplicas").equals("1")
        || longhornParameter("dataLocality").equals("strict-local");
  }

  private String longhornParameter(String parameter) {
    return provisioner().equals("driver.longhorn.io")
        ? object.orElseThrow().node().textAt("parameters", parameter)
        : "";
  }

  /**
   * Returns whether the volumes are known to be directories or disks of one Kubernetes node, which
   * no CSI driver manages.
   */
  public boolean isNodeLocal() {
    return NODE_LOCAL_PROVISIONERS.contains(provisioner());
  }

  /**
   * Returns whether each volume is known to be a new world-writable directory, which has no
   * {@code lost+found} and needs no {@code fsGroup}.
   */
  public boolean createsWorldWritableDirectories() {
    return DIRECTORY_PROVISIONERS.contains(provisioner())
        || object.isEmpty() && name.endsWith("hostpath");
  }

  /**
   * Returns whether deleting a PVC is known to delete its volume. {@code reclaimPolicy} defaults to
   * {@code Delete}, which K3s also uses. See "Storage Classes" in the Kubernetes documentation.
   */
  public boolean hasDeleteReclaimPolicy() {
    return object
        .map(each -> each.node().textAt("reclaimPolicy"))
        .map(policy -> policy.isEmpty() || policy.equals("Delete"))
        .orElse(name.equals(K3S_DEFAULT));
  }

  /**
   * Returns whether the class appears to have only volumes that were created by hand. Without a
   * StorageClass object, such a volume among the given objects is taken as evidence.
   */
  public boolean lacksProvisioner(List<K8sObject> objects) {
    if (!provisioner().isEmpty()) {
      return provisioner().equals("kubernetes.io/no-provisioner");
    }
    return !isLikelyPreinstalled()
        && PersistentVolume.findAllIn(objects).stream()
            .filter(volume -> volume.storageClass().equals(name))
            .anyMatch(volume ->
                !volume.object().annotations().containsKey("pv.kubernetes.io/provisioned-by"));
  }
}
