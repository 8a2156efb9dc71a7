package io.github.kafkak3s.lint.rules.storage;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import io.github.kafkak3s.manifests.objects.Container.Mount;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A log directory on a PVC or hostPath that several pods can mount. Instances are equal if they
 * refer to the same directory.
 *
 * @param volumeType {@code persistentVolumeClaim} or {@code hostPath}
 * @param namespace the namespace of the PVC, or an empty string for a hostPath
 * @param name the name of the PVC, or the path on the Kubernetes node
 * @param pathInVolume the path of the log directory within the volume
 */
record SharedDirectory(String volumeType, String namespace, String name, String pathInVolume) {
  private static final String PVC_VOLUME_TYPE = "persistentVolumeClaim";
  private static final String HOST_PATH_VOLUME_TYPE = "hostPath";

  /**
   * Returns the log directories that a Kafka node could share with other pods: those on a
   * standalone PVC or a hostPath. Directories on a volume claim template, or below a
   * {@code subPathExpr} that differs between pods, are never shared.
   */
  static List<SharedDirectory> findShareableDirectories(KafkaNode node) {
    List<SharedDirectory> shared = new ArrayList<>();
    for (LogDirectory directory : node.logDirectories()) {
      directory.mount().ifPresent(mount -> addIfShareable(node, directory, mount, shared));
    }
    return List.copyOf(shared);
  }

  private static void addIfShareable(
      KafkaNode node, LogDirectory directory, Mount mount, List<SharedDirectory> shared) {
    Optional<String> subPath = SubPaths.findCommonSubPath(node, mount);
    if (subPath.isEmpty()) {
      return;
    }
    String below = subPath.get() + directory.path().substring(mount.path().length());
    Optional<YamlMap> volume = node.workload().volume(mount.volume());
    String claim = volume.map(each -> each.textAt(PVC_VOLUME_TYPE, "claimName")).orElse("");
    String path = volume.map(each -> each.textAt(HOST_PATH_VOLUME_TYPE, "path")).orElse("");
    if (!claim.isEmpty()) {
      shared.add(new SharedDirectory(PVC_VOLUME_TYPE, node.namespace(), claim, below));
    } else if (!path.isEmpty()) {
      shared.add(new SharedDirectory(HOST_PATH_VOLUME_TYPE, "", path, below));
    }
  }

  boolean isHostPath() {
    return volumeType.equals(HOST_PATH_VOLUME_TYPE);
  }

  /** Returns the source location of this directory's volume in a node's pod template. */
  Optional<SourceLocation> findVolumeLocation(KafkaNode node) {
    for (YamlMap volume : node.workload().volumes()) {
      if (volume.at(volumeType, isHostPath() ? "path" : "claimName") instanceof YamlScalar value
          && value.text().equals(name)) {
        return Optional.of(value.location());
      }
    }
    return Optional.empty();
  }

  /** Returns the volume's type and name, for use in messages. */
  String displayName() {
    return (isHostPath() ? "hostPath " : "PersistentVolumeClaim ") + name;
  }
}
