package io.github.kafkak3s.lint.rules.storage;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import java.util.Optional;

/**
 * KK6004: reports a Kafka container that runs as a non-root user and may be unable to write to its
 * volume. A new block volume is owned by root unless {@code fsGroup} is set.
 */
public final class NoFsGroup implements TemplateRule {
  @Override
  public void check(KafkaNode node, Reporter reporter) {
    String user = node.runAsUid().orElse("0");
    if (user.equals("0")) {
      return; // There is nothing to report if Kafka runs as root or its user is unknown.
    }
    Optional<OwnerChange> change = OwnerChange.findLastIn(node);
    Optional<LogDirectory> onNode = node.logDirectories().stream()
        .filter(directory -> directory.kind() == LogDirectory.Kind.HOST_PATH)
        .findFirst();
    if (onNode.isPresent()) {
      if (change.isEmpty()) {
        checkHostPath(onNode.get(), user, reporter);
      }
      return;
    }
    boolean isOnVolume = node.logDirectories().stream()
        .filter(LogDirectory::isOnPersistentVolume)
        .anyMatch(
            directory -> change.isPresent() || !isWorldWritable(reporter.bundle(), directory));
    if (isOnVolume
        && node.workload().podSpec().textAt("securityContext", "fsGroup").isEmpty()) {
      if (change.isPresent()) {
        checkChownMatchesKafkaUser(node, user, change.get(), reporter);
        return;
      }
      reporter
          .at(
              node.workload().podSpecLocation(),
              "the pods of %s run as non-root without securityContext.fsGroup"
                  .formatted(node.workload().quotedName()))
          .consequence(
              "Kafka cannot write to its log directory if the volume is a block device, because such a volume belongs to root. Volumes of the class local-path are not affected")
          .impact(
              node.logDirectories().stream().allMatch(LogDirectory::usesDefaultStorageClass)
                  ? Impact.IN_PRODUCTION
                  : Impact.CANNOT_RUN)
          .help("set securityContext: {fsGroup: 1000, fsGroupChangePolicy: OnRootMismatch}");
    }
  }

  /**
   * Reports a hostPath log directory, whose owner and group the kubelet never changes (Kubernetes
   * documentation, "Volumes").
   */
  private static void checkHostPath(LogDirectory directory, String user, Reporter reporter) {
    reporter
        .at(
            directory.volumeLocation(),
            "Kafka runs as user %s, but a new hostPath directory belongs to root".formatted(user))
        .consequence(
            "Kafka cannot write to the directory and exits with AccessDeniedException. Setting fsGroup does not help for a hostPath volume")
        .help("run chown -R %s on the directory as root, either on the node or in an init container"
            .formatted(user));
  }

  /**
   * Returns whether the volume is known to be world-writable. Returns false if the PVC uses the
   * default storage class, because that class differs between clusters.
   */
  private static boolean isWorldWritable(ManifestModel bundle, LogDirectory directory) {
    return directory.storageClass().isPresent()
        && bundle.storageClass(directory.storageClass()).createsWorldWritableDirectories();
  }

  private static void checkChownMatchesKafkaUser(
      KafkaNode node, String user, OwnerChange change, Reporter reporter) {
    String owner = change.user().orElse(user);
    if (!owner.equals(user)) {
      reporter
          .at(
              change.location(),
              ("container \"%s\" changes the owner of the log directory to user %s, but Kafka runs as "
                      + "user %s in %s")
                  .formatted(change.container(), owner, user, node.podName()))
          .consequence(
              "Kafka cannot write to its log directory and exits at startup. On a local-path volume, only the first start succeeds")
          .help("change the command to chown -R %s, or set securityContext.fsGroup instead"
              .formatted(user));
    }
  }
}
