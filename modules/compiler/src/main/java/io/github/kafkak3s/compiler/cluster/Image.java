package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.core.kafka.KafkaImage;
import io.github.kafkak3s.manifests.objects.ImageRef;
import java.util.List;

/**
 * The Kafka container image.
 *
 * @param kind the image family, which determines its startup behaviour
 * @param reference the full reference, {@code docker.io/apache/kafka:4.3.1} or
 *     {@code repo:tag@sha256:…}
 * @param pullPolicy the imagePullPolicy: IfNotPresent, Always or Never
 * @param pullSecrets the names of image pull Secrets in the namespace
 */
public record Image(
    KafkaImage kind, String reference, String pullPolicy, List<String> pullSecrets) {

  /** Returns the oldest Java release that the image may contain. */
  int javaVersion() {
    return kind.oldestJavaVersion(tag());
  }

  public String tag() {
    return ImageRef.parse(reference).tag().orElse("latest");
  }
}
