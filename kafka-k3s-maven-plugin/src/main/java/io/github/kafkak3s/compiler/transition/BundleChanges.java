package io.github.kafkak3s.compiler.transition;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The differences between the new and the committed bundles. All collections are sorted by bundle
 * directory, which is also the key of the maps.
 *
 * @param added the directories of new clusters
 * @param minIsr the old {@code min.insync.replicas} of each running cluster that will keep this
 *     value even though the new bundle changes it
 * @param steps the required manual steps
 * @param deletions the command that deletes removed objects, which {@code kubectl apply} does not
 *     prune
 * @param accepted the newly accepted rule ids, to be recorded in the manifests
 */
public record BundleChanges(
    Set<String> added,
    Map<String, Integer> minIsr,
    Map<String, List<ManualStep>> steps,
    Map<String, String> deletions,
    Map<String, String> accepted) {}
