package io.github.kafkak3s.lint.rules.image;

import io.github.kafkak3s.core.kafka.KafkaImage;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import java.util.Optional;

/** Reports a log directory without a volume that Kafka cannot create in the image. */
final class LogDirectoryPermissionCheck {
  private LogDirectoryPermissionCheck() {}

  static void check(KafkaNode node, Reporter reporter) {
    for (LogDirectory directory : node.logDirectories()) {
      String path = directory.path();
      if (directory.kind() == LogDirectory.Kind.CONTAINER && path.matches("/[^$]*")) {
        findObstacle(node, path)
            .ifPresent(obstacle -> reporter
                .at(
                    directory.property().valueLocation(),
                    "Kafka cannot create the log directory %s, because it is not on a volume and %s"
                        .formatted(path, obstacle))
                .consequence(
                    "the directory cannot be formatted, so the container exits at every start")
                .help("mount a PVC at the parent of " + path
                    + ", or use a directory on an existing PVC")
                .about(path));
      }
    }
  }

  private static Optional<String> findObstacle(KafkaNode node, String path) {
    // A custom image that only follows the conventions of a known image can have any directory.
    KafkaImage image = node.container().image().kafkaImageFamily();
    if (!image.hasKnownEntrypoint()
        || path.startsWith("/dev/shm/")
        || image.volumes().stream().anyMatch(volume -> (path + "/").startsWith(volume + "/"))) {
      return Optional.empty();
    }
    if (ReadOnlyRoot.appliesTo(node)) {
      return Optional.of("the root filesystem is read-only");
    }
    return node.runAsUid()
        .filter(user -> user.matches("[1-9][0-9]*") && !image.mayBeWritable(path))
        .map(user -> "user %s has no permission to write there in the image %s"
            .formatted(user, node.container().image().text()));
  }
}
