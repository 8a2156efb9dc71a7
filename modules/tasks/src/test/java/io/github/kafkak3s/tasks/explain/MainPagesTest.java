package io.github.kafkak3s.tasks.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.tasks.TaskFailureException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the main pages of the manual work for unmodified Kafka. */
class MainPagesTest {
  /** The page about the agent itself, and the appendix. */
  private static final Set<String> EXEMPT_PAGES =
      Set.of("agent", "architecture", "earlier-builds", "measurements");

  /** Matches the files, commands and metrics that only the agent has. */
  private static final Pattern AGENT_ONLY = Pattern.compile(
      "/tmp/(readiness|usage|replicas|start-broker|elect-leaders|ignore-|running-replicas|kafka-k3s-tls)"
          + "|may-format|disk-probe|`lineage`|kafka_node_\\w+");

  @Test
  void noMainPageNeedsTheAgent() throws TaskFailureException {
    List<String> found = new ArrayList<>();
    for (String name : ManualPages.names()) {
      if (!EXEMPT_PAGES.contains(name)) {
        AGENT_ONLY
            .matcher(ManualPages.readPage(name))
            .results()
            .forEach(match -> found.add(name + ": " + match.group()));
      }
    }
    assertEquals(List.of(), found);
  }

  @ParameterizedTest
  @ValueSource(strings = {"damaged-disks", "power-cut", "replace-a-disk", "rotating-the-ca"})
  void detectsTheCommandsOfTheAgentVariant(String name) {
    assertTrue(
        AGENT_ONLY.matcher(ManualPages.readAgentVariant(name).orElseThrow()).find());
  }
}
