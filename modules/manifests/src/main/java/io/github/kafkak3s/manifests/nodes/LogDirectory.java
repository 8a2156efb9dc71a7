package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.PersistentVolume;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A directory from {@code log.dirs} or {@code metadata.log.dir}, and the storage that backs it.
 *
 * @param property the config property that sets the directory
 * @param mount the volume mount that contains the directory, if any
 * @param volume the volume claim template, PVC or volume, if any
 * @param shadowingImageVolume the path of a {@code VOLUME} declared by the image that is below the
 *     mount and contains the directory, if any; the container runtime mounts ephemeral storage at
 *     that path
 */
public record LogDirectory(
    String path,
    NodeProperty property,
    Optional<Container.Mount> mount,
    Kind kind,
    Optional<YamlMap> volume,
    Optional<String> shadowingImageVolume) {
  /**
   * The path of a log directory that only the image knows. Fingerprints contain this text, so
   * rewording it would invalidate baselines.
   */
  public static final String UNKNOWN_PATH = "wherever the image keeps it";

  /** Follows the path of a mount if only the image knows the directory on that volume. */
  static final String UNKNOWN_SUBDIRECTORY = "/…";

  private static final Pattern DATA_ENTRY =
      Pattern.compile(".+-[0-9]+|meta\\.properties|.+[-.]checkpoint");

  /** Returns whether a config property determines where Kafka keeps its data. */
  public static boolean isSetBy(String property) {
    return property.matches("log\\.dirs?|metadata\\.log\\.dir");
  }

  /** The type of storage behind a log directory. */
  public enum Kind {
    /** A volume claim template of the StatefulSet, which gives each pod its own PVC. */
    CLAIM_TEMPLATE,
    /** A single PVC, referenced by name. */
    CLAIM,
    /** An emptyDir or ephemeral volume, which is deleted with the pod. */
    EMPTY_DIR,
    /** A hostPath volume. */
    HOST_PATH,
    /** Any other volume. */
    OTHER,
    /** The container's own file system, which is lost when the container restarts. */
    CONTAINER
  }

  /** Returns the PVC's {@code storageClassName}, if set. */
  public Optional<String> storageClass() {
    return volume
        .map(claim -> claim.textAt("spec", "storageClassName"))
        .filter(name -> !name.isEmpty());
  }

  /** Returns whether the directory is on a PVC or volume claim template. */
  public boolean isOnPvc() {
    return kind == Kind.CLAIM_TEMPLATE || kind == Kind.CLAIM;
  }

  /**
   * Returns whether the directory is on a PVC with the default storage class (local-path on K3s).
   */
  public boolean usesDefaultStorageClass() {
    return isOnPvc()
        && storageClass().isEmpty()
        && volume.filter(claim -> claim.at("spec") != null).isPresent();
  }

  /** Returns the PersistentVolumes in {@code objects} that the pod's PVC may bind to. */
  public List<PersistentVolume> findBindableVolumes(List<K8sObject> objects, String pod) {
    if (volume.isEmpty() || volume.get().at("spec") == null) {
      return List.of();
    }
    String claim =
        volume.get().textAt("metadata", "name") + (kind == Kind.CLAIM_TEMPLATE ? "-" + pod : "");
    return PersistentVolume.findAllIn(objects).stream()
        .filter(each -> each.mayBindToPvc(claim, volume.get().at("spec")))
        .toList();
  }

  /**
   * Returns whether a path is at or below an entry in which Kafka keeps data: a partition, the
   * metadata log, a checkpoint file or {@code meta.properties}.
   */
  public boolean containsDataAt(String other) {
    return other.startsWith(path + "/")
        && DATA_ENTRY
            .matcher(other.substring(path.length() + 1).split("/", 2)[0])
            .matches();
  }

  /** Returns the storage request of the PVC, if set. */
  public Optional<Quantity> size() {
    return volume.flatMap(
        claim -> Quantity.parse(claim.textAt("spec", "resources", "requests", "storage")));
  }

  /** Returns whether the directory is assumed to be somewhere on its volume. */
  public boolean hasUnknownPathInVolume() {
    return path.endsWith(UNKNOWN_SUBDIRECTORY);
  }

  /** Returns whether only {@code metadata.log.dir} names this directory. */
  public boolean isMetadataDirectory() {
    return property.name().equals("metadata.log.dir");
  }

  public boolean isVolumeRoot() {
    return mount.isPresent()
        && mount.get().path().equals(path)
        && mount.get().subPath().isEmpty();
  }

  /** Returns whether data in the directory survives the deletion of the pod. */
  public boolean isPersistent() {
    return isOnPersistentVolume() && shadowingImageVolume.isEmpty();
  }

  /** Returns whether the directory is under the mount of a volume that outlives the pod. */
  public boolean isOnPersistentVolume() {
    return kind != Kind.EMPTY_DIR && kind != Kind.CONTAINER;
  }

  /**
   * Returns the location of the volume, falling back to the mount and then to the config property.
   */
  public SourceLocation volumeLocation() {
    return volume
        .map(YamlMap::location)
        .orElse(mount.map(Container.Mount::location).orElse(property.keyLocation()));
  }
}
