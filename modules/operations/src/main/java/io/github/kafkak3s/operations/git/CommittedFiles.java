package io.github.kafkak3s.operations.git;

import java.nio.file.Files;
import java.nio.file.Path;

/** Finds out whether a file may have been deployed. */
public final class CommittedFiles {
  private CommittedFiles() {}

  /**
   * Returns whether a file exists and may be in a commit. If Git cannot show that the file is new,
   * for example outside a repository, the result is true.
   */
  public static boolean mayContain(Path file) {
    if (!Files.exists(file)) {
      return false;
    }
    // "??" marks an untracked file, and "A" a file that is added but not committed.
    return new Git(file.toAbsolutePath().getParent())
        .runForOutput("status", "--porcelain", "--", file.getFileName().toString())
        .filter(status -> status.startsWith("??") || status.startsWith("A"))
        .isEmpty();
  }
}
