package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.manifests.shell.ExitConditions;

/**
 * The checks of a readiness script. They are derived from the script's logic, so they do not depend
 * on the version of the template or on its wording.
 *
 * @param waitsForReplicas whether the script fails because of under-replicated partitions, and
 *     records in a file that it no longer has to run Kafka's tool
 * @param watchesMetadataLog whether the script fails depending on the size or age of the metadata
 *     log
 */
record ProbeScriptChecks(boolean waitsForReplicas, boolean watchesMetadataLog) {
  static final ProbeScriptChecks NONE = new ProbeScriptChecks(false, false);

  static ProbeScriptChecks of(String script) {
    ExitConditions conditions = ExitConditions.of(script);
    return new ProbeScriptChecks(
        conditions.dependOn("--under-replicated-partitions") && conditions.hasMarkerFile(),
        conditions.dependOn("stat", "__cluster_metadata-0"));
  }
}
