/**
 * Converts third-party manifests, including Strimzi resources, to an equivalent kafka.yaml.
 * Corrected and unsupported settings become comments. This package does no file I/O.
 */
package io.github.kafkak3s.operations.importer;
