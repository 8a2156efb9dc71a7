package io.github.kafkak3s.manifests.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.GoldenFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs a corpus of realistic start scripts and compares the results with golden files. */
class ShellCorpusTest {
  private static final Path CORPUS = CaseFiles.groupDirectory("shell");

  static List<String> scripts() throws IOException {
    try (Stream<Path> files = Files.list(CORPUS)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(".sh"))
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("scripts")
  void resultMatchesGoldenFile(String script) throws IOException {
    GoldenFiles.assertFileMatches(
        CORPUS.resolve(script.replace(".sh", ".expected")),
        CorpusScript.formatResult(
            new CorpusScript(Files.readString(CORPUS.resolve(script))).run()));
  }

  @Test
  void everyGoldenFileHasAScript() throws IOException {
    List<String> scripts = scripts();
    try (Stream<Path> files = Files.list(CORPUS)) {
      List<String> lonely = files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(".expected"))
          .filter(name -> !scripts.contains(name.replace(".expected", ".sh")))
          .toList();
      assertEquals(List.of(), lonely);
    }
    assertTrue(scripts.size() >= 60, () -> scripts.size() + " scripts");
  }
}
