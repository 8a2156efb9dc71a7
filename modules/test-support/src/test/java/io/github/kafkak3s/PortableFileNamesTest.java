package io.github.kafkak3s;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Git for Windows aborts the checkout if any file has a name that Windows forbids. */
class PortableFileNamesTest {
  private static final Set<String> IGNORED_NAMES = Set.of(".git", "target");
  private static final Pattern FORBIDDEN_NAME =
      Pattern.compile("(?i)(con|prn|aux|nul|com[1-9]|lpt[1-9])(\\..*)?|.*[<>:\"\\\\|?*].*|.*[. ]");

  @Test
  void noFileHasNameThatWindowsForbids() {
    List<File> forbidden = descendantsOf(CaseFiles.repositoryRoot().toFile())
        .filter(file -> FORBIDDEN_NAME.matcher(file.getName()).matches())
        .toList();
    assertEquals(List.of(), forbidden);
  }

  private static Stream<File> descendantsOf(File directory) {
    return Stream.ofNullable(directory.listFiles())
        .flatMap(Stream::of)
        .filter(file -> !IGNORED_NAMES.contains(file.getName()))
        .flatMap(file -> Stream.concat(Stream.of(file), descendantsOf(file)));
  }
}
