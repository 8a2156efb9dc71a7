/**
 * Facts about Kafka: releases, config properties, cluster ids, container images, and listener and
 * voter syntax. The {@code cluster} package applies them to kafka.yaml.
 */
package io.github.kafkak3s.core.kafka;
