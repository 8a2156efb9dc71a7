package io.github.kafkak3s.lint.proof;

import static io.github.kafkak3s.lint.proof.Premise.INDEPENDENT_DISKS;
import static io.github.kafkak3s.lint.proof.Premise.LASTING_DISKS;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.NetworkVolume;
import io.github.kafkak3s.manifests.PodPlacement;
import io.github.kafkak3s.manifests.TemporaryStorage;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import io.github.kafkak3s.manifests.nodes.LogDirectoryDeletion;
import io.github.kafkak3s.manifests.objects.StorageClass;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks that each Kafka node keeps its disk, and that no disk fails together with another. */
final class DiskPremises {
  private final ManifestModel bundle;
  private final List<PremiseResult> doubts = new ArrayList<>();

  /** The first Kafka node that depends on each piece of storage, by the storage's description. */
  private final Map<String, KafkaNode> firstUsers = new HashMap<>();

  private DiskPremises(ManifestModel bundle) {
    this.bundle = bundle;
  }

  static List<PremiseResult> findDoubts(ManifestModel bundle, KafkaCluster cluster) {
    DiskPremises check = new DiskPremises(bundle);
    cluster.nodes().forEach(check::checkNode);
    for (TemporaryStorage storage : TemporaryStorage.findAllIn(bundle, cluster)) {
      if (storage.isEmptiedByReboot()) {
        check.doubts.add(LASTING_DISKS.refuted(
            "the volume of %s is in %s, which a reboot can empty"
                .formatted(storage.owner().podName(), storage.root()),
            storage.location()));
      }
    }
    return check.doubts;
  }

  private void checkNode(KafkaNode node) {
    node.declaredConfig().allProperties().stream()
        .filter(
            setting -> LogDirectory.isSetBy(setting.name()) && setting.value().isEmpty())
        .forEach(setting -> doubts.add(LASTING_DISKS.unknownValue(setting)));
    if (node.logDirectories().isEmpty()) {
      doubts.add(LASTING_DISKS.unknown(
          "the volume of the log directory of " + node.podName() + " is unknown",
          node.declaredConfig().locationOf("log.dirs")));
    }
    LogDirectoryDeletion.findIn(node)
        .ifPresent(deletion -> doubts.add(LASTING_DISKS.refuted(
            node.podName() + " deletes its log directory at every start", deletion.location())));
    for (LogDirectory directory : node.logDirectories()) {
      if (holdsOriginalData(node, directory)) {
        checkLasting(node, directory);
        checkIndependent(node, directory);
      }
    }
  }

  /**
   * A broker's metadata log is only a cache, and a dedicated controller with a separate metadata
   * directory keeps nothing in its other directories.
   */
  private static boolean holdsOriginalData(KafkaNode node, LogDirectory directory) {
    if (directory.isMetadataDirectory()) {
      return node.isController();
    }
    return node.isBroker()
        || node.logDirectories().stream().noneMatch(LogDirectory::isMetadataDirectory);
  }

  private void checkLasting(KafkaNode node, LogDirectory directory) {
    if (!directory.isPersistent()) {
      doubts.add(LASTING_DISKS.refuted(
          "the log directory of " + node.podName() + " is not on a persistent volume",
          directory.volumeLocation()));
    } else if (directory.kind() == LogDirectory.Kind.HOST_PATH
        && !PodPlacement.isPinnedToNodes(node.workload())) {
      doubts.add(LASTING_DISKS.assumed(
          "nothing binds " + node.podName() + " to the Kubernetes node of its hostPath",
          directory.volumeLocation()));
    }
  }

  private void checkIndependent(KafkaNode node, LogDirectory directory) {
    SourceLocation location = directory.volumeLocation();
    Optional<NetworkVolume> network = NetworkVolume.of(bundle.set(), node, directory);
    if (network.isPresent()) {
      assumeIfShared(
          node,
          "may use the same file server through " + network.get().description(),
          network.get().location());
    }
    if (directory.isOnPvc()) {
      StorageClass storage = bundle.storageClass(directory.storageClass());
      String name = Texts.quote(storage.name());
      if (directory.usesDefaultStorageClass() && storage.isNetworkFileSystem()) {
        assumeIfShared(
            node, "may use the same file server through storage class " + name, location);
      } else if (storage.isLonghornWithOneReplica() && !storage.pinsPodToNode()) {
        assumeIfShared(
            node,
            "may have the only replicas of their Longhorn volumes on the same disk",
            location);
      }
    }
    if (directory.kind() == LogDirectory.Kind.CLAIM) {
      claimNameOf(node, directory)
          .ifPresent(
              claim -> assumeIfShared(node, "both use the PVC " + Texts.quote(claim), location));
    }
  }

  private static Optional<String> claimNameOf(KafkaNode node, LogDirectory directory) {
    return directory
        .mount()
        .flatMap(mount -> node.workload().volume(mount.volume()))
        .map(volume -> volume.textAt("persistentVolumeClaim", "claimName"));
  }

  /** The manifests cannot show whether shared storage is redundant, so the proof assumes it. */
  private void assumeIfShared(KafkaNode node, String sharing, SourceLocation location) {
    KafkaNode first = firstUsers.putIfAbsent(sharing, node);
    if (first != null && !first.equals(node)) {
      doubts.add(INDEPENDENT_DISKS.assumed(
          "%s and %s %s".formatted(first.podName(), node.podName(), sharing), location));
    }
  }
}
