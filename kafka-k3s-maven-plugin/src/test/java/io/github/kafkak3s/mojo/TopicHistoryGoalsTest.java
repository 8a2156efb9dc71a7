package io.github.kafkak3s.mojo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.previous.BundleFiles;
import io.github.kafkak3s.manifests.bundle.ManifestFile;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.maven.api.plugin.testing.Basedir;
import org.apache.maven.api.plugin.testing.MojoExtension;
import org.apache.maven.api.plugin.testing.MojoTest;
import org.apache.maven.plugin.MojoFailureException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests retention requests and merges with real Git. */
@MojoTest
@Basedir("src/test/resources/goals")
class TopicHistoryGoalsTest extends GitProjectCases {
  private static final String LEDGER = "ledger: {config: {retention.ms: 30d}}";
  private static final String OTHER = "other: {}";

  @Test
  void uncommittedEditsGiveTheBundleOfTheLastEdit() throws Exception {
    for (int seed = 0; seed < Integer.getInteger("kafka-k3s.editSeeds", 3); seed++) {
      Random random = new Random(seed);
      declare(randomTopics(random));
      commitToMain();
      for (int edits = 0; edits < 3; edits++) {
        declare(randomTopics(random));
        run(generate);
      }
      Map<String, String> afterAllEdits = manifests();
      git("restore", "deploy");
      run(generate);
      assertEquals(manifests(), afterAllEdits, "seed " + seed);
    }
  }

  /** Sets every limit, because removing one needs an acceptance, which the manifests record. */
  private static String[] randomTopics(Random random) {
    return IntStream.range(0, 30)
        .filter(topic -> random.nextInt(6) > 0)
        .mapToObj(topic -> "t" + topic + ": "
            + (random.nextInt(6) == 0
                ? "{state: absent}"
                : "{replicationFactor: %s, config: {cleanup.policy: %s, retention.ms: %sd, retention.bytes: %s0Mi}}"
                    .formatted(
                        1 + 2 * random.nextInt(2),
                        List.of("delete", "compact").get(random.nextInt(2)),
                        1 + random.nextInt(3),
                        1 + random.nextInt(2))))
        .toArray(String[]::new);
  }

  @Test
  void undoneEditLeavesNothingAndPrintsTheConfirmingCommand() throws Exception {
    declare("ledger: {}");
    commitToMain();
    Map<String, String> committed = manifests();
    declare(LEDGER);
    run(generate);
    declare("ledger: {}");
    String output = run(generate);
    assertEquals(committed, manifests());

    confirm(output.replaceFirst("(?s).*deleteRecords=([^\"]+)\".*", "$1"));
    assertTrue(requests().contains("replaces ledger time=2592000000 "), requests());
    declare("ledger: {partitions: 9}", OTHER);
    for (AbstractGoalMojo goal : List.of(generate, plan, check)) {
      assertEquals(goal != generate, run(goal).contains("Deletes records"));
    }

    declare("ledger: {partitions: 9, config: {retention.ms: 8d}}", OTHER);
    assertTrue(run(generate).contains("deleteRecords=ledger:time=2592000000"));
    assertEquals("", requests());
  }

  @Test
  void requestsNothingBeforeTheFirstCommit() throws Exception {
    git("init", "-q");
    declare(LEDGER);
    run(generate);
    edit("30d", "1d");
    run(generate);
    assertEquals("", requests());
  }

  @Test
  void comparesWithOutputDirectoryIfGitIgnoresIt() throws Exception {
    git("init", "-q");
    Files.writeString(directory.resolve(".gitignore"), "deploy\n");
    declare(LEDGER);
    run(generate);
    edit("30d", "1d");
    run(generate);
    assertNotEquals("", requests());
  }

  @Test
  void rejectsConfirmationWithoutEffect() throws Exception {
    declare(LEDGER);
    commitToMain();
    for (String value : List.of(
        "ledger",
        "ledger:time=3m",
        "ledger:age=-1",
        "legder:time=-1",
        "ledger:time=30d",
        "ledger:versions=-1",
        "ledger:size=1d")) {
      assertThrows(MojoFailureException.class, () -> confirm(value), value);
    }
    assertEquals("", requests());
  }

  @Test
  void sameReductionAfterRevertIsANewRequest() throws Exception {
    declare(LEDGER);
    commitToMain();
    commitEdits("30d", "1d");
    String first = requests();
    git("revert", "--no-edit", "HEAD");
    commitEdits("30d", "1d");
    assertNotEquals(first, requests());
    assertNotEquals("", requests());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ledger: {}",
        "ledger: {config: {retention.ms: 7d}}",
        "ledger: {config: {cleanup.policy: compact}}"
      })
  void documentedRevertRequestsNothing(String original) throws Exception {
    declare(original);
    commitToMain();
    declare("ledger: {config: {cleanup.policy: delete, retention.ms: -1, retention.bytes: -1}}");
    commitEdits();
    MojoExtension.setVariableValueToObject(generate, "accept", Set.of("KK9522"));

    String output = revertAsDocumented();

    assertEquals("", requests());
    assertTrue(output.contains("until you confirm it"), output);
  }

  @Test
  void revertOfOwnRetentionSaysThatAcceptingIsHeld() throws Exception {
    declare("ledger: {}");
    commitToMain();
    commitEdits("ledger: {}", "ledger: {config: {retention.ms: 90d}}");
    startRevert();

    assertThrows(MojoFailureException.class, () -> run(generate));

    assertTrue(loggedText().contains("KK9522"), loggedText());
    assertTrue(loggedText().contains("the provisioner will hold this change"), loggedText());
  }

  @Test
  void documentedRevertDeletesNoTopic() throws Exception {
    declare("ledger: {state: absent}");
    commitToMain();
    commitEdits("{state: absent}", "{}");

    String output = revertAsDocumented();

    assertFalse(output.contains("Deletes records"), output);
    assertTrue(manifests().toString().contains("topic ledger absent guarded id=reverted"));
  }

  /** Returns the output of generate. The new commit must pass check against the reverted commit. */
  private String revertAsDocumented() throws Exception {
    startRevert();
    String output = run(generate);
    commit();
    run(check);
    return output;
  }

  private void startRevert() throws Exception {
    git("checkout", "-qb", "revert");
    git("revert", "--no-commit", "HEAD");
    git("restore", "--staged", "--worktree", "--source=HEAD", "deploy");
  }

  @Test
  void conflictWithAcceptedRemovalNeedsNoSecondAcceptance() throws Exception {
    declare(LEDGER, OTHER);
    commitToMain();
    git("branch", "second");
    MojoExtension.setVariableValueToObject(generate, "accept", Set.of("KK9522"));
    commitEdits(LEDGER, "ledger: {}");
    MojoExtension.setVariableValueToObject(generate, "accept", Set.of());
    String requestOfMain = requests();
    git("checkout", "-q", "second");
    commitEdits(OTHER, OTHER + "\n    ledger.copy: {}");
    git(1, "merge", "main");
    commitEdits();
    assertEquals(requestOfMain, requests());
    assertFalse(run(check).contains("Deletes records"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void conflictWithRevertedIncreaseRequestsNothing(boolean takesOurManifests) throws Exception {
    declare("ledger: {}", OTHER);
    commitToMain();
    commitEdits("ledger: {}", LEDGER);
    git("branch", "older");
    git("revert", "--no-edit", "HEAD");
    git("checkout", "-q", "older");
    commitEdits(OTHER, OTHER + "\n    ledger.copy: {}");
    git(1, "merge", "main");
    if (takesOurManifests) {
      git("checkout", "--ours", "deploy");
    }
    run(generate);
    assertEquals("", requests());
    commit();
    assertFalse(run(check).contains("Deletes records"));
  }

  @ParameterizedTest
  @CsvSource({"'', 0", "acme., 0", "'', 900"})
  void branchesOfTwoTeamsMerge(String company, int otherTopics) throws Exception {
    declare(IntStream.rangeClosed(0, otherTopics)
        .mapToObj(i -> "t" + i + "." + "x".repeat(230) + ": {}")
        .toArray(String[]::new));
    edit("spec:", """
        include:
          - {path: post.yaml, prefixes: [%1$spost.]}
          - {path: vans.yaml, prefixes: [%1$svans.]}
        spec:
          tls: {secret: tls}
          authentication: scram-sha-512
          users: {admin: {reads: ["*"]}}
          backup: {repository: "nfs:nas.example.net:/kafka", whenLost: restore}""".formatted(company));
    List<String> teams = List.of("post", "vans");
    for (String team : teams) {
      writeTeam(company, team, "topics: {@.m: {}}");
    }
    commitToMain();
    Set<String> deployments = new HashSet<>();
    for (String team : teams) {
      git("checkout", "-qb", team, "main");
      writeTeam(
          company,
          team,
          "topics: {@.a: {}, @.m: {replicationFactor: 1, config: {retention.ms: 1d}}, @.z: {}}, users: {@.app: {writes: [@.m]}}");
      commitEdits();
      deployments.add(manifests().get("bus/bus-provision-deployment.yaml"));
    }
    git("merge", "--no-edit", "post");
    assertTrue(run(check).contains("is up to date"));
    assertEquals(2, requests().lines().count());
    assertTrue(deployments.add(manifests().get("bus/bus-provision-deployment.yaml")));
  }

  private void writeTeam(String company, String team, String spec) throws IOException {
    Files.writeString(
        directory.resolve(team + ".yaml"),
        "apiVersion: kafka-k3s/v1\nkind: KafkaTeam\nspec: {" + spec.replace("@", company + team)
            + "}\n");
  }

  private void declare(String... topics) throws IOException {
    Files.writeString(
        directory.resolve("kafka.yaml"), """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: bus, namespace: bus}
        spec:
          version: 4.3.1
          nodePools: {bus: {replicas: 3, storage: {size: 20Gi}}}
          topics:
        """ + String.join("\n", topics).indent(4));
  }

  private void commitEdits(String text, String replacement) throws Exception {
    edit(text, replacement);
    commitEdits();
  }

  private void commitEdits() throws Exception {
    run(generate);
    commit();
  }

  private void confirm(String value) throws Exception {
    MojoExtension.setVariableValueToObject(generate, "deleteRecords", Set.of(value));
    run(generate);
    MojoExtension.setVariableValueToObject(generate, "deleteRecords", Set.of());
  }

  private String requests() throws IOException {
    return new BundleFiles("deploy", ManifestFile.ofEach(manifests()))
        .desiredState().lines(StateLine.Kind.REPLACES).stream()
            .map(StateLine::text)
            .collect(Collectors.joining("\n"));
  }
}
