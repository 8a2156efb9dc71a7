package io.github.kafkak3s.core.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that only {@code core.kafka} compares Kafka version numbers. Messages may still mention
 * versions.
 */
class ReleaseNumbersTest {
  /** The programs in the cluster cannot use {@link KafkaReleases}. */
  private static final List<Path> PROGRAM_MODULES = List.of(
      CaseFiles.repositoryRoot().resolve("modules/runtime"),
      CaseFiles.repositoryRoot().resolve("modules/agent"));

  private static final Pattern VERSION_LITERAL =
      Pattern.compile("\"[3-9]\\.(?:[0-9]+(?:\\.[0-9]+|-IV[0-9]+)?)?\"|KafkaReleases\\.\\w+\\(\"");

  @Test
  void otherPackagesDoNotCompareKafkaVersions() throws IOException {
    List<String> found = new ArrayList<>();
    for (Path file : CaseFiles.mainSources()) {
      if (file.toString().endsWith(".java")
          && !file.getParent().endsWith("core/kafka")
          && PROGRAM_MODULES.stream().noneMatch(file::startsWith)) {
        Files.readAllLines(file).stream()
            .filter(ReleaseNumbersTest::containsVersionLiteral)
            .forEach(line -> found.add(file.getFileName() + ": " + line.strip()));
      }
    }
    assertEquals(List.of(), found, "add a KafkaReleases.Threshold, and call release.has(…)");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "KafkaReleases.find(\"4.1.0\")",
        "KafkaReleases.nearest(\"3\")",
        "release.line().equals(\"4.5\")",
        "release.version().startsWith(\"3.\")",
        "MetadataVersions.compare(version, \"4.1-IV1\")"
      })
  void detectsVersionComparisons(String line) {
    assertTrue(containsVersionLiteral(line));
  }

  @Test
  void allowsVersionsInMessages() {
    assertFalse(containsVersionLiteral("\"upgrade to Kafka 4.1 or later\""));
  }

  /**
   * Returns whether a line contains a Kafka version literal. ComparableVersion is exempt because it
   * compares Maven plugin versions.
   */
  private static boolean containsVersionLiteral(String line) {
    return VERSION_LITERAL.matcher(line).find() && !line.contains("ComparableVersion");
  }
}
