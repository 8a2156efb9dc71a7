package io.github.kafkak3s.operations.git;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Finds out whether files are in Git, and so may have been deployed. */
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

  /** Returns the files at or below a directory that {@code git add} skips, as relative paths. */
  public static List<String> findIgnored(Path directory) {
    if (!GitCheckout.isWorkingTree(directory)) {
      return List.of();
    }
    return new Git(directory)
        .runForOutput("ls-files", "-z", "--others", "--ignored", "--exclude-standard")
        .map(names -> List.of(names.split("\0")))
        .orElse(List.of());
  }

  /** Returns whether {@code git add} skips a file. */
  public static boolean isIgnored(Path file) {
    Path directory = file.toAbsolutePath().getParent();
    return GitCheckout.isWorkingTree(directory)
        && new Git(directory)
            .runForOutput("check-ignore", "--", file.getFileName().toString())
            .isPresent();
  }

  /**
   * Returns the YAML files of a working tree that contain any of some words, except for ignored
   * files. The paths are relative.
   */
  public static List<String> findYamlContaining(Path root, List<String> words) {
    return new Git(root)
        .runForOutput(
            "grep",
            "-lzE",
            "--untracked",
            // The user's Git config may turn both on, and Git rejects submodules with --untracked.
            "--no-recurse-submodules",
            "--no-color",
            String.join("|", words),
            "--",
            "*.yaml",
            "*.yml")
        .map(names -> List.of(names.split("\0")))
        .orElse(List.of());
  }
}
