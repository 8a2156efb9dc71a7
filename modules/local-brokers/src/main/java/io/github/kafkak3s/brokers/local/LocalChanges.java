package io.github.kafkak3s.brokers.local;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the local changes of all pods. Changes with the same subject and reason are merged into
 * one entry. File paths are made relative to the run directory.
 */
public final class LocalChanges {
  private static final List<String> SECRET_NAME_PARTS =
      List.of("password", "jaas", "keystore.key", "secret", "certificate");

  private final Map<List<String>, LocalChange> found = new LinkedHashMap<>();
  private final String directory;

  public LocalChanges(Path directory) {
    this.directory = directory.toAbsolutePath() + directory.getFileSystem().getSeparator();
  }

  public void add(String pod, String subject, String from, String to, String reason) {
    LocalChange entry = found.computeIfAbsent(
        List.of(subject, reason),
        key ->
            new LocalChange(new ArrayList<>(), subject, from, to.replace(directory, ""), reason));
    if (!entry.pods().contains(pod)) {
      entry.pods().add(pod);
    }
  }

  /** Returns a config value for display in a report, with secrets masked. */
  public static String maskIfSecret(String option, String value) {
    return SECRET_NAME_PARTS.stream().anyMatch(option::contains) && !value.isEmpty()
        ? "(not shown)"
        : value;
  }

  /** Returns the changes in the order in which they were first recorded. */
  public List<LocalChange> list() {
    return List.copyOf(found.values());
  }
}
