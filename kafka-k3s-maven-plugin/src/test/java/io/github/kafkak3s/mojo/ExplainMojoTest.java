package io.github.kafkak3s.mojo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.mockito.Mockito.when;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.lint.RulePages;
import io.github.kafkak3s.operations.runbook.AgentVariant;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.inject.Inject;
import org.apache.maven.api.plugin.testing.Basedir;
import org.apache.maven.api.plugin.testing.InjectMojo;
import org.apache.maven.api.plugin.testing.MojoExtension;
import org.apache.maven.api.plugin.testing.MojoTest;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.project.MavenProject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that {@code explain} prints the pages for the mode of the project's cluster. */
@MojoTest
@Basedir("src/test/resources/goals")
class ExplainMojoTest extends GitProjectCases {
  /** A cluster with the pages' example names, so that their commands are printed unchanged. */
  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka, namespace: kafka}
      spec:
        version: 4.3.1
        nodePools: {kafka: {replicas: 3, storage: {size: 10Gi}}}
      """;

  private static final Pattern COMMAND = Pattern.compile("kubectl [^`\n]*");

  @Inject
  private MojoExecution execution;

  private ExplainMojo explain;

  @BeforeEach
  void configureExplain(@InjectMojo(goal = "explain", pom = "pom.xml") ExplainMojo goal)
      throws Exception {
    explain = goal;
    MojoExtension.setVariableValueToObject(explain, "project", new MavenProject());
    when(execution.getExecutionId()).thenReturn(PomConfiguration.CLI_EXECUTION_ID);
    when(explain.getLog().isInfoEnabled()).thenReturn(true);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void printsEveryCommandOfTheClustersMode(boolean hasAgent) throws Exception {
    writeKafkaYaml("  agent: " + hasAgent + "\n");
    run(generate);
    for (String file :
        CaseFiles.readFiles(CaseFiles.repositoryRoot().resolve("docs/agent")).keySet()) {
      String name = file.replace(".md", "");
      String page = hasAgent
          ? AgentVariant.read(name, RulePages::readPage).orElseThrow()
          : RulePages.readPage(file).orElseThrow();
      String printed = explain(name);
      assertEquals(
          page.lines().findFirst(),
          printed.lines().filter(line -> line.startsWith("# ")).findFirst());
      assertLinesMatch(withPlaceholdersAsWildcards(commands(printed)), commands(page), name);
    }
  }

  @Test
  void linksToTheAgentVariantOnlyIfASelectedClusterHasTheAgent() throws Exception {
    writeKafkaYaml("""
          agent: false
        environments:
          plain: {}
          guarded: {metadata: {namespace: guarded}, spec: {agent: true}}
        """);
    assertTrue(explain("power-cut").contains("With the agent, see"));

    MojoExtension.setVariableValueToObject(explain, "environment", "plain");
    String page = explain("power-cut");

    assertFalse(page.contains("With the agent, see"), page);
    assertTrue(page.contains("If all nodes lose power"), page);
  }

  @Test
  void printsAgentVariantOnRequest() throws Exception {
    writeKafkaYaml("  agent: false\n");
    assertFalse(explain("power-cut").contains("elect-leaders"));
    assertTrue(explain("agent/power-cut").contains("elect-leaders"));
  }

  @Test
  void printsMainPageUntilOneOfDifferentEnvironmentsIsSelected() throws Exception {
    writeKafkaYaml("""
          agent: false
        environments:
          dev: {}
          prod: {spec: {agent: true}}
        """);
    assertFalse(explain("power-cut").contains("elect-leaders"));
    MojoExtension.setVariableValueToObject(explain, "environment", "prod");
    assertTrue(explain("power-cut").contains("elect-leaders"));
  }

  private void writeKafkaYaml(String moreFields) throws Exception {
    Files.writeString(directory.resolve("kafka.yaml"), KAFKA_YAML + moreFields);
  }

  private String explain(String page) throws Exception {
    MojoExtension.setVariableValueToObject(explain, "page", page);
    return run(explain);
  }

  private static List<String> withPlaceholdersAsWildcards(List<String> commands) {
    return commands.stream()
        .map(command -> Pattern.quote(command).replaceAll("<[a-z-]+>", "\\\\E\\\\S+\\\\Q"))
        .toList();
  }

  private static List<String> commands(String page) {
    return COMMAND.matcher(page).results().map(MatchResult::group).toList();
  }
}
