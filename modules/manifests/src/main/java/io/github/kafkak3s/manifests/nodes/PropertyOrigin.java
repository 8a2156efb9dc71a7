package io.github.kafkak3s.manifests.nodes;

/** The source of a Kafka config property's value. */
public enum PropertyOrigin {
  /** A properties file from a ConfigMap or Secret in the bundle. */
  FILE,
  /** An environment variable that the image converts to a property. */
  ENVIRONMENT,
  /** {@code --override} on the command line. */
  ARGUMENT,
  /** A file that a start script writes. */
  SCRIPT,
  /** A default of the container image. */
  IMAGE,
  /** A default of Kafka. */
  KAFKA
}
