package io.github.kafkak3s.manifests.objects;

import io.github.kafkak3s.core.diagnostics.SourceLocation;

/**
 * A construct that could not be analyzed. Any value that depends on it is unknown. It is reported
 * as KK1015.
 *
 * @param description a description for messages, such as {@code the variables of the Secret
 *     kafka-env, which is not in the bundle}
 * @param workload the workload that the description names, or null
 */
public record UnresolvedConstruct(SourceLocation location, String description, K8sObject workload) {
  public UnresolvedConstruct(SourceLocation location, String description) {
    this(location, description, null);
  }
}
