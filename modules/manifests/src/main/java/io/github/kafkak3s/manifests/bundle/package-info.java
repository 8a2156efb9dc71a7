/**
 * Writes bundles to disk atomically and compares them with existing files. A bundle is the set of
 * generated manifests for one Kafka cluster, as committed to Git.
 */
package io.github.kafkak3s.manifests.bundle;
