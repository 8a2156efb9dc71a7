package io.github.kafkak3s;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that tools/README.md lists the test classes that need {@code .ci/run --full}. */
class FullCiRunTest {
  private static final Pattern CLASS_IN_FIRST_COLUMN =
      Pattern.compile("(?m)^\\|[^|\\n]*`(\\w+Test)`");

  @Test
  void tableListsExactlyTheTaggedClasses() throws IOException {
    Set<String> tagged = taggedClasses();
    assertFalse(tagged.isEmpty());
    assertEquals(tagged, listedClasses(), "Update \"The full CI run\" in tools/README.md");
  }

  private static Set<String> listedClasses() throws IOException {
    String page = Files.readString(CaseFiles.repositoryRoot().resolve("tools/README.md"));
    int start = page.indexOf("## The full CI run");
    String section = page.substring(start, page.indexOf("\n## ", start));
    Set<String> names = new TreeSet<>();
    CLASS_IN_FIRST_COLUMN.matcher(section).results().forEach(row -> names.add(row.group(1)));
    return names;
  }

  private static Set<String> taggedClasses() throws IOException {
    Set<String> names = new TreeSet<>();
    for (Path module : CaseFiles.moduleDirectories()) {
      CaseFiles.readFiles(module.resolve("src/test/java")).forEach((file, source) -> {
        if (source.contains("@Tag(\"full\")")) {
          names.add(Path.of(file).getFileName().toString().replace(".java", ""));
        }
      });
    }
    return names;
  }
}
