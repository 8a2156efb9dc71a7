package io.github.kafkak3s.manifests.bundle;

import java.util.List;

/**
 * The changes that a run made to the output directory.
 *
 * @param writtenFiles the display names of the files that were created or updated
 * @param unchangedCount the number of files that were already up to date
 * @param removedFiles the display names of the obsolete and temporary files that were deleted
 */
public record WriteResult(
    List<String> writtenFiles, int unchangedCount, List<String> removedFiles) {
  public WriteResult {
    writtenFiles = List.copyOf(writtenFiles);
    removedFiles = List.copyOf(removedFiles);
  }
}
