package io.github.kafkak3s.compiler.transition;

import static io.github.kafkak3s.core.diagnostics.TransitionRules.IMMUTABLE_CHANGE;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.ROLLING_RESTART;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.STORAGE_SHRINK;

import io.github.kafkak3s.compiler.transition.IndexedBundle.LocatedString;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.StorageClass;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Checks changes that Kubernetes cannot apply to a StatefulSet, its PVCs or their volumes. */
record StatefulSetTransitions(IndexedBundle before, IndexedBundle after, BreakingChanges breaking) {
  private static final String[] RUN_AS_USER_PATH = {
    "spec", "template", "spec", "securityContext", "runAsUser"
  };
  private static final String RETENTION_BYTES = "log.retention.bytes";

  private static final String RECREATE_HELP =
      "undo the change, or recreate the StatefulSet. If you continue, the plugin prints the command"
          + " for recreating the StatefulSet while its pods keep running";

  void checkChanges() {
    before.statefulSets().forEach((name, was) -> {
      K8sObject now = after.statefulSets().get(name);
      if (now != null) {
        compareFields(name, was, now);
        comparePvcTemplates(name, was, now);
        compareLogDirectoriesAndUser(name, was, now);
        compareRequiredNodeLabels(name, was, now);
      }
    });
  }

  private void compareFields(String name, K8sObject was, K8sObject now) {
    for (String field : List.of("selector", "serviceName", "podManagementPolicy")) {
      if (!Transitions.haveEqualValuesAt(was.node(), now.node(), "spec", field)) {
        reportImmutableChange(
            was,
            was.locationOf("spec", field),
            "spec.%s of StatefulSet \"%s\" changes".formatted(field, name));
      }
    }
  }

  private void comparePvcTemplates(String name, K8sObject was, K8sObject now) {
    Map<String, YamlMap> claims = IndexedBundle.pvcTemplatesOf(was);
    Map<String, YamlMap> newClaims = IndexedBundle.pvcTemplatesOf(now);
    if (!List.copyOf(claims.keySet()).equals(List.copyOf(newClaims.keySet()))) {
      reportImmutableChange(
          was,
          was.locationOf("spec", "volumeClaimTemplates"),
          "the volumes of StatefulSet \"%s\" change from [%s] to [%s]"
              .formatted(
                  name, String.join(", ", claims.keySet()), String.join(", ", newClaims.keySet())),
          newClaims.keySet().containsAll(claims.keySet())
              ? RECREATE_HELP
              : "undo the change, because a recreated StatefulSet would lack a volume that holds data");
    }
    claims.forEach((claim, old) -> {
      if (!newClaims.containsKey(claim)) {
        breaking.reportChange(
            STORAGE_SHRINK,
            old.location(),
            "this change removes the volume \"%s\" from StatefulSet \"%s\"%s. The cluster would lose the data on that volume"
                .formatted(
                    claim,
                    name,
                    newClaims.size() > claims.size()
                        ? ", because the new volumes have other names"
                        : ""),
            "set storage.volumes of the node pool back to its previous value" + newPoolHelp(was));
      } else if (!Transitions.haveEqualValuesAt(old, newClaims.get(claim), "metadata")
          || !Transitions.haveEqualValuesAt(old, newClaims.get(claim), "spec")) {
        comparePvcTemplate(was, old, newClaims.get(claim));
      }
    });
  }

  /**
   * Reports a changed log directory or user id. Kafka exits if its data is in another directory or
   * is not writable.
   */
  private void compareLogDirectoriesAndUser(String name, K8sObject was, K8sObject now) {
    List<LocatedString> directories = logDirectoriesOf(before, name);
    List<LocatedString> newDirectories = logDirectoriesOf(after, name);
    boolean isMoved = directories.size() == newDirectories.size()
        && IndexedBundle.pvcTemplatesOf(was)
            .keySet()
            .equals(IndexedBundle.pvcTemplatesOf(now).keySet());
    for (int i = 0; isMoved && i < directories.size(); i++) {
      String directory = directories.get(i).text();
      String newDirectory = newDirectories.get(i).text();
      if (!directory.equals(newDirectory)) {
        breaking.reportStoredValueChange(
            STORAGE_SHRINK,
            directories.get(i).location(),
            ("the log directory of StatefulSet \"%s\" changes from %s to %s. Kafka will exit"
                    + " at the next restart if its records are still in the old directory")
                .formatted(name, directory, newDirectory),
            "set storage.logDir of the node pool back to its previous value",
            "log directory");
        return;
      }
    }
    String user = was.node().textAt(RUN_AS_USER_PATH);
    String newUser = now.node().textAt(RUN_AS_USER_PATH);
    if (hasNodeLocalVolume(was) && !user.equals(newUser)) {
      breaking.reportStoredValueChange(
          STORAGE_SHRINK,
          was.locationOf(RUN_AS_USER_PATH),
          ("the user id (runAsUser) of StatefulSet \"%s\" changes from %s to %s. Kafka "
                  + "will exit at the next restart if its files still belong to the old user")
              .formatted(name, user, newUser),
          "set runAsUser back to its previous value",
          "file owner");
    }
  }

  /**
   * Returns whether any volume of the StatefulSet is node-local. Kubernetes does not change the
   * ownership of the files on such a volume.
   */
  private boolean hasNodeLocalVolume(K8sObject set) {
    return IndexedBundle.pvcTemplatesOf(set).values().stream()
        .anyMatch(claim -> before.storageClass(claim).isNodeLocal());
  }

  private static List<LocatedString> logDirectoriesOf(IndexedBundle facts, String set) {
    KafkaNode first = facts.nodes().get(set + "-0");
    return first == null
        ? List.of()
        : first.logDirectories().stream()
            .map(each -> new LocatedString(each.path(), each.property().keyLocation()))
            .toList();
  }

  private void comparePvcTemplate(K8sObject set, YamlMap was, YamlMap now) {
    String claim = was.textAt("metadata", "name");
    String size = was.textAt("spec", "resources", "requests", "storage");
    String newSize = now.textAt("spec", "resources", "requests", "storage");
    String oldClass = was.textAt("spec", "storageClassName");
    String newClass = now.textAt("spec", "storageClassName");
    boolean changesDeclaration =
        oldClass.equals(StorageClass.DECLARED) != newClass.equals(StorageClass.DECLARED);
    if (!oldClass.equals(newClass) && !changesDeclaration) {
      reportStorageClassChange(
          set,
          was.locationOf("spec"),
          "the storage class of volume \"%s\" in StatefulSet \"%s\" changes from \"%s\" to \"%s\", but an existing PVC cannot change its class"
              .formatted(claim, set.name(), oldClass, newClass));
    } else if (isSmallerQuantity(newSize, size)) {
      breaking.reportChange(
          STORAGE_SHRINK,
          was.locationOf("spec", "resources", "requests", "storage"),
          "the volume \"%s\" of StatefulSet \"%s\" shrinks from %s to %s, but an existing PVC cannot shrink"
              .formatted(claim, set.name(), size, newSize),
          "set storage.size of the node pool back to its previous value, because a smaller size can also lower the size limit of topics"
              + newPoolHelp(set));
      addRecreateStep(set);
    } else if (size.equals(newSize)) {
      String reason = changesDeclaration ? " its storage class, because of storage.nodes" : "";
      reportImmutableChange(
          set,
          was.location(),
          "the PVC template \"%s\" of StatefulSet \"%s\" changes%s"
              .formatted(claim, set.name(), reason));
    } else {
      String change = "the size of volume \"%s\" in StatefulSet \"%s\" changes from %s to %s"
          .formatted(claim, set.name(), size, newSize);
      if (before.storageClass(was).isNodeLocal()) {
        reportLocalVolumeResize(set, was, change);
      } else {
        reportImmutableChange(set, was.location(), change);
        breaking.addStep(
            IMMUTABLE_CHANGE,
            ("expand the existing PVCs yourself, because Kubernetes applies the new size "
                    + "only to new PVCs. If storage class \"%s\" cannot expand volumes, go back to "
                    + "the previous storage.size instead. Volumes that keep their old size would fill"
                    + " up, because the plugin raises log.retention.bytes along with storage.size")
                .formatted(oldClass),
            "for pod in %s; do kubectl -n %s patch pvc %s-$pod -p '{\"spec\":{\"resources\":{\"requests\":{\"storage\":\"%s\"}}}}'; done"
                .formatted(joinPodNames(set), set.namespace(), claim, newSize));
      }
    }
  }

  /** Reports a changed storage class, which takes effect only when a pod's PVCs are replaced. */
  private void reportStorageClassChange(K8sObject set, SourceLocation location, String message) {
    Optional<String> onlyCopy = describeUnreplicatedData(set);
    breaking.reportChange(
        STORAGE_SHRINK,
        location,
        message,
        "set storage.class of the node pool back to its previous value. "
            + onlyCopy
                .map(data -> "Do not delete the existing PVCs, because they hold the only copy of "
                    + data + newPoolHelp(set))
                .orElse(
                    "To use the new class instead, follow docs/replace-a-disk.md for each pod"));
    addRecreateStep(set);
    breaking.addStep(
        STORAGE_SHRINK,
        onlyCopy
            .map(data ->
                ("do not delete the PVCs of StatefulSet \"%s\", because they hold the only copy "
                        + "of %s. First add more Kafka nodes, as docs/scaling.md describes. Then replace "
                        + "the PVCs as docs/replace-a-disk.md describes")
                    .formatted(set.name(), data))
            .orElse(
                ("to use the new storage class, replace the PVCs of StatefulSet \"%s\", one pod "
                        + "at a time. Deleting a PVC destroys the partitions that have no other replica, "
                        + "so first move those partitions away by listing the pod in spec.drain. Then "
                        + "replace the PVC as docs/replace-a-disk.md describes")
                    .formatted(set.name())));
  }

  /**
   * Describes the data that exists only on a StatefulSet's PVCs, regardless of replication factors.
   * Returns empty unless the StatefulSet has the only broker or the only controller.
   */
  private Optional<String> describeUnreplicatedData(K8sObject set) {
    if (containsSoleNodeWithRole(Role.BROKER, set)) {
      return Optional.of("every record");
    }
    return containsSoleNodeWithRole(Role.CONTROLLER, set)
        ? Optional.of("the cluster metadata")
        : Optional.empty();
  }

  private boolean containsSoleNodeWithRole(Role role, K8sObject set) {
    return before.nodes(role).keySet().equals(Set.of(set.name() + "-0"));
  }

  /** Reports a larger size for node-local volumes, which cannot be expanded. */
  private void reportLocalVolumeResize(K8sObject set, YamlMap claim, String change) {
    String retention = before.explicitSetting(RETENTION_BYTES, "-1");
    String newRetention = after.explicitSetting(RETENTION_BYTES, "-1");
    String effect = "Storage class \"%s\" does not expand existing volumes"
        .formatted(claim.textAt("spec", "storageClassName"));
    if (!retention.equals(newRetention)) {
      effect += ". The brokers would still restart, and %s would change from %s to %s per partition"
          .formatted(RETENTION_BYTES, retention, newRetention);
    }
    breaking.reportChange(
        IMMUTABLE_CHANGE,
        claim.location(),
        change + ", but the API server rejects changes to the PVC template of a StatefulSet. "
            + effect,
        ("set storage.size of the node pool back to its previous value. To keep more records, "
                + "raise %s in spec.config instead, after you have checked the free disk space on the "
                + "Kubernetes nodes")
            .formatted(RETENTION_BYTES));
    breaking.addStep(
        IMMUTABLE_CHANGE,
        ("before you deploy this change, check that the Kubernetes nodes that run "
                + "StatefulSet \"%s\" have enough free disk space. %s")
            .formatted(set.name(), effect));
    addRecreateStep(set);
  }

  /** Returns the pod names of a StatefulSet, separated by spaces. */
  private String joinPodNames(K8sObject set) {
    return before.nodes().keySet().stream()
        .filter(pod -> pod.substring(0, pod.lastIndexOf('-')).equals(set.name()))
        .collect(Collectors.joining(" "));
  }

  private static boolean isSmallerQuantity(String now, String was) {
    return Quantity.parse(was)
        .flatMap(old -> Quantity.parse(now).map(size -> size.compareTo(old) < 0))
        .orElse(false);
  }

  private String newPoolHelp(K8sObject set) {
    return new ScalingTransitions(before, after, breaking).newPoolHelp(set.name());
  }

  private void reportImmutableChange(K8sObject set, SourceLocation location, String what) {
    reportImmutableChange(set, location, what, RECREATE_HELP);
  }

  private void reportImmutableChange(
      K8sObject set, SourceLocation location, String what, String help) {
    breaking.reportChange(
        IMMUTABLE_CHANGE,
        location,
        what + ". The API server rejects this change to an existing StatefulSet, so applying the "
            + "manifests will fail",
        help);
    addRecreateStep(set);
  }

  /**
   * Adds the manual step that deletes and recreates a StatefulSet. The step must follow the Git
   * push, or Argo CD or Flux would restore the old StatefulSet.
   */
  private void addRecreateStep(K8sObject set) {
    breaking.addStep(
        IMMUTABLE_CHANGE,
        ("right after you push this change to Git, delete StatefulSet \"%s\" with the "
                + "command below, which keeps its pods running. Then sync again. While the old "
                + "StatefulSet exists, Argo CD can apply the new ConfigMap but not the new "
                + "StatefulSet. A pod that restarts during that time gets the new configuration "
                + "with its old volumes")
            .formatted(set.name()),
        "kubectl -n %s delete statefulset %s --cascade=orphan"
            .formatted(set.namespace(), set.name()));
  }

  /**
   * Adds a manual step if the pods require new labels on their Kubernetes nodes. A pod stays
   * Pending if the Kubernetes node that holds its volume lacks the labels.
   */
  private void compareRequiredNodeLabels(String name, K8sObject was, K8sObject now) {
    Set<String> labels = requiredNodeLabels(now);
    labels.removeAll(requiredNodeLabels(was));
    if (hasNodeLocalVolume(was) && !labels.isEmpty()) {
      breaking.addStep(
          ROLLING_RESTART,
          ("the pods of StatefulSet \"%s\" can run only on the Kubernetes nodes that hold "
                  + "their local volumes. Before you deploy this change, give those nodes the "
                  + "labels \"%s\", or the pods become Pending. To move the pods instead, follow "
                  + "\"Moving to other nodes\" in docs/kubernetes-nodes.md")
              .formatted(name, String.join(", ", labels)));
    }
  }

  /** Returns the labels that a pod requires on its Kubernetes node, such as {@code disk=ssd}. */
  private static Set<String> requiredNodeLabels(K8sObject set) {
    YamlNode pod = set.node().at("spec", "template", "spec");
    if (pod == null) {
      return new TreeSet<>();
    }
    Map<String, String> labels = K8sObject.toStringMap(pod.at("nodeSelector"));
    for (YamlNode term : pod.itemsAt(
        "affinity",
        "nodeAffinity",
        "requiredDuringSchedulingIgnoredDuringExecution",
        "nodeSelectorTerms")) {
      for (YamlNode expression : term.itemsAt("matchExpressions")) {
        if (expression.textAt("operator").equals("In")) {
          labels.put(
              expression.textAt("key"),
              expression.scalarsAt("values").stream()
                  .map(YamlScalar::text)
                  .collect(Collectors.joining("|")));
        }
      }
    }
    return labels.entrySet().stream()
        .map(label -> label.getKey() + "=" + label.getValue())
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
