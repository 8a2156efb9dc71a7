package io.github.kafkak3s.lint.rules.storage;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Container.Mount;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A Kafka container's mount of a volume that outlives the pod.
 *
 * @param displayName the volume, as shown in messages
 */
record PersistentMount(Mount mount, String displayName) {
  private static final Set<String> PERSISTENT_VOLUME_TYPES =
      Set.of("hostPath", "nfs", "iscsi", "csi");

  /**
   * Matches mount paths that look like Kafka data directories. This excludes hostPath mounts that
   * only provide the node's sockets, clock or certificates.
   */
  private static final Pattern DATA_MOUNT_PATH = Pattern.compile("(?i)data|kafka-?logs|kafka/?$");

  /**
   * Returns the first data mount, which is either a PVC or another persistent volume whose mount
   * path suggests data.
   */
  static Optional<PersistentMount> findDataMount(KafkaNode node) {
    Workload workload = node.workload();
    for (Mount mount : node.container().mounts()) {
      String source = workload.volumeSourceType(mount.volume());
      if (workload.findClaimTemplate(mount.volume()).isPresent()
          || source.equals("persistentVolumeClaim")) {
        return Optional.of(new PersistentMount(mount, "the PVC " + Texts.quote(mount.volume())));
      }
      if (PERSISTENT_VOLUME_TYPES.contains(source)
          && DATA_MOUNT_PATH.matcher(mount.path()).find()
          && !mount.readOnly()) {
        return Optional.of(
            new PersistentMount(mount, "the %s volume \"%s\"".formatted(source, mount.volume())));
      }
    }
    return Optional.empty();
  }
}
