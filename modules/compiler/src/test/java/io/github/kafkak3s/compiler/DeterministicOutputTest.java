package io.github.kafkak3s.compiler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.core.yaml.YamlTrees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Tests that line endings, a byte order mark and key order do not affect the output. */
class DeterministicOutputTest {
  private static final int SHUFFLES = 5;

  @TestFactory
  Stream<DynamicTest> equivalentInputsProduceIdenticalOutput() throws IOException {
    return CaseFiles.cases(GoldenBundles.GROUP).stream()
        .map(directory -> dynamicTest(
            directory.getFileName().toString(),
            () -> assertOutputIgnoresInputFormatting(directory)));
  }

  private static void assertOutputIgnoresInputFormatting(Path directory) throws IOException {
    String text = Files.readString(directory.resolve("kafka.yaml"));
    Map<String, String> expected = outputFilesWithoutNotes(directory);
    assertEquals(expected, compileText(directory, text), "two runs");
    assertEquals(expected, compileText(directory, text.replace("\n", "\r\n")), "CR LF");
    assertEquals(expected, compileText(directory, "\uFEFF" + text), "byte order mark");
    for (int seed = 0; seed < SHUFFLES; seed++) {
      assertEquals(
          expected, compileText(directory, shuffleKeys(text, seed)), "order of keys " + seed);
    }
  }

  private static Map<String, String> compileText(Path directory, String text) throws IOException {
    Path copy = Files.createDirectories(
            Path.of("target/same-bytes").resolve(directory.getFileName()))
        .toAbsolutePath();
    CaseFiles.replaceContents(copy.resolve("k8s"), CaseFiles.readFiles(directory.resolve("k8s")));
    Files.write(copy.resolve("kafka.yaml"), text.getBytes(StandardCharsets.UTF_8));
    return outputFilesWithoutNotes(copy);
  }

  /** Returns the output files without the notes, whose order follows kafka.yaml. */
  private static Map<String, String> outputFilesWithoutNotes(Path directory) throws IOException {
    Map<String, String> files = GoldenBundles.outputFiles(GoldenBundles.compile(directory));
    files.remove("notes.txt");
    return files;
  }

  private static String shuffleKeys(String text, int seed) {
    Findings findings = new Findings();
    Object tree = YamlReader.readSingleDocument("kafka.yaml", text, YamlLimits.KAFKA_YAML, findings)
        .map(YamlTrees::toSortedTree)
        .orElseThrow();
    return toJsonWithShuffledKeys(tree, new Random(seed));
  }

  private static String toJsonWithShuffledKeys(Object tree, Random random) {
    if (tree instanceof Map<?, ?> map) {
      List<Map.Entry<?, ?>> entries = new ArrayList<>(map.entrySet());
      Collections.shuffle(entries, random);
      return entries.stream()
          .map(entry -> toJsonWithShuffledKeys(entry.getKey(), random) + ": "
              + toJsonWithShuffledKeys(entry.getValue(), random))
          .collect(Collectors.joining(", ", "{", "}"));
    }
    if (tree instanceof List<?> list) {
      return list.stream()
          .map(item -> toJsonWithShuffledKeys(item, random))
          .collect(Collectors.joining(", ", "[", "]"));
    }
    return tree instanceof String text
        ? '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"'
        : String.valueOf(tree);
  }
}
