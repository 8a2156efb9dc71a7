package io.github.kafkak3s;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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

  private static final Path ROOT = findRepositoryRoot();

  private CaseFiles() {}

  public static Path repositoryRoot() {
    return ROOT;
  }

  private static Path findRepositoryRoot() {
    Path directory = Path.of("").toAbsolutePath();
    while (!Files.isDirectory(directory.resolve(".mvn"))) {
      directory = directory.getParent();
    }
    return directory;
  }

  /**
   * Returns a path under {@code src/test/resources} of the module that owns a group of test cases.
   *
   * @param name the group, which is unique among all modules, optionally followed by a path in it
   */
  public static Path groupDirectory(String name) {
    Path group = Path.of(name).getName(0);
    return moduleDirectories().stream()
        .map(module -> module.resolve("src/test/resources"))
        .filter(resources -> Files.exists(resources.resolve(group)))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("No module has the test cases " + group))
        .resolve(name);
  }

  /** Returns the Java sources and resources of the product, from all modules, sorted. */
  public static List<Path> mainSources() throws IOException {
    List<Path> sources = new ArrayList<>();
    for (Path module : moduleDirectories()) {
      Path main = module.resolve("src/main");
      if (Files.isDirectory(main) && !module.endsWith("test-support")) {
        try (Stream<Path> files = Files.walk(main)) {
          files.filter(Files::isRegularFile).sorted().forEach(sources::add);
        }
      }
    }
    return sources;
  }

  /** Returns the jar that the build has made for a program, such as {@code provision}. */
  public static Path runtimeJar(String program) {
    return ROOT.resolve(program.equals("node") ? "modules/agent" : "modules/runtime")
        .resolve("target/classes/io/github/kafkak3s")
        .resolve(program)
        .resolve(program + ".jar");
  }

  /** Returns the directories under {@code modules}, sorted, and then the plugin module. */
  public static List<Path> moduleDirectories() {
    try (Stream<Path> modules = Files.list(ROOT.resolve("modules"))) {
      return Stream.concat(modules.sorted(), Stream.of(ROOT.resolve("kafka-k3s-maven-plugin")))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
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
    for (String name : listFiles(directory)) {
      texts.put(name, Files.readString(directory.resolve(name)));
    }
    return texts;
  }

  private static List<String> listFiles(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(directory)) {
      return files
          .filter(Files::isRegularFile)
          .map(file -> directory.relativize(file).toString().replace('\\', '/'))
          .toList();
    }
  }

  /** Replaces the contents of a directory with the given files. */
  public static void replaceContents(Path directory, Map<String, String> texts) throws IOException {
    for (String stale : listFiles(directory)) {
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
