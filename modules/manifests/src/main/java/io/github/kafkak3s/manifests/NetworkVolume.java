package io.github.kafkak3s.manifests;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import io.github.kafkak3s.manifests.objects.PersistentVolume;
import io.github.kafkak3s.manifests.objects.StorageClass;
import java.util.List;
import java.util.Optional;

/**
 * A network filesystem that holds a log directory.
 *
 * @param description the storage class, driver or volume type, for messages
 */
public record NetworkVolume(SourceLocation location, String description) {

  /** Returns the network filesystem of a log directory, or empty if none is known. */
  public static Optional<NetworkVolume> of(
      ManifestSet set, KafkaNode node, LogDirectory directory) {
    List<PersistentVolume> bound = directory.findBindableVolumes(set.objects(), node.podName());
    if (!bound.isEmpty()) {
      return bound.stream()
          .flatMap(each -> findInVolumeSource(each.object().node().at("spec")).stream())
          .findFirst();
    }
    Optional<String> name = directory.storageClass();
    YamlMap volume = directory.volume().orElse(null);
    return name.isPresent() && StorageClass.of(set.objects(), name).isNetworkFileSystem()
        ? Optional.of(new NetworkVolume(
            volume.at("spec", "storageClassName").location(),
            "storage class " + Texts.quote(name.get())))
        : findInVolumeSource(volume);
  }

  /**
   * Returns the network filesystem that a pod volume or a PersistentVolume {@code spec} refers to,
   * if any.
   */
  private static Optional<NetworkVolume> findInVolumeSource(YamlNode volume) {
    for (YamlMap.Entry source :
        volume instanceof YamlMap map ? map.entries() : List.<YamlMap.Entry>of()) {
      if (StorageClass.isNetworkFileSystem(source.name())) {
        return Optional.of(new NetworkVolume(source.keyLocation(), source.name()));
      }
    }
    String driver = volume == null ? "" : volume.textAt("csi", "driver");
    return StorageClass.isNetworkFileSystem(driver)
        ? Optional.of(new NetworkVolume(volume.at("csi", "driver").location(), driver))
        : Optional.empty();
  }
}
