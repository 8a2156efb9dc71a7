package io.github.kafkak3s.manifests.files;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;

/**
 * Recognizes the plugin's own output by its content, so that it is not linted as manifests: lint
 * reports, rehearsal reports and the directories of local brokers.
 */
public final class PluginOutputDetector {
  /** The name of the marker file in the directory of a local cluster. */
  public static final String LOCAL_CLUSTER_MARKER_FILE = "kafka-k3s.mark";

  /**
   * The name of the GitLab report, which has no identifying header. It is a JSON array, which a
   * manifest never is.
   */
  private static final String GITLAB_REPORT_FILE = "gl-code-quality-report.json";

  /** The text that each kind of report starts with, after whitespace is removed. */
  private static final List<String> REPORT_PREFIXES = List.of(
      "{\"apiVersion\":\"kafka-k3s/lint/",
      "{\"apiVersion\":\"kafka-k3s/rehearsal/",
      "{\"$schema\":\"https://docs.oasis-open.org/sarif/");

  private static final int PREFIX_BYTES = 256;

  private PluginOutputDetector() {}

  /** Returns whether a directory belongs to a running or stopped local cluster. */
  static boolean isLocalClusterDirectory(Path directory) {
    return Files.isRegularFile(
        directory.resolve(LOCAL_CLUSTER_MARKER_FILE), LinkOption.NOFOLLOW_LINKS);
  }

  /** Returns whether a file is one of the plugin's reports. Returns false for unreadable files. */
  static boolean isReport(Path file) {
    String name = file.getFileName().toString();
    if (!name.endsWith(".json") || !Files.isRegularFile(file)) {
      return false;
    }
    try (InputStream in = Files.newInputStream(file)) {
      String head =
          new String(in.readNBytes(PREFIX_BYTES), StandardCharsets.UTF_8).replaceAll("\\s", "");
      return name.equals(GITLAB_REPORT_FILE) && head.startsWith("[")
          || REPORT_PREFIXES.stream().anyMatch(head::startsWith);
    } catch (IOException e) {
      return false;
    }
  }
}
