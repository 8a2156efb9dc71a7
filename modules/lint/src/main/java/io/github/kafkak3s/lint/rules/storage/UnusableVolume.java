package io.github.kafkak3s.lint.rules.storage;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kubernetes.ApiGroups;
import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.lint.ImmutableField;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.PersistentVolume;
import io.github.kafkak3s.manifests.objects.StorageClass;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** KK6014: reports PVCs and PersistentVolumes that cannot bind or that no pod uses. */
public final class UnusableVolume implements LintRule {
  private static final String STORAGE_CLASS_FIELD = "storageClassName";
  private static final Set<String> SINGLE_NODE_ACCESS_MODES =
      Set.of("ReadWriteOnce", "ReadWriteOncePod");

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    if (bundle.kafkaWorkloads().isEmpty()) {
      return;
    }
    bundle.firstNodePerWorkload().forEach(node -> checkReadOnlyMounts(node, reporter));
    ManifestSet set = bundle.set();
    set.ofKind("StorageClass").forEach(object -> checkBindingMode(object, reporter));
    List<PvcDefinition> claims = PvcDefinition.findAll(bundle.workloads(), set);
    List<K8sObject> volumes = set.ofKind("PersistentVolume");
    for (PvcDefinition claim : claims) {
      checkLocalPathRestrictions(claim, set, reporter);
      volumes.stream()
          .filter(volume -> !volume.name().isEmpty())
          .filter(volume -> volume.name().equals(claim.spec().textAt("volumeName")))
          .forEach(volume -> checkPvcCanBindNamedVolume(claim, volume, reporter));
    }
    if (bundleDefinesAllPods(reporter)) {
      checkUnusedClaimsAndVolumes(bundle, claims, volumes, reporter);
    }
  }

  /**
   * A PVC or a volume claim template.
   *
   * @param displayName the kind and name, as shown in messages
   * @param namespace the namespace, or an empty string if it is not set
   * @param name the name of the PVC; for a template, the name prefix of the PVCs that it creates
   * @param pvcCount the number of PVCs, which for a template is one per pod
   */
  private record PvcDefinition(
      String displayName,
      String namespace,
      String name,
      YamlMap spec,
      int pvcCount,
      K8sObject object) {
    static List<PvcDefinition> findAll(List<Workload> workloads, ManifestSet set) {
      List<PvcDefinition> claims = new ArrayList<>();
      for (Workload workload : workloads) {
        for (YamlNode template : workload.claimTemplates()) {
          String name = template.textAt("metadata", "name");
          if (template.at("spec") instanceof YamlMap spec) {
            claims.add(new PvcDefinition(
                "the PVC template " + Texts.quote(name),
                workload.object().namespace(),
                name + "-" + workload.object().name() + "-",
                spec,
                workload.replicas(),
                workload.object()));
          }
        }
      }
      for (K8sObject object : set.ofKind("PersistentVolumeClaim")) {
        if (object.node().at("spec") instanceof YamlMap spec) {
          claims.add(new PvcDefinition(
              object.quotedName(), object.namespace(), object.name(), spec, 1, object));
        }
      }
      return claims;
    }

    boolean isTemplate() {
      return !object.hasKind("PersistentVolumeClaim");
    }

    ImmutableField[] immutableFields() {
      return isTemplate()
          ? new ImmutableField[] {ImmutableField.CLAIM_TEMPLATES, ImmutableField.CLAIM}
          : new ImmutableField[] {ImmutableField.CLAIM};
    }

    /** Returns the PVC, or null for a template. */
    K8sObject pvc() {
      return isTemplate() ? null : object;
    }

    boolean isUsedBy(Workload workload) {
      return object.equals(workload.object())
          || workload.volumes().stream()
              .map(volume -> volume.textAt("persistentVolumeClaim", "claimName"))
              .anyMatch(claimName -> definesPvcNamed(workload.object().namespace(), claimName));
    }

    /**
     * Returns whether this is the PVC with the given name, or the template that creates that PVC.
     */
    boolean definesPvcNamed(String otherNamespace, String otherName) {
      boolean isMatch = isTemplate() ? otherName.startsWith(name) : otherName.equals(name);
      return isMatch && K8sObject.mayBeSameNamespace(namespace, otherNamespace);
    }
  }

  private static void checkReadOnlyMounts(KafkaNode node, Reporter reporter) {
    for (LogDirectory directory : node.logDirectories()) {
      if (directory.mount().filter(Container.Mount::readOnly).isPresent()
          && directory.isPersistent()) {
        reporter
            .at(directory.mount().get().location(), directory.path() + " is mounted read-only")
            .severity(Severity.ERROR)
            .consequence("Kafka cannot write to its log directory, and exits at startup")
            .help("remove readOnly from the mount");
      }
    }
  }

  /**
   * Reports a node-local storage class with {@code Immediate} binding, which is the default.
   * Node-local volumes must wait until the pod is scheduled.
   */
  private static void checkBindingMode(K8sObject object, Reporter reporter) {
    StorageClass storageClass = new StorageClass(object.name(), Optional.of(object));
    String mode = object.node().textAt("volumeBindingMode");
    if (storageClass.isNodeLocal() && (mode.isEmpty() || mode.equals("Immediate"))) {
      reporter
          .at(
              object,
              object.keyLocationOf("volumeBindingMode"),
              ("%s provisions node-local volumes (%s), but its volumeBindingMode is Immediate%s")
                  .formatted(
                      object.quotedName(),
                      storageClass.provisioner(),
                      mode.isEmpty() ? " by default" : ""))
          .consequence(
              "a PVC is bound before its pod is scheduled. The local-path provisioner rejects such a PVC. Other local volumes may tie the pod to a node that has no free resources")
          .help("set volumeBindingMode: WaitForFirstConsumer")
          .edits(ImmutableField.STORAGE_CLASS);
    }
  }

  /**
   * Reports PVC settings that the K3s local-path provisioner rejects
   * (rancher/local-path-provisioner, provisioner.go).
   */
  private static void checkLocalPathRestrictions(
      PvcDefinition claim, ManifestSet set, Reporter reporter) {
    String name = claim.spec().textAt(STORAGE_CLASS_FIELD);
    boolean isLocalPath = !name.isEmpty()
        && StorageClass.of(set.objects(), Optional.of(name))
            .provisioner()
            .equals("rancher.io/local-path")
        && claim.spec().textAt("volumeName").isEmpty();
    if (!isLocalPath) {
      return;
    }
    for (YamlNode mode : claim.spec().itemsAt("accessModes")) {
      if (mode.textAt().startsWith("Read") && !SINGLE_NODE_ACCESS_MODES.contains(mode.textAt())) {
        reporter
            .at(
                claim.pvc(),
                mode.location(),
                "%s requests %s, but the storage class \"%s\" provides only node-local volumes"
                    .formatted(claim.displayName(), mode.textAt(), name))
            .consequence("the provisioner rejects the PVC, so the pod stays Pending")
            .help("set accessModes: [ReadWriteOnce]")
            .edits(claim.immutableFields());
      }
    }
    if (claim.spec().at("selector") != null) {
      reporter
          .at(
              claim.pvc(),
              claim.spec().keyLocationOf("selector"),
              "%s has a selector, but storage class \"%s\" provisions only new volumes"
                  .formatted(claim.displayName(), name))
          .consequence("the provisioner rejects the PVC, so the pod stays Pending")
          .help("remove the selector")
          .edits(claim.immutableFields());
    }
    for (Workload workload : reporter.bundle().kafkaWorkloads()) {
      workload.podSpec().itemsAt("tolerations").stream()
          .filter(toleration -> claim.isUsedBy(workload))
          .filter(UnusableVolume::toleratesCustomNoExecuteTaint)
          .forEach(toleration -> reporter
              .at(
                  toleration.at("effect").location(),
                  "storage class \"%s\" cannot create volumes on nodes with the NoExecute taint \"%s\""
                      .formatted(name, toleration.textAt("key")))
              .consequence(
                  "new PVCs on such a node stay Pending, because the provisioner's helper pod does not tolerate the taint")
              .help("change the effect of the taint and of the toleration to NoSchedule"));
    }
  }

  /**
   * Returns whether a toleration is for a user-defined NoExecute taint. Taints that Kubernetes sets
   * itself, for example on an unreachable node, do not count.
   */
  private static boolean toleratesCustomNoExecuteTaint(YamlNode toleration) {
    String key = toleration.textAt("key");
    return toleration.textAt("effect").equals("NoExecute")
        && !key.isEmpty()
        && !key.startsWith("node.kubernetes.io/");
  }

  /**
   * Checks that a PVC can bind to the PersistentVolume named in its {@code volumeName} field. Such
   * a PVC cannot bind to any other volume.
   */
  private static void checkPvcCanBindNamedVolume(
      PvcDefinition claim, K8sObject volume, Reporter reporter) {
    if (!(volume.node().at("spec") instanceof YamlMap of)) {
      return;
    }
    String storageClass = new PersistentVolume(volume).storageClass();

    YamlMap asked = claim.spec();
    Set<String> offered = new LinkedHashSet<>(of.textsAt("accessModes"));
    YamlNode mode = asked.itemsAt("accessModes").stream()
        .filter(each -> each instanceof YamlScalar && !offered.contains(each.textAt()))
        .findFirst()
        .orElse(null);
    boolean isShared = claim.isTemplate() && claim.pvcCount() > 1;
    String but = ", but " + volume.quotedName() + " has ";
    YamlNode at;
    String fault;
    if (isShared) {
      at = asked.at("volumeName");
      fault = "names the single volume \"%s\" in volumeName, but creates %s PVCs"
          .formatted(volume.name(), claim.pvcCount());
    } else if (asked.at(STORAGE_CLASS_FIELD) != null
        && !asked.textAt(STORAGE_CLASS_FIELD).equals(storageClass)) {
      at = asked.at(STORAGE_CLASS_FIELD);
      fault = "has storageClassName \"%s\"%s\"%s\"".formatted(at.textAt(), but, storageClass);
    } else if (!isLargeEnough(volume, claim)) {
      at = asked.at("resources", "requests", "storage");
      fault = "requests " + at.textAt() + but + of.textAt("capacity", "storage");
    } else if (mode != null) {
      at = mode;
      fault = "requests " + mode.textAt() + but + String.join(", ", offered);
    } else {
      return;
    }
    reporter
        .at(claim.pvc(), at.location(), claim.displayName() + " " + fault)
        .related(volume.location(), "the volume")
        .consequence("the PVC does not bind, so the pod stays Pending")
        .help(
            isShared
                ? "remove volumeName. Instead, reserve each PersistentVolume for one PVC with spec.claimRef"
                : "change the PVC or the volume so that they match")
        .edits(claim.immutableFields());
  }

  private static void checkUnusedClaimsAndVolumes(
      ManifestModel bundle,
      List<PvcDefinition> claims,
      List<K8sObject> volumes,
      Reporter reporter) {
    Set<String> mounted = new HashSet<>();
    for (Workload workload : bundle.workloads()) {
      for (YamlNode volume : workload.volumes()) {
        mounted.add(volume.textAt("persistentVolumeClaim", "claimName"));
      }
    }
    for (PvcDefinition claim : claims) {
      boolean isUsed = claim.isTemplate()
          || mounted.contains(claim.name())
          || claims.stream()
              .anyMatch(other ->
                  other.isTemplate() && other.definesPvcNamed(claim.namespace(), claim.name())
                      || other.spec().textAt("dataSource", "name").equals(claim.name()));
      if (!isUsed && !claim.name().isEmpty()) {
        reporter
            .at(
                claim.object(),
                claim.object().keyLocationOf("metadata", "name"),
                "no pod mounts " + claim.displayName())
            .consequence("the PVC either takes up disk space that nothing uses, or stays Pending")
            .help(
                "mount the PVC in a pod. Remove the PVC only if you no longer need its data, because the data is deleted with it");
      }
    }
    for (K8sObject volume : volumes) {
      if (claims.stream().noneMatch(claim -> mayBind(claim, volume))) {
        reporter
            .at(
                volume,
                volume.keyLocationOf("metadata", "name"),
                "no PVC can bind to " + volume.quotedName())
            .consequence("the volume stays unused, and the PVC gets a different volume")
            .help(
                "set the same storageClassName in the PersistentVolume and the PVC. Make sure that the volume is at least as large as the PVC's request. If the PVC already exists, change the volume, because a PVC is immutable");
      }
    }
  }

  private static boolean mayBind(PvcDefinition claim, K8sObject volume) {
    String named = claim.spec().textAt("volumeName");
    if (volume.node().at("spec", "claimRef") instanceof YamlMap reference) {
      return claim.definesPvcNamed(reference.textAt("namespace"), reference.textAt("name"));
    }

    boolean isOfClass = claim.spec().at(STORAGE_CLASS_FIELD) == null
        || claim
            .spec()
            .textAt(STORAGE_CLASS_FIELD)
            .equals(new PersistentVolume(volume).storageClass());

    return named.equals(volume.name())
        || named.isEmpty() && isOfClass && isLargeEnough(volume, claim);
  }

  private static boolean isLargeEnough(K8sObject volume, PvcDefinition claim) {
    Optional<Quantity> asked =
        Quantity.parse(claim.spec().textAt("resources", "requests", "storage"));
    Optional<Quantity> capacity =
        Quantity.parse(volume.node().textAt("spec", "capacity", "storage"));
    return asked.isEmpty() || capacity.isEmpty() || capacity.get().compareTo(asked.get()) >= 0;
  }

  /**
   * Returns whether the bundle defines all pods, so that no operator or other bundle can be using
   * its PVCs and volumes.
   */
  private static boolean bundleDefinesAllPods(Reporter reporter) {
    return reporter.hasAllObjectsOfKind("Pod")
        && reporter.bundle().set().objects().stream()
            .map(K8sObject::group)
            .allMatch(group -> ApiGroups.isBuiltIn(group) || ApiGroups.makesNoPods(group));
  }
}
