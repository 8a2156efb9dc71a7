package io.github.kafkak3s;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Locates and reads test case files, and provides the flag that regenerates expected output. */
public final class CaseFiles {
  /**
   * Whether tests overwrite their expected output ({@code -Dkafka-k3s.update=true}). Review the
   * diff afterwards.
   */
  public static final boolean UPDATE_EXPECTED_OUTPUT = Boolean.getBoolean("kafka-k3s.update");

  private static final Path RESOURCES = Path.of("src/test/resources");

  private CaseFiles() {}

  public static Path repositoryRoot() {
    return Path.of("..").toAbsolutePath().normalize();
  }

  /** Returns the directory under {@code src/test/resources} that holds a group of test cases. */
  public static Path groupDirectory(String name) {
    return RESOURCES.resolve(name).toAbsolutePath();
  }

  /** Returns a directory under {@code target} that is private to this forked test JVM. */
  public static Path forkDirectory(String name) {
    return Path.of("target", name + System.getProperty("kafka-k3s.fork", "")).toAbsolutePath();
  }

  /** Returns the directory of each test case in a group, sorted. */
  public static List<Path> cases(String group) throws IOException {
    try (Stream<Path> entries = Files.list(groupDirectory(group))) {
      return entries.filter(Files::isDirectory).sorted().toList();
    }
  }

  /** Reads all files in a directory tree, keyed by relative path with {@code /} separators. */
  public static SortedMap<String, String> readFiles(Path directory) throws IOException {
    SortedMap<String, String> texts = new TreeMap<>();
    if (Files.isDirectory(directory)) {
      try (Stream<Path> files = Files.walk(directory)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          texts.put(
              directory.relativize(file).toString().replace('\\', '/'), Files.readString(file));
        }
      }
    }
    return texts;
  }

  /** Replaces the contents of a directory with the given files. */
  public static void replaceContents(Path directory, Map<String, String> texts) throws IOException {
    for (String stale : readFiles(directory).keySet()) {
      if (!texts.containsKey(stale)) {
        Files.delete(directory.resolve(stale));
      }
    }
    for (Map.Entry<String, String> text : texts.entrySet()) {
      Path file = directory.resolve(text.getKey());
      Files.createDirectories(file.getParent());
      Files.writeString(file, text.getValue());
    }
  }
}
