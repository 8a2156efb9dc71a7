package io.github.kafkak3s.operations.runbook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests how the pages in docs/agent combine with their main pages. */
class AgentVariantTest {
  private static final Path DOCS = CaseFiles.repositoryRoot().resolve("docs");

  static Optional<String> readVariant(String name) {
    return AgentVariant.read(
        name,
        file -> Optional.of(DOCS.resolve(file)).filter(Files::exists).map(AgentVariantTest::read));
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void replacesSectionsWithSameHeadingAndAddsOthers() {
    String mainPage = """
        # Disks

        See [the variant](agent/disks.md).

        Shared introduction.

        ## Check

        Shared.

        ## Repair

        By hand.

        ### Details

        More by hand.

        ## Limits

        Shared too.
        """;
    String agentPage = """
        # Disks with the agent

        See [the main page](../disks.md).

        The agent's introduction.

        ## Verify

        New.

        ## Repair

        Automatic, after a [check](../disks.md#check).

        ## Internals

        Last.
        """;
    assertEquals("""
        # Disks with the agent

        Shared introduction.

        The agent's introduction.

        ## Check

        Shared.

        ## Verify

        New.

        ## Repair

        Automatic, after a [check](disks.md#check).

        ## Limits

        Shared too.

        ## Internals

        Last.
        """, AgentVariant.merge(mainPage, agentPage.replace("\n", "\r\n")));
  }

  @Test
  void pageWithoutAgentPageHasNoVariant() {
    assertEquals(Optional.empty(), readVariant("quickstart"));
  }

  /** The variant leaves out these two paragraphs, so they must be the links. */
  @Test
  void bothPagesStartWithLinkToEachOther() throws IOException {
    for (String file : CaseFiles.readFiles(DOCS.resolve("agent")).keySet()) {
      assertTrue(firstParagraph(file).contains("](agent/" + file + ")"), file);
      assertTrue(firstParagraph("agent/" + file).contains("](../" + file + ")"), "agent/" + file);
      assertTrue(readVariant(file.replace(".md", "")).isPresent(), file);
    }
  }

  private static String firstParagraph(String file) {
    return read(DOCS.resolve(file)).split("\\R{2}", -1)[1];
  }
}
