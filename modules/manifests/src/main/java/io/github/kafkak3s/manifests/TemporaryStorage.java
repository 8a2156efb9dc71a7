package io.github.kafkak3s.manifests;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.PersistentVolume;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A volume with a log directory, in a part of the Kubernetes node that Linux does not preserve.
 *
 * @param root the node's temporary directory, such as {@code /tmp}
 */
public record TemporaryStorage(KafkaNode owner, String root, SourceLocation location) {
  /** udisks mounts real disks below /run/media, and Docker Desktop below /run/desktop. */
  private static final Pattern TEMPORARY_PATH =
      Pattern.compile("((?:/var)?/(?:tmp|run(?!/media/|/desktop/))|/dev/shm)(?:/.*)?");

  public static List<TemporaryStorage> findAllIn(ManifestModel bundle, KafkaCluster cluster) {
    List<K8sObject> volumes = PersistentVolume.findAllIn(bundle.set().objects()).stream()
        .filter(volume ->
            volume.hostPath().filter(TEMPORARY_PATH.asMatchPredicate()).isPresent())
        .map(PersistentVolume::object)
        .toList();
    List<TemporaryStorage> found = new ArrayList<>();
    for (KafkaNode node : cluster.nodes()) {
      for (LogDirectory directory : node.logDirectories()) {
        directory
            .volume()
            .flatMap(volume -> of(node, volume.textAt("hostPath", "path"), volume.location()))
            .ifPresent(found::add);
        for (PersistentVolume volume : directory.findBindableVolumes(volumes, node.podName())) {
          String source = volume.object().node().at("spec", "local") == null ? "hostPath" : "local";
          of(
                  node,
                  volume.hostPath().orElseThrow(),
                  volume.object().locationOf("spec", source, "path"))
              .ifPresent(found::add);
        }
      }
    }
    return found;
  }

  private static Optional<TemporaryStorage> of(
      KafkaNode node, String path, SourceLocation location) {
    Matcher match = TEMPORARY_PATH.matcher(path);
    return match.matches()
        ? Optional.of(new TemporaryStorage(node, match.group(1), location))
        : Optional.empty();
  }

  /** Returns false for {@code /var/tmp}, from which files are deleted by age instead. */
  public boolean isEmptiedByReboot() {
    return !root.equals("/var/tmp");
  }
}
