package io.github.kafkak3s.compiler;

import static io.github.kafkak3s.compiler.ReleasedProjects.addSpecFields;
import static io.github.kafkak3s.compiler.ReleasedProjects.compileProject;
import static io.github.kafkak3s.compiler.ReleasedProjects.editKafkaYaml;
import static io.github.kafkak3s.compiler.ReleasedProjects.findingsOf;
import static io.github.kafkak3s.compiler.ReleasedProjects.generate;
import static io.github.kafkak3s.compiler.ReleasedProjects.writeReleasedProject;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ClusterNode;
import io.github.kafkak3s.compiler.upgrade.OutdatedParts;
import io.github.kafkak3s.compiler.upgrade.UpgradeNotes;
import io.github.kafkak3s.compiler.version.Level;
import io.github.kafkak3s.compiler.version.OutputVersions;
import io.github.kafkak3s.core.diagnostics.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the bundles with {@code agent: false}, and the switch in both directions. */
class WithoutAgentTest {
  private static final String WITHOUT_AGENT = "agent: false";
  private static final Pattern TRACE_OF_AGENT = Pattern.compile(
      "javaagent|/node\\.jar|node\\.jar:|kafkak3s\\.node|-Dkafka-k3s\\.\\w+=true|: 9309|kafka-k3s-usage|kafka_node_|/tmp/readiness|peer-hosts");

  @TempDir
  private Path project;

  @Test
  void smallestBundleIsShortText() throws IOException {
    copyGoldenProject("without-agent");

    String bundle = String.join("", generate(project, UpgradeScope.NONE).values());

    assertFalse(bundle.contains("binaryData"));
    assertTrue(bundle.length() <= 25_000, bundle.length() + " characters");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"single", "secured", "dedicated", "kafka-3.9", "confluent-image", "own-certificate"
      })
  void changesNoKafkaPropertyExceptTheAuthorizer(String name) throws IOException {
    copyGoldenProject(name);
    List<ClusterNode> withAgent = cluster().nodes();
    addSpecFields(project, WITHOUT_AGENT);

    assertNoTraceOfAgent(generate(project, UpgradeScope.NONE));
    assertEquals(withAgent, cluster().nodes());
    OutputVersions versions = compileProject(project).versionsOf(cluster());
    assertEquals(List.of(), UpgradeNotes.limitations(cluster(), versions));
    assertFalse(new OutdatedParts(cluster(), versions).hasOlderPodDefaults());
  }

  @Test
  void certManagerLeavesYearsForARestart() throws IOException {
    copyGoldenProject("cert-manager");
    addSpecFields(project, WITHOUT_AGENT);

    assertTrue(generate(project, UpgradeScope.NONE).toString().contains("renewBefore: 43800h"));
  }

  @Test
  void oauthNeedsAgent() throws IOException {
    copyGoldenProject("oauth");
    addSpecFields(project, WITHOUT_AGENT);

    assertEquals(
        Set.of("KK0021"),
        findingsOf(project).stream().map(each -> each.rule().id()).collect(Collectors.toSet()));
  }

  @ParameterizedTest
  @CsvSource({"topics-and-users, 1", "end-to-end, 7", "dns-outages, 12", "space-guard, 14"})
  void releasedBundleSwitchesOffAndOnWithOneCommitEach(String name, int level) throws IOException {
    ReleasedBundle bundle = new ReleasedBundle(name, Level.ofNumber(level));
    writeReleasedProject(bundle, project);
    Map<String, String> upgraded = generate(project, UpgradeScope.PROGRAMS_AND_PODS);
    Map<String, String> released = writeReleasedProject(bundle, project);

    addSpecFields(project, WITHOUT_AGENT);
    Map<String, String> off = generate(project, UpgradeScope.NONE);
    assertNoTraceOfAgent(off);
    assertEquals(agentFilesOf(released), agentFilesOf(off), "old pods still mount these");

    editKafkaYaml(project, text -> text.replace(WITHOUT_AGENT, "agent: true"));
    assertEquals(upgraded, generate(project, UpgradeScope.PROGRAMS));
  }

  @Test
  void deletedConfigMapsOfAgentStayDeleted() throws IOException {
    writeReleasedProject(new ReleasedBundle("space-guard", Level.AGENT_HEALTH), project);
    addSpecFields(project, WITHOUT_AGENT);
    List<String> files = agentFilesOf(generate(project, UpgradeScope.NONE));
    assertEquals(3, files.size());
    for (String file : files) {
      Files.delete(project.resolve("deploy").resolve(file));
    }

    assertEquals(List.of(), agentFilesOf(generate(project, UpgradeScope.NONE)));
  }

  /** The pods of defaults version 6 have no copy of the jar. */
  @Test
  void defaultsVersionSixMustUpgradeFirst() throws IOException {
    writeReleasedProject(new ReleasedBundle("drill", Level.READINESS_AGENT), project);
    addSpecFields(project, WITHOUT_AGENT);

    assertEquals(
        List.of("agent: false needs newer pod defaults, which this change cannot apply"),
        findingsOf(project).stream().map(Finding::message).toList());
  }

  private void copyGoldenProject(String name) throws IOException {
    Files.copy(
        CaseFiles.groupDirectory(GoldenBundles.GROUP).resolve(name).resolve("kafka.yaml"),
        project.resolve("kafka.yaml"));
  }

  private Cluster cluster() {
    return compileProject(project).clusters().values().iterator().next();
  }

  private static List<String> agentFilesOf(Map<String, String> files) {
    return files.keySet().stream().filter(name -> name.contains("-node")).toList();
  }

  private static void assertNoTraceOfAgent(Map<String, String> files) {
    files.forEach((name, text) -> assertEquals(
        List.of(),
        TRACE_OF_AGENT.matcher(text).results().map(MatchResult::group).toList(),
        name));
  }
}
