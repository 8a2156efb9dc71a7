package io.github.kafkak3s;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * {@code .ci/run} refers to a table for the tests that it leaves out, so the table must be true.
 */
class FullCiRunTest {
  private static final Path ROOT = CaseFiles.repositoryRoot();
  private static final Pattern CLASS_IN_FIRST_COLUMN =
      Pattern.compile("(?m)^\\|[^|\\n]*`(\\w+Test)`");

  @Test
  void tableListsExactlyTheTaggedClasses() throws IOException {
    Set<String> tagged = taggedClasses();
    assertFalse(tagged.isEmpty());
    assertEquals(tagged, listedClasses(), "Update \"The full CI run\" in tools/README.md");
  }

  private static Set<String> listedClasses() throws IOException {
    String page = Files.readString(ROOT.resolve("tools/README.md"));
    int start = page.indexOf("## The full CI run");
    String section = page.substring(start, page.indexOf("\n## ", start));
    Set<String> names = new TreeSet<>();
    CLASS_IN_FIRST_COLUMN.matcher(section).results().forEach(row -> names.add(row.group(1)));
    return names;
  }

  private static Set<String> taggedClasses() throws IOException {
    Set<String> names = new TreeSet<>();
    for (Path module : modules()) {
      for (Path source : testSources(module)) {
        if (Files.readString(source).contains("@Tag(\"full\")")) {
          names.add(source.getFileName().toString().replace(".java", ""));
        }
      }
    }
    return names;
  }

  private static List<Path> modules() throws IOException {
    try (Stream<Path> modules = Files.list(ROOT.resolve("modules"))) {
      return Stream.concat(modules, Stream.of(ROOT.resolve("kafka-k3s-maven-plugin")))
          .toList();
    }
  }

  private static List<Path> testSources(Path module) throws IOException {
    Path directory = module.resolve("src/test/java");
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(file -> file.toString().endsWith(".java")).toList();
    }
  }
}
