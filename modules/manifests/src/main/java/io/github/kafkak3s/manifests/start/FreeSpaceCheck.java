package io.github.kafkak3s.manifests.start;

import java.util.List;

/**
 * Keeps Kafka from starting on a full disk. From Kafka 4.0, {@code LogLoader} takes any I/O error
 * during recovery for corruption. It empties the segment and deletes all later ones, also in the
 * metadata log. Replicas fill together, so they can all lose the same records.
 *
 * <p>Recovery also creates a file for each partition. The check therefore requires 16,384 free
 * inodes, or a tenth of all inodes on a file system that is too small for so many partitions.
 *
 * <p>The check is in the Kafka container's command, because a restart of that container skips the
 * init container. A volume that cannot be measured passes, so that a broker can start without a
 * failed disk.
 */
public final class FreeSpaceCheck {
  /** The name of the resource with the shell functions with which the script starts. */
  public static final String TEMPLATE = "free-space-check.sh";

  private static final String EXEC = "exec \"$@\"\n";

  private FreeSpaceCheck() {}

  /**
   * Returns a command that checks each volume, and then replaces itself with its arguments.
   *
   * @param functions the text of {@link #TEMPLATE}, or of an older version
   */
  public static List<String> command(String functions, List<String> mountPaths) {
    StringBuilder script = new StringBuilder(functions);
    for (String path : mountPaths) {
      script.append("require_space ").append(path).append('\n');
    }
    // Kafka's scripts need Bash too. Other shells can drop the variables whose names have dots.
    return List.of("/bin/bash", "-c", script + EXEC, "bash");
  }
}
