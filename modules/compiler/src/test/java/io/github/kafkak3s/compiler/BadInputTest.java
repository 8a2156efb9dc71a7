package io.github.kafkak3s.compiler;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.GoldenFiles;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Compiles each invalid kafka.yaml and compares the findings with expected.txt. Large inputs are
 * generated from repeat.txt, which holds a count and the text to repeat.
 */
class BadInputTest {
  @TestFactory
  Stream<DynamicTest> reportsExpectedFindingsForInvalidInput() throws IOException {
    return CaseFiles.cases("bad-input").stream()
        .map(directory -> dynamicTest(
            directory.getFileName().toString(), () -> assertExpectedFindings(directory)));
  }

  private static void assertExpectedFindings(Path directory) throws IOException {
    Findings findings = new Findings();
    Path base = Files.exists(directory.resolve("repeat.txt"))
        ? generateRepeatedInput(directory)
        : directory;
    Optional<Compilation> compilation =
        KafkaCompiler.compile(base, base.resolve("kafka.yaml"), findings);
    String said =
        findings.sorted().stream().map(BadInputTest::formatFinding).collect(Collectors.joining());
    GoldenFiles.assertFileMatches(directory.resolve("expected.txt"), said);
    assertTrue(findings.hasErrors(), "a bad input gives an error");
    assertTrue(compilation.isEmpty(), "a bad input gives no bundle");
  }

  private static Path generateRepeatedInput(Path directory) throws IOException {
    String[] recipe = Files.readString(directory.resolve("repeat.txt")).split("\n", 2);
    Path made = Files.createDirectories(
        Path.of("target/bad-input").resolve(directory.getFileName()).toAbsolutePath());
    Files.writeString(made.resolve("kafka.yaml"), recipe[1].repeat(Integer.parseInt(recipe[0])));
    return made;
  }

  private static String formatFinding(Finding finding) {
    String help = finding.help().isEmpty() ? "" : "  help: " + finding.help() + "\n";
    return finding + "\n" + help;
  }
}
