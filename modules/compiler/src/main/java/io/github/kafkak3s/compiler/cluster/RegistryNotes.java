package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.compiler.spec.BackupSpec;
import io.github.kafkak3s.compiler.spec.MetricsSpec;
import io.github.kafkak3s.core.kubernetes.ImageRegistries;
import java.util.ArrayList;
import java.util.List;

/**
 * Names the images that still come from Docker Hub although Kafka's image comes from a mirror. They
 * are not redirected automatically, because the mirror may not have them.
 */
final class RegistryNotes {
  private static final String DOCKER_HUB = "docker.io";

  private RegistryNotes() {}

  static List<String> of(Cluster cluster) {
    String kafkaImage = cluster.image().reference();
    if (ImageRegistries.registryOf(kafkaImage).equals(DOCKER_HUB)) {
      return List.of();
    }
    // Every supported repository ends in two segments, such as apache/kafka.
    String mirror = kafkaImage.replaceFirst("(?:/[^/]+)?/[^/]+$", "");
    List<String> notes = new ArrayList<>();
    cluster
        .backup()
        .map(Backup::spec)
        .filter(spec -> spec.find(BackupSpec.IMAGE).isEmpty())
        .ifPresent(spec ->
            notes.add(describe("restic", "backup.image", spec.value(BackupSpec.IMAGE), mirror)));
    cluster
        .metrics()
        .map(Metrics::spec)
        .filter(spec -> spec.find(MetricsSpec.EXPORTER).isEmpty())
        .ifPresent(spec -> notes.add(describe(
            "the exporter", "metrics.exporter", spec.value(MetricsSpec.EXPORTER), mirror)));
    return notes;
  }

  private static String describe(String program, String field, String image, String mirror) {
    return ("the image of %s is still pulled from %s, although the Kafka image comes from "
            + "another registry. If the Kubernetes nodes cannot reach %2$s, mirror the image "
            + "and set %s to \"%s\"")
        .formatted(program, DOCKER_HUB, field, mirror + image.substring(DOCKER_HUB.length()));
  }
}
