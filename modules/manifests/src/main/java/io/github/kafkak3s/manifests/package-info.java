/**
 * Models a bundle of manifests: its objects, pods, effective Kafka configuration, quorum and
 * addresses, each with a source location. Values that cannot be determined are marked as unknown
 * instead of guessed. This package contains no lint rules.
 */
package io.github.kafkak3s.manifests;
