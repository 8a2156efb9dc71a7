package io.github.kafkak3s.manifests.start;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.util.Optional;

/**
 * How a container starts Kafka.
 *
 * @param configPath the properties file that Kafka reads, if known
 * @param location the location of the command, or of the image if there is no command
 */
public record KafkaStartMethod(
    Mechanism mechanism, Optional<String> configPath, SourceLocation location) {
  /** The mechanism that starts Kafka. */
  public enum Mechanism {
    /**
     * The image's entrypoint, which builds a properties file from environment variables and mounts.
     */
    IMAGE,
    /**
     * A direct call of {@code kafka-server-start}, which does not map environment variables to
     * properties.
     */
    COMMAND,
    /** The startup could not be analyzed. */
    UNKNOWN
  }
}
