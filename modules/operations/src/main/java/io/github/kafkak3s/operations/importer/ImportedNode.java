package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.StorageClass;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A Kafka node in the imported manifests.
 *
 * @param workloadName the name of the StatefulSet, Deployment or node pool that creates the node's
 *     pod
 * @param poolProperties the properties that the node shares with the other nodes in its pool
 * @param options the explicitly configured Kafka settings, keyed by name
 * @param replacedOptions the names of the configured settings that are not imported because the
 *     compiler generates them
 */
record ImportedNode(
    String workloadName,
    int id,
    PoolProperties poolProperties,
    Map<String, String> options,
    Set<String> replacedOptions) {
  /** Returns a copy that has only the broker role. */
  ImportedNode asBroker() {
    PoolProperties old = poolProperties;
    PoolProperties broker = new PoolProperties(
        Set.of(Role.BROKER), old.disk(), old.resources(), old.heap(), old.zone(), old.scheduling());
    return new ImportedNode(workloadName, id, broker, options, replacedOptions);
  }

  /**
   * The properties that all nodes in a pool share.
   *
   * @param resources the requests and limits, each keyed by resource name
   * @param heap the heap size, such as {@code 512m}; empty if not set
   * @param zone the rack; empty if not set
   * @param scheduling other node pool fields, keyed by name
   */
  record PoolProperties(
      Set<Role> roles,
      Disk disk,
      Map<String, Map<String, String>> resources,
      String heap,
      String zone,
      Map<String, Object> scheduling) {}

  /**
   * The volumes of a Kafka node.
   *
   * @param size the volume size as a Kubernetes quantity; the smallest if sizes differ, because a
   *     PVC cannot bind to a smaller volume
   * @param storageClass the storage class; empty if not set
   * @param logDir the log directory on each volume that kafka.yaml can reuse; empty if there is
   *     none
   * @param user the user id that owns the log directory; 0 if unknown
   * @param comment a comment about changes made during the import; may be empty
   */
  record Disk(
      String size, String storageClass, int volumes, String logDir, int user, String comment) {
    private static final String DEFAULT_SIZE = "10Gi";
    private static final String COPY_TOPICS_ADVICE =
        "copy the topics before you stop the old cluster.";

    /**
     * Merges volumes into the single size and storage class that kafka.yaml supports.
     *
     * @param sizes the size of each volume
     * @param classes the storage class of each volume
     */
    static Disk of(List<String> sizes, List<String> classes, String logDir, int user) {
      String smallest = sizes.stream()
          .min(Comparator.comparing(
              size -> Quantity.parse(size).map(Quantity::amount).orElse(BigDecimal.ZERO)))
          .orElse("");
      boolean isOneClass = classes.stream().distinct().count() == 1;
      String remark = describeDifferingValues("sizes", sizes, "")
          + describeDifferingValues("classes", classes, logDir);
      return new Disk(
          smallest, classes.get(0), sizes.size(), isOneClass ? logDir : "", user, remark.strip());
    }

    private static String describeDifferingValues(
        String fieldName, List<String> values, String lostDir) {
      List<String> different = values.stream().distinct().toList();
      return different.size() == 1
          ? ""
          : " The volumes had different " + fieldName + ": " + String.join(", ", different)
              + (lostDir.isEmpty()
                  ? "."
                  : ". kafka.yaml allows only one value for all volumes, so " + COPY_TOPICS_ADVICE);
    }

    /** Returns a copy whose comment also states if K3s alone cannot create the volumes. */
    Disk withProvisioningComment(List<K8sObject> objects) {
      StorageClass used =
          StorageClass.of(objects, Optional.of(storageClass).filter(name -> !name.isEmpty()));
      return new Disk(
          size,
          storageClass,
          volumes,
          logDir,
          user,
          (comment + provisioningAdvice(used, objects)).strip());
    }

    private String provisioningAdvice(StorageClass used, List<K8sObject> objects) {
      if (used.lacksProvisioner(objects)) {
        return " The manifests have no provisioner for the class %s, so new PVCs stay Pending. Create a PersistentVolume for each, or set nodes and path instead of class (docs/declared-volumes.md)."
            .formatted(used.name());
      }
      if (storageClass.isEmpty() || used.usesK3sProvisioner()) {
        return "";
      }
      String missing = used.provisioner().isEmpty()
          ? "The class " + used.name()
          : "The provisioner %s of the class %s".formatted(used.provisioner(), used.name());
      return " %s is not part of K3s. Unless it is installed, new PVCs stay Pending. K3s comes with the class %s."
          .formatted(missing, StorageClass.K3S_DEFAULT);
    }

    /** Returns a disk of unknown size. */
    static Disk unknown(String remark) {
      return new Disk(DEFAULT_SIZE, "", 1, "", 0, remark);
    }

    /**
     * Returns a disk whose data cannot be reused, with a comment that gives the reason.
     *
     * @param claim the PVC that was meant for the records, whose size and class the disk keeps
     */
    static Disk notReusable(String reason, Optional<YamlMap> claim) {
      return ofClaim(claim, reason + ": " + COPY_TOPICS_ADVICE);
    }

    /**
     * Returns a new disk with the size and class of a PVC, or of the default size without a PVC.
     */
    static Disk ofClaim(Optional<YamlMap> claim, String remark) {
      if (claim.isEmpty()) {
        return unknown(remark);
      }
      String size = claim.get().textAt("spec", "resources", "requests", "storage");
      return new Disk(size, claim.get().textAt("spec", "storageClassName"), 1, "", 0, remark);
    }
  }
}
