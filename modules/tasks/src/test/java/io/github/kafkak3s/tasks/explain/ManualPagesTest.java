package io.github.kafkak3s.tasks.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.tasks.TaskFailureException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the page names that {@code explain -Dpage} accepts. */
class ManualPagesTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "advice-audit",
        "changing-a-cluster",
        "clients",
        "companions",
        "ecosystem-tools",
        "environments",
        "first-change",
        "from-manifests",
        "gitops",
        "goals",
        "group-settings",
        "growing",
        "kafka-connect",
        "kafka-streams",
        "kafka-yaml",
        "lint",
        "living-with-findings",
        "local-brokers",
        "metrics",
        "outside",
        "protection",
        "rehearse",
        "replace-a-disk",
        "running",
        "schema-registry",
        "security",
        "taking-over-disks",
        "tiered-storage",
        "topics",
        "web-ui",
        "KK3501-no-write-slack"
      })
  void publishedPageNameStillResolves(String name) throws TaskFailureException {
    assertTrue(ManualPages.readPage(ManualPages.canonicalName(name)).startsWith("# "), name);
  }

  @ParameterizedTest
  @CsvSource({
    "agent, agent",
    "agent/power-cut.md, power-cut",
    "changing-a-cluster, running",
    "companions, README",
    "first-change, quickstart",
    "growing, scaling",
    "growing.md, scaling",
    "living-with-findings, managing-findings",
    "outside, external-access",
    "topics.md, topics"
  })
  void resolvesAliasesAndFileNames(String pageName, String expected) {
    assertEquals(expected, ManualPages.canonicalName(pageName));
  }

  @Test
  void suggestsSimilarNameForUnknownPage() {
    String message = assertThrows(
            TaskFailureException.class, () -> ManualPages.readPage("scalling"))
        .getMessage();
    assertEquals(
        List.of(
            "there is no page docs/scalling.md; did you mean \"scaling\"?",
            "Available pages: " + String.join(", ", ManualPages.names())),
        message.lines().toList());
  }

  @Test
  void indexLinksToEveryPage() throws IOException {
    try (Stream<Path> files = Files.list(CaseFiles.repositoryRoot().resolve("docs"))) {
      List<String> pages = files
          .map(file -> file.getFileName().toString())
          .filter(file -> file.endsWith(".md") && !file.equals("README.md"))
          .map(ManualPages::canonicalName)
          .sorted()
          .toList();
      assertEquals(pages, ManualPages.names());
    }
  }
}
