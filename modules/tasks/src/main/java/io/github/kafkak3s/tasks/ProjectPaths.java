package io.github.kafkak3s.tasks;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Resolves and formats file paths, using {@code /} on every platform. Internal names are relative
 * to the project. Console paths are relative to the build root, so that they are clickable in a
 * multi-module build.
 *
 * @param root the directory of the top-level project
 * @param base the directory of this project, or the working directory if there is no project
 */
public record ProjectPaths(Path root, Path base) {
  public ProjectPaths {
    root = root.toAbsolutePath().normalize();
    base = base.toAbsolutePath().normalize();
  }

  /**
   * Returns the path from the build root to the project with a trailing slash, or an empty string
   * for the top-level project.
   */
  public String modulePrefix() {
    return root.equals(base) ? "" : relativePath(root, base) + "/";
  }

  /**
   * Returns the path from the root of the Git checkout to the project. The root is the nearest
   * directory that contains a {@code .git} directory or, in a worktree, a {@code .git} file.
   * Outside a checkout, returns {@link #modulePrefix}.
   */
  public String checkoutPrefix() {
    for (Path each = base; each != null; each = each.getParent()) {
      if (Files.exists(each.resolve(".git"))) {
        return each.equals(base) ? "" : relativePath(each, base) + "/";
      }
    }
    return modulePrefix();
  }

  /**
   * Returns the configured file, or the file with the default name in the project if none is
   * configured.
   */
  public Path resolve(File configuredFile, String defaultName) {
    return configuredFile == null
        ? base.resolve(defaultName)
        : configuredFile.toPath().toAbsolutePath().normalize();
  }

  /** Returns a path relative to the project, for example {@code deploy/kafka}. */
  public String relativeToProject(Path path) {
    return relativePath(base, path);
  }

  /**
   * Returns a path relative to the build root, for display on the console. Returns {@code .} for
   * the root itself.
   */
  public String displayPath(Path path) {
    String shown = relativePath(root, path);
    return shown.isEmpty() ? "." : shown;
  }

  /** Returns a relative path, or the absolute path if the target is on another Windows drive. */
  public static String relativePath(Path from, Path to) {
    Path target = to.toAbsolutePath().normalize();
    boolean reachable = from.getRoot().equals(target.getRoot());
    return (reachable ? from.relativize(target) : target)
        .toString()
        .replace(target.getFileSystem().getSeparator(), "/");
  }
}
