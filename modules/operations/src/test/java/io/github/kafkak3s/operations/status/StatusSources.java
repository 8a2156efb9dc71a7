package io.github.kafkak3s.operations.status;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The source files of {@code status}, for tests that apply to every message. */
final class StatusSources {
  private static final Path ROOT = Path.of("src/main/java");

  private StatusSources() {}

  static List<Path> files() throws IOException {
    try (Stream<Path> all = Files.walk(ROOT.resolve("io/github/kafkak3s/operations/status"))) {
      return all.filter(Files::isRegularFile).sorted().toList();
    }
  }

  /** Returns the classes whose name has the given suffix. */
  static List<Class<?>> classes(String suffix) throws IOException, ClassNotFoundException {
    List<Class<?>> classes = new ArrayList<>();
    for (Path file : files()) {
      String name =
          ROOT.relativize(file).toString().replace(".java", "").replace(File.separatorChar, '.');
      if (name.endsWith(suffix)) {
        classes.add(Class.forName(name));
      }
    }
    return classes;
  }
}
