package io.github.kafkak3s.operations.runbook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.core.kafka.KafkaTool;
import io.github.kafkak3s.loopback.Runbook;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the syntax and tool names of runbook commands. {@link RunbookAllReleasesTest} executes
 * them.
 */
class RunbookTest {
  private static final Pattern TOOL = Pattern.compile("/opt/kafka/bin/([a-z-]+\\.sh)");

  private static final Set<String> TOOLS_OF_KAFKA_4 =
      Set.of("kafka-groups.sh", "kafka-share-groups.sh", "kafka-streams-groups.sh");

  static List<String> pages() throws Exception {
    Path repository = CaseFiles.repositoryRoot();
    try (Stream<Path> files = Files.walk(repository.resolve("docs"))) {
      return files
          .filter(file -> file.toString().endsWith(".md"))
          .map(file -> repository.relativize(file).toString())
          .sorted()
          .filter(RunbookTest::usesKubectl)
          .toList();
    }
  }

  private static boolean usesKubectl(String page) {
    try {
      return Runbook.of(page).blocks().stream().anyMatch(block -> block.contains("kubectl "));
    } catch (Exception e) {
      throw new AssertionError(page, e);
    }
  }

  @ParameterizedTest
  @MethodSource("pages")
  @Requires(Requirement.POSIX)
  @Tag("slow")
  void commandsAreValidShellAndUseKnownTools(String page) throws Exception {
    for (String block : Runbook.of(page).blocks()) {
      Process shell =
          new ProcessBuilder("/bin/sh", "-n").redirectErrorStream(true).start();
      try (var input = shell.outputWriter()) {
        input.write(block);
      }
      String said = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertEquals(0, shell.waitFor(), () -> said + block);
      Matcher tool = TOOL.matcher(block);
      while (tool.find()) {
        assertTrue(
            KafkaTool.of(tool.group(1)).isPresent() || TOOLS_OF_KAFKA_4.contains(tool.group(1)),
            tool.group());
      }
    }
  }
}
