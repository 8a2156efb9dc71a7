package io.github.kafkak3s.mojo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.GoldenFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.maven.api.plugin.testing.Basedir;
import org.apache.maven.api.plugin.testing.MojoExtension;
import org.apache.maven.api.plugin.testing.MojoTest;
import org.apache.maven.plugin.MojoFailureException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the plans of {@code plan}, {@code generate} and {@code check} on the example project. */
@MojoTest
@Basedir("src/test/resources/goals")
class PlanGoalsTest extends GitProjectCases {
  @BeforeEach
  void copyExample() throws IOException {
    Files.copy(
        CaseFiles.repositoryRoot().resolve("example-project/kafka.yaml"),
        directory.resolve("kafka.yaml"));
  }

  @Test
  void allThreeGoalsPrintTheDocumentedPlanOfAMixedChange() throws Exception {
    commitToMain();
    edit(
        "orders.created: {partitions: 6}",
        "orders.created: {partitions: 6, config: {retention.ms: 1d}}\n    orders.returned: {partitions: 3}");
    edit(
        "shop: {writes: [orders.created]}",
        "shop: {writes: [orders.created, orders.returned]}\n    audit: {reads: [orders.billed]}");
    edit("num.partitions: 6", "num.partitions: 6\n    compression.type: zstd");
    Map<String, String> manifests = CaseFiles.readFiles(directory.resolve("deploy"));

    String sections = sectionsOf(run(plan));
    assertEquals(manifests, CaseFiles.readFiles(directory.resolve("deploy")));
    assertEquals(sections, sectionsOf(run(generate)));
    assertEquals(sections, sectionsOf(run(plan)), "the edits are still uncommitted");
    assertEquals(sections, sectionsOf(run(check)));

    Path expected = CaseFiles.groupDirectory("plan");
    GoldenFiles.assertFileMatches(expected.resolve("mixed-change.md"), report("plan.md"));
    GoldenFiles.assertFileMatches(
        expected.resolve("mixed-change.json"), GoldenFiles.compactJson(report("plan.json")));
    assertTrue(
        Files.readString(CaseFiles.repositoryRoot().resolve("docs/plan.md")).contains(sections),
        "docs/plan.md must show:\n" + sections);
  }

  @Test
  void planStatesWhatAPowerCutLosesOnceSyncingIsOff() throws Exception {
    commitToMain();
    edit("num.partitions: 6", "num.partitions: 6\n    log.flush.interval.messages: 10000");

    String output = run(plan);

    assertTrue(
        output.contains("Weakens guarantees\n  ~ cluster  a power cut of all nodes loses"), output);
    assertTrue(output.contains("0 to add, 1 to change"), output);
    assertTrue(report("plan.json").contains("\"section\": \"guarantees\""));
  }

  @Test
  void runWithoutChangePrintsOneLine() throws Exception {
    commitToMain();
    for (AbstractGoalMojo goal : List.of(plan, generate, check)) {
      String output = run(goal);
      assertEquals(1, output.lines().count(), output);
      assertTrue(report("plan.md").contains("No changes for `orders`"));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{orders: {partitions: 12}}",
        "{a: {partitions: 6}, b: {partitions: 6, config: {cleanup.policy: [compact, delete]}}}",
        "{a: {partitions: 12}, b: {config: {cleanup.policy: compact}}, c: {state: absent}}"
      })
  void warnsUntilTopicsFitTheirVolumes(String topics) throws Exception {
    Files.writeString(directory.resolve("kafka.yaml"), """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka}
        spec:
          version: 4.3.1
          nodePools: {kafka: {replicas: 3, storage: {size: 10Gi}}}
          topics: %s
        """.formatted(topics));
    commitToMain();
    for (AbstractGoalMojo goal : List.of(generate, check)) {
      String output = runInNewBuild(goal);
      assertTrue(output.contains("can grow to 20168 MiB"), output);
      assertTrue(
          output.contains("log.retention.bytes=268435456 and log.segment.bytes=89128960"), output);
    }
    edit(
        "\nspec:",
        "\nspec:\n  config: {log.retention.bytes: 268435456, log.segment.bytes: 89128960}");
    MojoExtension.setVariableValueToObject(generate, "accept", Set.of("KK9517"));
    assertFalse(runInNewBuild(generate).contains("can grow to"));
  }

  /** The goals share a Maven session, which remembers the warnings that it has printed. */
  private String runInNewBuild(AbstractGoalMojo goal) throws Exception {
    goal.module().session().getRequest().getData().clear();
    return run(goal);
  }

  @Test
  void hasNoPlanIfCiBuildLacksItsBase() throws Exception {
    commitToMain();
    for (String variable : List.of("GITHUB_BASE_REF", "CI_MERGE_REQUEST_DIFF_BASE_SHA", "CI")) {
      MojoExtension.setVariableValueToObject(plan, "variables", Map.of(variable, "unfetched"));
      assertFalse(run(plan).contains("No changes"));
      assertTrue(report("plan.md").contains("**There is no plan**"));
      assertTrue(report("plan.json").contains("\"base\": null"));
    }
  }

  @Test
  void listsRemovedBackupVolumeAsDeletion() throws Exception {
    Files.writeString(
        directory.resolve("pvc.yaml"),
        "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: backups, namespace: orders}}");
    String backup = "\n  backup: {repository: 'pvc:backups/kafka'}\n  extraManifests: [pvc.yaml]";
    edit("\nspec:", "\nspec:" + backup);
    commitToMain();
    edit(backup, "");
    String output = run(plan);
    assertTrue(output.contains("Deletes records\n  - PersistentVolumeClaim backups"), output);
  }

  @Test
  void plansNewClusterWithoutGit() throws Exception {
    assertTrue(run(plan).contains("+ topic orders.created"));
    assertFalse(Files.exists(directory.resolve("deploy")));
  }

  @Test
  void writesPlanOfRejectedChange() throws Exception {
    commitToMain();
    edit("created: {partitions: 6}", "created: {partitions: 2}");
    for (AbstractGoalMojo goal : List.of(plan, generate, check)) {
      Files.delete(directory.resolve("target/kafka-k3s/plan.md"));
      assertThrows(MojoFailureException.class, goal::execute);
      String markdown = report("plan.md");
      assertTrue(markdown.contains("**The build failed.**"), markdown);
      assertTrue(markdown.contains("partitions 6 -> 2") && markdown.contains("KK9507"), markdown);
    }
  }

  @Test
  void replacesEarlierPlanIfKafkaYamlIsInvalid() throws Exception {
    commitToMain();
    edit("topics:", "topcis:");
    assertThrows(MojoFailureException.class, check::execute);
    assertTrue(report("plan.md").contains("**There is no plan**"));
    assertFalse(report("plan.json").contains("orders.created"));
  }

  @Test
  void showsAddedAndRemovedEnvironments() throws Exception {
    edit("spec:", "environments:\n  prod: {}\n  old: {metadata: {namespace: old}}\nspec:");
    commitToMain();
    edit("old: {metadata: {namespace: old}}", "new: {metadata: {namespace: new}}");
    git("rm", "-rq", "deploy/old");
    run(generate);

    String output = run(check);
    assertTrue(
        output.contains("Plan for old, compared with main\n\nDeletes records\n  - cluster"),
        output);
    assertTrue(output.contains("Plan for new,"), "untracked files count as new: " + output);
    assertFalse(output.contains("Plan for prod"), output);
  }

  private static String sectionsOf(String output) {
    return output.substring(output.indexOf("Deletes records"), output.indexOf("Manual steps"));
  }
}
