package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import io.github.kafkak3s.operations.importer.comparison.Difference;
import java.util.List;
import java.util.Set;

/** Declares that writes and records survive the loss of one node, as far as that is proved. */
final class GuaranteeFields {
  private static final String FIELD = "guarantees";
  private static final List<String> PATH = List.of(KafkaYamlComposer.SPEC, FIELD);

  private GuaranteeFields() {}

  /**
   * Adds the guarantees to a draft, and a comment for each one that is left out.
   *
   * @param surviving the capabilities that the compiled draft keeps when one node fails
   * @param differences the differences between the old cluster and the compiled draft
   */
  static void put(
      KafkaYamlDraft draft,
      ImportedCluster cluster,
      Set<Capability> surviving,
      List<Difference> differences) {
    // The proof describes the topics of the new file, but the old disks hold the old topics.
    if (cluster.canReuseDisks()
        && !surviving.isEmpty()
        && differences.stream().anyMatch(Difference::concernsReplication)) {
      draft.addComment(
          "The file states no guarantees, because the topics on the old disks were created with other replication settings.",
          PATH);
      return;
    }
    for (Capability capability : List.of(Capability.WRITES, Capability.DURABILITY)) {
      String name = capability.displayName();
      if (surviving.contains(capability)) {
        draft.put(1, KafkaYamlComposer.SPEC, FIELD, name, "nodeFailures");
      } else if (cluster.nodes().size() > 1) {
        draft.addComment(
            "The file has no guarantees.%s, because lint cannot prove it for the loss of one node."
                .formatted(name),
            PATH);
      }
    }
  }
}
