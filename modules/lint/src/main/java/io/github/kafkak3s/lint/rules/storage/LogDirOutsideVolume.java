package io.github.kafkak3s.lint.rules.storage;

import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import io.github.kafkak3s.manifests.objects.Container.Mount;
import io.github.kafkak3s.manifests.start.BrokerDetector;
import java.util.List;

/** KK6010: reports a pod that mounts a PVC while Kafka writes to a directory outside it. */
public final class LogDirOutsideVolume implements ClusterRule {
  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    for (KafkaNode node : cluster.nodes()) {
      boolean isVoter = node.isController() || node.roles().isEmpty();
      for (LogDirectory directory : node.logDirectories()) {
        if (directory.isOnPersistentVolume()) {
          directory
              .shadowingImageVolume()
              .ifPresent(volume -> reportHiddenByImageVolume(reporter, directory, volume));
          checkMountsInside(reporter, node, directory);
        } else if (!isVoter && directory.isMetadataDirectory()) {
          reportEphemeralMetadataDirectory(reporter, node, directory);
        }
      }
    }
  }

  /** Reports a temporary or read-only volume that is mounted over a part of a log directory. */
  private static void checkMountsInside(Reporter reporter, KafkaNode node, LogDirectory directory) {
    List<Mount> persistent = BrokerDetector.persistentMounts(node.workload(), node.container());
    for (Mount mount : node.container().mounts()) {
      String source = node.workload().volumeSourceType(mount.volume());
      if (directory.containsDataAt(mount.path())
          && (!persistent.contains(mount) || source.equals("ephemeral"))) {
        reporter
            .at(
                mount.location(),
                "the volume \"%s\" is mounted at %s, where it hides data in the log directory %s"
                    .formatted(mount.volume(), mount.path(), directory.path()))
            .related(directory.property().keyLocation(), "the log directory")
            .consequence(
                "Kafka starts without the hidden data. If the metadata log is hidden, Kafka discards every partition")
            .help(
                "remove this mount. If Kafka has already run with it, first run mvn kafka-k3s:explain -Drule=KK6010 and follow its steps to keep your records")
            .about(mount.path());
      }
    }
  }

  private static void reportHiddenByImageVolume(
      Reporter reporter, LogDirectory directory, String volume) {
    Mount mount = directory.mount().orElseThrow();
    // Suggest a subPath that keeps the existing directory layout, because a container runtime that
    // ignores the image's VOLUME may already have written data to the PVC.
    String subPath = (mount.subPath() + "/" + volume.substring(mount.path().length()))
        .replaceAll("/+", "/")
        .replaceFirst("^/", "");
    reporter
        .at(
            mount.node().locationOf("mountPath"),
            ("the PVC is mounted at %s, but the image declares a VOLUME at %s, which hides the log directory %s")
                .formatted(mount.path(), volume, directory.path()))
        .related(directory.property().keyLocation(), "the log directory")
        .consequence(
            "the container runtime mounts an empty directory at the VOLUME path and deletes it with the container. Every restart therefore loses all records")
        .help(
            ("add a second mount of the PVC with {name: %s, mountPath: %s, %s: %s}. Warning: this edit replaces the containers, which deletes the records and the metadata in them. In a running cluster, first stop the producers and copy the records elsewhere")
                .formatted(
                    mount.volume(),
                    volume,
                    subPath.contains("$(") ? "subPathExpr" : "subPath",
                    subPath))
        .about(directory.path());
  }

  private static void reportEphemeralMetadataDirectory(
      Reporter reporter, KafkaNode node, LogDirectory directory) {
    reporter
        .at(
            node.workload().object(),
            directory.mount().isPresent()
                ? directory.volumeLocation()
                : directory.property().keyLocation(),
            "metadata.log.dir of %s (%s) is not on a persistent volume, although log.dirs is"
                .formatted(node.workload().object().quotedName(), directory.path()))
        .consequence(
            "after a restart, the directory has no meta.properties. Kafka exits at every start until the directory is formatted again")
        .help("remove metadata.log.dir, or set it to a directory on the PVC")
        .about(directory.path());
  }
}
