package io.github.kafkak3s.mojo;

import static io.github.kafkak3s.TextAssertions.assertContainsAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.mockito.Mockito.when;

import io.github.kafkak3s.CaseFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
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
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that {@code upgrade} and {@code explain} print the known bugs of released bundles. */
@MojoTest
@Basedir("src/test/resources/goals")
class KnownBugsTest extends GitProjectCases {
  private static final String KEEP_VERSIONS = "\nspec:\n  automaticUpgrades: false\n";

  @Inject
  private MojoExecution execution;

  private UpgradeMojo dryRun;
  private ExplainMojo explain;

  @BeforeEach
  void configureDryRunAndExplain(
      @InjectMojo(goal = "upgrade", pom = "pom.xml") UpgradeMojo upgradeGoal,
      @InjectMojo(goal = "explain", pom = "pom.xml") ExplainMojo explainGoal)
      throws Exception {
    dryRun = upgradeGoal;
    explain = explainGoal;
    MojoExtension.setVariableValueToObject(dryRun, "project", new MavenProject());
    MojoExtension.setVariableValueToObject(dryRun, "upgradeDryRun", true);
    MojoExtension.setVariableValueToObject(explain, "project", new MavenProject());
    when(execution.getExecutionId()).thenReturn(PomConfiguration.CLI_EXECUTION_ID);
    when(explain.getLog().isInfoEnabled()).thenReturn(true);
  }

  static Stream<Arguments> releasedBundles() throws IOException {
    Path table = CaseFiles.repositoryRoot()
        .resolve("kafka-k3s-maven-plugin/src/test/resources/known-bugs/released-bundles.txt");
    return Stream.of(Files.readString(table).split("\\R== "))
        .skip(1)
        .map(section -> section.lines().toList())
        .map(lines -> Arguments.of(lines.get(0), lines.subList(1, lines.size())));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("releasedBundles")
  void dryRunPrintsEachRiskWithItsStep(String fixture, List<String> expected) throws Exception {
    copyReleasedCase(fixture);

    assertDryRunPrints(expected);
  }

  /** No fixture has one node without the agent, so this test renders one with the old defaults. */
  @Test
  void dryRunWarnsAboutTheFirstControllerOnlyAfterAScaleUp() throws Exception {
    writeNewCluster("automaticUpgrades: false\nbootstrap: false");
    run(generate);
    Path set = directory.resolve("deploy/kafka/kafka-statefulset.yaml");
    Files.writeString(
        set, Files.readString(set).replaceFirst("(kafka-k3s/defaults: )\"\\d+\"", "$1\"15\""));
    commitToMain();
    assertFalse(run(dryRun).contains("forms a second cluster"));
    edit("replicas: 1", "replicas: 3");
    generateAndCommit();

    assertDryRunPrints(List.of("forms a second cluster | Never start it on an empty disk"));
  }

  @Test
  void dryRunMentionsTheHeapPatchOnlyIfTheProvisionerIsPatched() throws Exception {
    copyReleasedCase("unmodified-kafka");
    assertFalse(run(dryRun).contains("KAFKA_JMX_OPTS"));
    edit("\nspec:\n", KEEP_VERSIONS + """
          patches:
            - target: {kind: Deployment, name: kafka-provision}
              patch: [{op: add, path: /spec/template/spec/containers/0/resources/limits/memory, value: 512Mi}]
        """);
    generateAndCommit();

    assertDryRunPrints(List.of("removes KAFKA_JMX_OPTS | Copy the patch again"));
  }

  @Test
  void dryRunWarnsAboutTopicsThatDoNotSync() throws Exception {
    copyReleasedCase("partial-failures");
    edit("\nspec:\n", KEEP_VERSIONS);
    edit("config: {", "config: {log.flush.interval.messages: 1000, ");
    edit(", powerCut: true", "");
    generateAndCommit();

    assertDryRunPrints(List.of("In a topic that does not sync | start all nodes together"));
  }

  @Test
  void reviewOfOldAccessOutlastsTheUpgrade() throws Exception {
    copyReleasedCase("overload");
    MojoExtension.setVariableValueToObject(dryRun, "upgradeDryRun", false);
    MojoExtension.setVariableValueToObject(dryRun, "restartKafka", true);
    run(dryRun);
    commit();

    String output = run(dryRun);

    assertContainsAll(output, "was a super user", "does not sync its writes");
    assertFalse(output.contains("Limitations of"), output);
  }

  @ParameterizedTest
  @CsvSource({
    "power-cut, replace-a-disk, 1. Keep the broker with the lost disk down",
    "unmodified-kafka, replace-a-disk, Keep it down while replicated partitions are offline",
    "unmodified-kafka, clocks, Restart it all the same",
    "lost-server, power-cut, do not change min.insync.replicas",
    "dns-outages, damaged-disks, Do not replace a damaged disk until",
    "dns-outages, rebuild-k3s, Never combine the directories",
    "with-agent, full-disks, a restart on a full disk can erase"
  })
  void explainWarnsAboveARunbookThatTheBundleAffects(String fixture, String page, String step)
      throws Exception {
    copyReleasedCase(fixture);

    String warning = explainPage(page).split("\n# ", 2)[0];

    assertContainsAll(warning, "Warning: deploy/kafka is outdated", step, "upgrade.dryRun");
  }

  @Test
  void explainDoesNotWarnAboutBugsOfOtherRunbooks() throws Exception {
    copyReleasedCase("with-agent");

    assertTrue(explainPage("replace-a-disk").startsWith("# "));
  }

  @Test
  void explainPrintsTheRunbookAlthoughKafkaYamlHasErrors() throws Exception {
    copyReleasedCase("power-cut");
    edit("replicas: 3", "replicas: many");

    assertContainsAll(explainPage("power-cut"), "was not checked for known", "# After a power cut");
  }

  @Test
  void newBundleWithoutBootstrapIsNotTakenForAnOldOne() throws Exception {
    writeNewCluster("bootstrap: false");
    commitToMain();

    String output = run(dryRun);

    for (String note : List.of("CODEOWNERS", "DNS domain", "Known bugs", "Limitations")) {
      assertFalse(output.contains(note), output);
    }
    assertTrue(explainPage("power-cut").startsWith("# "));
  }

  private void writeNewCluster(String field) throws IOException {
    Files.writeString(directory.resolve("kafka.yaml"), """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka}
        spec:
          version: 4.3.1
          agent: false
          nodePools:
            kafka: {replicas: 1, storage: {size: 10Gi}}
        """ + field.indent(2));
  }

  private void generateAndCommit() throws Exception {
    run(generate);
    commit();
  }

  private String explainPage(String page) throws Exception {
    MojoExtension.setVariableValueToObject(explain, "page", page);
    return run(explain);
  }

  /** Asserts that the two parts of each line, a risk and a step, appear in one list item. */
  private void assertDryRunPrints(List<String> expected) throws Exception {
    String output = run(dryRun).replaceAll("\"(-D\\S+)\"", "$1");
    List<String> items = listItemsWithHeadings(output);
    List<String> missing = expected.stream()
        .filter(line -> items.stream()
            .noneMatch(item -> Stream.of(line.split(" \\| ")).allMatch(item::contains)))
        .toList();
    assertEquals(List.of(), missing, output);
  }

  private static List<String> listItemsWithHeadings(String output) {
    List<String> items = new ArrayList<>();
    for (String list : output.split("\n(?! )")) {
      String[] parts = list.split("\n {2}\\* ");
      Stream.of(parts).skip(1).forEach(item -> items.add(parts[0] + "\n" + item));
    }
    return items;
  }
}
