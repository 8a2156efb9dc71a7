package io.github.kafkak3s.manifests.objects;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A reference by name from a workload to another object.
 *
 * @param purpose the purpose of the reference
 * @param referrer a description of the referring element for messages, such as {@code the volume
 *     config}
 * @param kind the kind of the referenced object
 * @param name the name of the referenced object
 * @param key the ConfigMap or Secret key, if the reference is to a single key
 * @param isOptional whether the pod can start without the object
 * @param location the location of the referring volume, variable or field
 */
public record ObjectReference(
    ReferencePurpose purpose,
    String referrer,
    String kind,
    String name,
    Optional<String> key,
    boolean isOptional,
    SourceLocation location) {

  /** The purpose of a reference. */
  public enum ReferencePurpose {
    /** A ConfigMap or Secret mounted as a volume. */
    FILES,
    /** A PVC mounted as a volume. */
    CLAIM,
    /** A ConfigMap or Secret that supplies environment variables. */
    VARIABLES,
    /** An image pull Secret. */
    IMAGE_PULL,
    /** The ServiceAccount of the pods. */
    ACCOUNT,
    /** The StorageClass of a volume claim template. */
    STORAGE_CLASS,
    /** The PriorityClass of the pods. */
    PRIORITY,
    /** The governing Service, which gives the pods their DNS names. */
    PEERS
  }

  /**
   * Returns whether the workload's pods cannot become ready without the object. The provisioner
   * starts without a user's password Secret, but waits for it.
   */
  public boolean isNeededBy(Workload workload) {
    boolean isProvisioner =
        workload.object().node().at("spec", "template", "metadata", "labels", "kafka-k3s/provision")
            != null;
    return !isOptional
        || (isProvisioner && purpose == ReferencePurpose.FILES && kind.equals("Secret"));
  }

  /**
   * Returns all references of a workload, in this order: the pod spec, the containers, the volume
   * claim templates and {@code serviceName}.
   */
  public static List<ObjectReference> findAllIn(Workload workload) {
    List<ObjectReference> references = new ArrayList<>();
    Collector collector = new Collector(references);
    Set<String> mounted = new HashSet<>();
    workload
        .allContainers()
        .forEach(container -> container.mounts().forEach(mount -> mounted.add(mount.volume())));
    workload
        .volumes()
        .forEach(volume ->
            collector.addVolumeReferences(volume, mounted.contains(volume.textAt("name"))));
    collector.addPodReferences(workload.podSpec());
    for (Container container : workload.allContainers()) {
      collector.addContainerReferences(container);
    }
    for (YamlNode claim : workload.claimTemplates()) {
      collector.addFieldReference(
          ReferencePurpose.STORAGE_CLASS,
          "the PVC template " + Texts.quote(claim.textAt("metadata", "name")),
          "StorageClass",
          claim.at("spec"),
          "storageClassName");
    }
    collector.addFieldReference(
        ReferencePurpose.PEERS,
        "serviceName",
        "Service",
        workload.object().node().at("spec"),
        "serviceName");
    return List.copyOf(references);
  }

  /** Returns the objects that pod volumes refer to. */
  public static List<ObjectReference> findInVolumes(Iterable<? extends YamlNode> volumes) {
    List<ObjectReference> references = new ArrayList<>();
    volumes.forEach(volume -> new Collector(references).addVolumeReferences(volume, true));
    return List.copyOf(references);
  }

  /** Returns the objects that a container mounts or takes environment variables from. */
  public static List<ObjectReference> findUsedBy(Container container, Workload workload) {
    List<ObjectReference> references = new ArrayList<>();
    Collector collector = new Collector(references);
    for (Container.Mount mount : container.mounts()) {
      workload
          .volume(mount.volume())
          .ifPresent(volume -> collector.addVolumeReferences(volume, true));
    }
    collector.addContainerReferences(container);
    return List.copyOf(references);
  }

  private record Collector(List<ObjectReference> found) {
    void addPodReferences(YamlMap spec) {
      for (YamlNode secret : spec.itemsAt("imagePullSecrets")) {
        addReference(
            ReferencePurpose.IMAGE_PULL,
            "imagePullSecrets",
            "Secret",
            secret.textAt("name"),
            "",
            false,
            secret);
      }
      addFieldReference(
          ReferencePurpose.ACCOUNT,
          "serviceAccountName",
          "ServiceAccount",
          spec,
          "serviceAccountName");
      addFieldReference(
          ReferencePurpose.PRIORITY,
          "priorityClassName",
          "PriorityClass",
          spec,
          "priorityClassName");
    }

    /**
     * The kubelet skips a volume that no container mounts, but the scheduler still needs its PVC.
     */
    void addVolumeReferences(YamlNode volume, boolean isMounted) {
      String by = "the volume " + Texts.quote(volume.textAt("name"));
      addFileReferences(isMounted, volume, "ConfigMap", volume.at("configMap"), "name");
      addFileReferences(isMounted, volume, "Secret", volume.at("secret"), "secretName");
      for (YamlNode source : volume.itemsAt("projected", "sources")) {
        addFileReferences(isMounted, volume, "ConfigMap", source.at("configMap"), "name");
        addFileReferences(isMounted, volume, "Secret", source.at("secret"), "name");
      }
      String claim = volume.textAt("persistentVolumeClaim", "claimName");
      addReference(ReferencePurpose.CLAIM, by, "PersistentVolumeClaim", claim, "", false, volume);
    }

    private void addFileReferences(
        boolean isMounted, YamlNode volume, String kind, YamlNode source, String nameField) {
      if (source == null) {
        return;
      }
      String referrer = "the volume " + Texts.quote(volume.textAt("name"));
      String name = source.textAt(nameField);
      boolean isOptional = !isMounted || source.textAt("optional").equals("true");
      addReference(ReferencePurpose.FILES, referrer, kind, name, "", isOptional, volume);
      for (YamlNode item : source.itemsAt("items")) {
        addReference(
            ReferencePurpose.FILES, referrer, kind, name, item.textAt("key"), isOptional, item);
      }
    }

    void addContainerReferences(Container container) {
      for (YamlNode source : container.node().itemsAt("envFrom")) {
        addVariableReference("envFrom", "ConfigMap", source.at("configMapRef"), source);
        addVariableReference("envFrom", "Secret", source.at("secretRef"), source);
      }
      for (Container.EnvEntry entry : container.env()) {
        String by = "the variable " + entry.name();
        addVariableReference(
            by, "ConfigMap", entry.node().at("valueFrom", "configMapKeyRef"), entry.node());
        addVariableReference(
            by, "Secret", entry.node().at("valueFrom", "secretKeyRef"), entry.node());
      }
    }

    private void addVariableReference(
        String referrer, String kind, YamlNode reference, YamlNode entry) {
      if (reference != null) {
        boolean isOptional = reference.textAt("optional").equals("true");
        String key = reference.textAt("key");
        addReference(
            ReferencePurpose.VARIABLES,
            referrer,
            kind,
            reference.textAt("name"),
            key,
            isOptional,
            entry);
      }
    }

    void addFieldReference(
        ReferencePurpose use, String referrer, String kind, YamlNode parent, String field) {
      if (parent instanceof YamlMap map && map.byName().containsKey(field)) {
        addReference(
            use,
            referrer,
            kind,
            map.textAt(field),
            "",
            false,
            map.byName().get(field).key());
      }
    }

    private void addReference(
        ReferencePurpose use,
        String referrer,
        String kind,
        String name,
        String key,
        boolean isOptional,
        YamlNode node) {
      if (!name.isEmpty()) {
        Optional<String> onlyKey = key.isEmpty() ? Optional.empty() : Optional.of(key);
        found.add(
            new ObjectReference(use, referrer, kind, name, onlyKey, isOptional, node.location()));
      }
    }
  }
}
