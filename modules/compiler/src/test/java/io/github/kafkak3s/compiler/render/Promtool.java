package io.github.kafkak3s.compiler.render;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.CaseFiles;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs the unit tests of alerts. */
final class Promtool {
  private Promtool() {}

  /** Runs a test file of the group {@code metrics} against the rule files in a directory. */
  static void assertPasses(String testFile, Path directory) throws Exception {
    Path test = Files.copy(
        CaseFiles.groupDirectory("metrics").resolve(testFile), directory.resolve("test.yaml"));
    Process promtool = new ProcessBuilder("promtool", "test", "rules", test.toString())
        .redirectErrorStream(true)
        .start();
    String output = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, promtool.waitFor(), output);
  }
}
