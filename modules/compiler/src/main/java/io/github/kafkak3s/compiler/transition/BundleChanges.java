package io.github.kafkak3s.compiler.transition;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The differences between the new and the committed bundles. All collections are sorted by bundle
 * directory, which is also the key of the maps.
 *
 * @param newClusterDirectories the directories of new clusters
 * @param retainedMinIsr the old {@code min.insync.replicas} of each running cluster that will keep
 *     this value even though the new bundle changes it
 * @param steps the required manual steps
 * @param deleteCommands the command that deletes removed objects, which {@code kubectl apply} does
 *     not prune
 * @param acceptedRuleIds the newly accepted rule ids, to be recorded in the manifests
 */
public record BundleChanges(
    Set<String> newClusterDirectories,
    Map<String, Integer> retainedMinIsr,
    Map<String, List<ManualStep>> steps,
    Map<String, String> deleteCommands,
    Map<String, String> acceptedRuleIds) {}
