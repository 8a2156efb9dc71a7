package io.github.kafkak3s.provision;

import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Detects changes of a file, or of the files in a directory such as a mounted Secret. */
final class WatchedFiles {
  private final File path;
  private Map<String, Long> modificationTimes;

  WatchedFiles(Path path) {
    this.path = path.toFile();
    this.modificationTimes = readModificationTimes();
  }

  /** Returns whether a file was added, removed or written since the last call. */
  boolean pollChange() {
    Map<String, Long> before = modificationTimes;
    modificationTimes = readModificationTimes();
    return !modificationTimes.equals(before);
  }

  private Map<String, Long> readModificationTimes() {
    // The kubelet updates all files of a volume at once, by replacing this link.
    File link = new File(path, "..data");
    if (link.exists()) {
      return Map.of(link.getName(), link.lastModified());
    }
    File[] files = Objects.requireNonNullElse(path.listFiles(), new File[] {path});
    return Arrays.stream(files).collect(Collectors.toMap(File::getName, File::lastModified));
  }
}
