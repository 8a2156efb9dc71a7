package io.github.kafkak3s;

import static org.junit.jupiter.api.Assertions.fail;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import com.github.difflib.patch.Patch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Compares test output with golden files. */
public final class GoldenFiles {
  private static final int MAX_DIFF_LINES = 80;

  private GoldenFiles() {}

  /**
   * Fails with a diff if a text differs from its golden file. Overwrites the file first if
   * {@link CaseFiles#UPDATE_EXPECTED_OUTPUT} is set.
   */
  public static void assertFileMatches(Path file, String text) throws IOException {
    if (CaseFiles.UPDATE_EXPECTED_OUTPUT) {
      Files.createDirectories(file.getParent());
      Files.writeString(file, text);
    }
    String expected = Files.exists(file) ? Files.readString(file).replace("\r\n", "\n") : "";
    failIfDifferent(
        unifiedDiff(CaseFiles.repositoryRoot().relativize(file.toAbsolutePath()), expected, text));
  }

  /**
   * Compares a set of files with a golden directory, or overwrites it if
   * {@link CaseFiles#UPDATE_EXPECTED_OUTPUT} is set.
   */
  public static void assertDirectoryMatches(Path directory, Map<String, String> texts)
      throws IOException {
    if (CaseFiles.UPDATE_EXPECTED_OUTPUT) {
      CaseFiles.replaceContents(directory, texts);
    }
    Map<String, String> expected = CaseFiles.readFiles(directory);
    StringBuilder difference = new StringBuilder();
    expected.forEach((name, text) ->
        difference.append(unifiedDiff(Path.of(name), text, texts.getOrDefault(name, ""))));
    texts.forEach((name, text) ->
        difference.append(expected.containsKey(name) ? "" : unifiedDiff(Path.of(name), "", text)));
    failIfDifferent(difference.toString());
  }

  /** Compacts JSON by putting each innermost object on a single line. */
  public static String compactJson(String text) {
    return Pattern.compile("\\{\n[^{}]*}")
        .matcher(text)
        .replaceAll(object -> Matcher.quoteReplacement(object.group().replaceAll("\n *", " ")));
  }

  private static void failIfDifferent(String difference) {
    if (!difference.isEmpty()) {
      List<String> lines = difference.lines().toList();
      String rest = lines.size() > MAX_DIFF_LINES
          ? "\n… " + (lines.size() - MAX_DIFF_LINES) + " lines more"
          : "";
      fail("- expected, + found; -Dkafka-k3s.update=true updates the expected files\n"
          + String.join("\n", lines.subList(0, Math.min(MAX_DIFF_LINES, lines.size())))
          + rest);
    }
  }

  private static String unifiedDiff(Path name, String expected, String actual) {
    List<String> expectedLines = List.of(expected.split("\n", -1));
    Patch<String> patch = DiffUtils.diff(expectedLines, List.of(actual.split("\n", -1)));
    return UnifiedDiffUtils.generateUnifiedDiff(name.toString(), "found", expectedLines, patch, 3)
        .stream()
        .map(line -> line + "\n")
        .collect(Collectors.joining());
  }
}
