/**
 * Analyzes how the containers of a pod start Kafka, from their environment, files, commands and
 * scripts.
 */
package io.github.kafkak3s.manifests.start;
