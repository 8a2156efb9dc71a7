package io.github.kafkak3s.manifests.bundle;

import java.util.List;

/**
 * The changes that a run made to the output directory.
 *
 * @param written the display names of the files that were created or updated
 * @param unchanged the number of files that were already up to date
 * @param removed the display names of the obsolete and temporary files that were deleted
 */
public record WriteResult(List<String> written, int unchanged, List<String> removed) {
  public WriteResult {
    written = List.copyOf(written);
    removed = List.copyOf(removed);
  }
}
