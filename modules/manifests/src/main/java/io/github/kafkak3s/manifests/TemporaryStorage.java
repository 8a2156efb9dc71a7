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
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A volume with a log directory, in a part of the Kubernetes node that Linux or K3s does not
 * preserve.
 *
 * @param root the node's directory that is cleaned, such as {@code /tmp}
 */
public record TemporaryStorage(
    KafkaNode owner, String root, Cleanup cleanup, SourceLocation location) {
  /** The event that deletes the files below some directories. */
  public enum Cleanup {
    /** udisks mounts real disks below /run/media, and Docker Desktop below /run/desktop. */
    REBOOT("/tmp|(?:/var)?/run(?!/media/|/desktop/)|/dev/shm"),
    EXPIRY("/var/tmp"),
    /** The directories that {@code k3s-uninstall.sh} and {@code k3s-agent-uninstall.sh} delete. */
    K3S_UNINSTALL("/var/lib/rancher/k3s|/var/lib/kubelet|/etc/rancher/k3s");

    private final Pattern paths;

    Cleanup(String roots) {
      this.paths = Pattern.compile("(" + roots + ")(?:/.*)?");
    }

    private static Optional<Cleanup> of(String path) {
      return Stream.of(values())
          .filter(each -> each.paths.matcher(path).matches())
          .findFirst();
    }

    private String rootOf(String path) {
      return paths.matcher(path).replaceFirst("$1");
    }
  }

  public static List<TemporaryStorage> findAllIn(ManifestModel bundle, KafkaCluster cluster) {
    List<K8sObject> volumes = PersistentVolume.findAllIn(bundle.set().objects()).stream()
        .filter(volume -> volume.hostPath().flatMap(Cleanup::of).isPresent())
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
              .filter(storage -> !storage.isLocalPathDirectory(volume))
              .ifPresent(found::add);
        }
      }
    }
    return found;
  }

  private static Optional<TemporaryStorage> of(
      KafkaNode node, String path, SourceLocation location) {
    return Cleanup.of(path)
        .map(cleanup -> new TemporaryStorage(node, cleanup.rootOf(path), cleanup, location));
  }

  /** A declared directory of local-path is as safe as it was before it was declared. */
  private boolean isLocalPathDirectory(PersistentVolume volume) {
    return cleanup == Cleanup.K3S_UNINSTALL
        && volume
            .directory()
            .filter(each -> each.wasProvisionedFor(owner.namespace(), volume.claimName()))
            .isPresent();
  }

  public boolean isEmptiedByReboot() {
    return cleanup == Cleanup.REBOOT;
  }
}
