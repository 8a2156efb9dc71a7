package io.github.kafkak3s.lint.rules.storage;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.lint.ImmutableField;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import io.github.kafkak3s.manifests.objects.PersistentVolume;
import io.github.kafkak3s.manifests.objects.StorageClass;
import java.util.List;
import java.util.Optional;

/**
 * KK6016: reports log directories on a network filesystem. Kafka deletes and renames open files,
 * which such filesystems handle poorly.
 */
public final class NetworkFilesystem implements TemplateRule {

  @Override
  public void check(KafkaNode node, Reporter reporter) {
    for (LogDirectory directory : node.logDirectories()) {
      findNetworkVolume(reporter.bundle().set(), node, directory)
          .ifPresent(found -> reporter
              .at(
                  found.location(),
                  "the log directory %s is on a network filesystem (%s)"
                      .formatted(directory.path(), found.description()))
              .related(directory.property().keyLocation(), "the log directory")
              .consequence(
                  "a stale file handle takes the log directory offline. The broker exits if it has no other log directory")
              .help(
                  "put the log directory on a block device or a local disk, with a new PVC (docs/replace-a-disk.md)")
              .editsIf(
                  node.workload().object().hasKind("StatefulSet"), ImmutableField.CLAIM_TEMPLATES)
              .movesData()
              .about(directory.path()));
    }
  }

  /**
   * A network filesystem found in the bundle, with its source location and a description for
   * messages.
   */
  record NetworkVolume(SourceLocation location, String description) {}

  static Optional<NetworkVolume> findNetworkVolume(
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
