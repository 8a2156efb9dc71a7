package io.github.kafkak3s.lint.rules.quorum;

import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.rules.storage.EphemeralData;
import io.github.kafkak3s.manifests.StrimziModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import io.github.kafkak3s.manifests.nodes.LogDirectoryDeletion;
import io.github.kafkak3s.manifests.strimzi.StrimziPool;
import java.util.List;
import java.util.Optional;

/** KK2118: reports controllers whose metadata log is not on a persistent volume. */
public final class EphemeralQuorum implements ClusterRule {
  private static final String METADATA_LOG_DIR = "metadata.log.dir";
  private static final String EMPTY_DISK_CONSEQUENCE =
      "a rescheduled pod starts with an empty disk. If a majority of the controllers start empty, they elect a leader with an empty log, and the cluster's data is lost";

  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    if (cluster.isSingleNode()) {
      return;
    }
    for (KafkaNode node : cluster.controllers()) {
      Optional<LogDirectory> directory = metadataDirectory(node);
      if (directory.isPresent() && !directory.get().isOnPersistentVolume()) {
        EphemeralData.reportNotPersistent(
                node, directory.get(), "the controllers' metadata log", null, reporter)
            .consequence(EMPTY_DISK_CONSEQUENCE);
      } else {
        LogDirectoryDeletion.findIn(node)
            .ifPresent(
                emptied -> EphemeralData.reportDeletedDirectory(node, emptied, reporter)
                    .consequence(
                        "each restart deletes the pod's metadata log and all its partition replicas. After a rolling restart, the cluster's data is lost"));
      }
    }
  }

  @Override
  public void checkStrimzi(StrimziModel cluster, Reporter reporter) {
    if (cluster.isSingleNode()) {
      return;
    }
    for (StrimziPool pool : cluster.poolsWith(Role.CONTROLLER)) {
      pool.metadataVolume()
          .filter(StrimziPool.Volume::isEphemeral)
          .ifPresent(volume -> reporter
              .at(
                  pool.object(),
                  volume.typeLocation(),
                  "the controllers of %s keep their metadata log on ephemeral storage"
                      .formatted(pool.object().quotedName()))
              .consequence(EMPTY_DISK_CONSEQUENCE)
              .help(EphemeralData.STRIMZI_HELP));
    }
  }

  /** Returns {@code metadata.log.dir} if it is set, or else the first entry of {@code log.dirs}. */
  private static Optional<LogDirectory> metadataDirectory(KafkaNode node) {
    List<LogDirectory> directories = node.logDirectories();
    for (LogDirectory directory : directories) {
      if (directory.property().name().equals(METADATA_LOG_DIR)) {
        return Optional.of(directory);
      }
    }
    if (node.declaredConfig().findExplicit(METADATA_LOG_DIR).isEmpty()) {
      return directories.stream().findFirst();
    }
    String path = node.declaredConfig().value(METADATA_LOG_DIR).orElse(null);
    return directories.stream()
        .filter(directory -> directory.path().equals(path))
        .findFirst();
  }
}
