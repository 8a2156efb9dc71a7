package io.github.kafkak3s.compiler.transition;

import io.github.kafkak3s.manifests.bundle.ManifestFile;
import java.util.Map;
import java.util.Set;

/**
 * Receives the parsed bundles while {@link Transitions} compares them. This avoids both parsing
 * them twice and keeping the bundles of all environments in memory.
 */
public interface ComparisonListener {
  /** A listener that ignores all events. */
  ComparisonListener NONE = new ComparisonListener() {};

  /**
   * Called for a cluster that is not committed yet.
   *
   * @param empty a bundle without objects, to compare with
   */
  default void clusterAdded(String directory, IndexedBundle empty, IndexedBundle after) {}

  /**
   * Called for a committed cluster whose manifests are deleted, or replaced by another cluster's.
   */
  default void clusterRemoved(String directory) {}

  /** Called for a cluster that is committed in another directory. */
  default void clusterMoved(String directory, String from, String to) {}

  /**
   * Called for two versions of a cluster, once for each side of a merge conflict.
   *
   * @param acceptedRuleIds the rules whose errors this change accepts
   */
  default void clusterChanged(
      String directory, IndexedBundle before, IndexedBundle after, Set<String> acceptedRuleIds) {}

  /** Called last for a committed directory whose files differ, with the files by name. */
  default void filesChanged(
      String directory, Map<String, ManifestFile> before, Map<String, ManifestFile> after) {}
}
