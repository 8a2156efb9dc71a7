package io.github.kafkak3s.compiler.previous;

import io.github.kafkak3s.core.diagnostics.Finding;
import java.util.function.Function;

/**
 * A commit on which the next commit builds: the last commit, or one side of a merge.
 *
 * @param precedesRevert whether the next commit is a {@code git revert}
 */
public record ParentCommit(String id, CommittedBundles bundles, boolean precedesRevert) {
  public ParentCommit(String id, CommittedBundles bundles) {
    this(id, bundles, false);
  }

  /**
   * Reads a value from a bundle. Its errors have their own help, because a commit cannot be edited.
   */
  public <T> T read(String directory, Function<BundleFiles, T> reader) {
    try {
      return reader.apply(bundles.read(directory));
    } catch (UnusableBundleException e) {
      Finding error = e.finding();
      throw new UnusableBundleException(
          new Finding(
              error.rule(),
              error.severity(),
              error.location(),
              error.message(),
              "commit the restored manifests before you make this change, because it is compared with the last commit"));
    }
  }
}
