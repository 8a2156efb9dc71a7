package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.core.kafka.KafkaImage;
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
    KafkaImage kind, String reference, String pullPolicy, List<String> pullSecrets) {}
