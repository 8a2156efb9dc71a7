package io.github.kafkak3s.brokers.local.secure;

import java.io.File;
import java.nio.file.Path;

/** Formats local paths for Kafka's config providers, whose syntax reserves colons and commas. */
public final class ProviderPaths {
  private ProviderPaths() {}

  /**
   * Returns a path without its Windows drive, which is also the drive of the pod's working
   * directory.
   */
  public static String forReference(Path path) {
    // A JAAS config would double backslashes.
    return path.toString().replace(File.separatorChar, '/').replaceFirst("^[A-Za-z]:", "");
  }

  /**
   * Returns an item of {@code allowed.paths}: the directory, or its nearest parent without a comma.
   */
  static String forAllowedPaths(Path directory) {
    Path allowed = directory;
    while (allowed.toString().contains(",")) {
      allowed = allowed.getParent();
    }
    // Kafka requires an absolute path here, so the drive stays.
    return allowed.toString();
  }
}
