package io.github.kafkak3s.tasks;

import io.github.kafkak3s.brokers.local.KafkaJars;
import io.github.kafkak3s.core.kafka.KafkaRelease;

/** Downloads Kafka through the repositories of the build. */
public interface KafkaJarsProvider {
  /**
   * Returns the jars of a release. May fall back to another patch release, and then logs a warning.
   *
   * @throws TaskExecutionException if the release is not available
   */
  KafkaJars resolve(KafkaRelease release, TaskLog log) throws TaskExecutionException;
}
