package io.github.kafkak3s.mojo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.mockito.Mockito.clearInvocations;
import static org.mockito.Mockito.mockingDetails;
import static org.mockito.Mockito.when;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.inject.Inject;
import org.apache.maven.api.plugin.testing.Basedir;
import org.apache.maven.api.plugin.testing.InjectMojo;
import org.apache.maven.api.plugin.testing.MojoExtension;
import org.apache.maven.api.plugin.testing.MojoTest;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugin.logging.Log;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code check} on reverted commits in a Git repository, compared with the deployed branch.
 */
@MojoTest
@Basedir("src/test/resources/goals")
@Tag("slow")
class RevertedCommitTest {
  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka}
      spec:
        version: 4.2.1
        bootstrap: false
        nodePools:
          kafka: {replicas: 1, storage: {size: 10Gi}}
      """;

  @Inject
  private Log log;

  @Inject
  private MavenSession session;

  @TempDir
  private Path directory;

  @BeforeEach
  void initGitRepository() throws Exception {
    when(session.getExecutionRootDirectory()).thenReturn(directory.toString());
    git("init", "-q", "-b", "main");
    git("config", "user.name", "test");
    git("config", "user.email", "test@example.org");
    Files.writeString(directory.resolve(".gitignore"), "target\n");
  }

  @Test
  void rejectsRevertedScaleUp(
      @InjectMojo(goal = "generate", pom = "pom.xml") GenerateMojo generate,
      @InjectMojo(goal = "check", pom = "pom.xml") CheckMojo check)
      throws Exception {
    commit(generate, KAFKA_YAML);
    commit(generate, KAFKA_YAML.replace("replicas: 1", "replicas: 3"));
    revert();
    assertEquals(List.of("KK9504", "KK9505", "KK9510"), rejectedRuleIds(check));

    // Restore the deployed manifests, as the error message of the check goal suggests.
    git("restore", "--source=main", "deploy");
    assertThrows(MojoFailureException.class, () -> runGoal(generate));
    MojoExtension.setVariableValueToObject(
        generate, "accept", Set.of("KK9504", "KK9505", "KK9510"));
    runGoal(generate);
    git("add", "-A");
    git("commit", "-qm", "Remove two nodes");
    assertEquals(List.of(), rejectedRuleIds(check));

    // Accepting one revert of a scale-up must not automatically accept a later revert.
    git("checkout", "-q", "main");
    git("merge", "-q", "revert");
    MojoExtension.setVariableValueToObject(generate, "accept", Set.of());
    commit(generate, KAFKA_YAML.replace("replicas: 1", "replicas: 3"));
    revert();
    assertTrue(rejectedRuleIds(check).contains("KK9505"));
  }

  @Test
  void rejectsDrainAndRemovalInOnePullRequest(
      @InjectMojo(goal = "generate", pom = "pom.xml") GenerateMojo generate,
      @InjectMojo(goal = "check", pom = "pom.xml") CheckMojo check)
      throws Exception {
    String three = KAFKA_YAML
        .replace("  version:", "  validatingAdmissionPolicy: true\n  version:")
        .replace("bootstrap: false", "bootstrap: true")
        .replace("replicas: 1", "replicas: 3, firstNodeId: 0");
    String four =
        three + "    more: {roles: [broker], replicas: 1, firstNodeId: 9, storage: {size: 10Gi}}\n";
    commit(generate, four);
    git("checkout", "-q", "-b", "removal");
    commit(generate, four + "  drain: [kafka-more-0]\n");
    commit(generate, three);
    assertEquals(List.of("KK9505"), rejectedRuleIds(check));

    git("branch", "-f", "main", "HEAD~1");
    assertEquals(List.of(), rejectedRuleIds(check));
  }

  @Test
  void rejectsRevertedUpgrade(
      @InjectMojo(goal = "generate", pom = "pom.xml") GenerateMojo generate,
      @InjectMojo(goal = "check", pom = "pom.xml") CheckMojo check)
      throws Exception {
    commit(generate, KAFKA_YAML);
    commit(generate, KAFKA_YAML.replace("4.2.1", "4.3.1"));
    revert();
    assertEquals(List.of("KK9511"), rejectedRuleIds(check));
  }

  @Test
  void rejectsRevertedDiskResize(
      @InjectMojo(goal = "generate", pom = "pom.xml") GenerateMojo generate,
      @InjectMojo(goal = "check", pom = "pom.xml") CheckMojo check)
      throws Exception {
    commit(generate, KAFKA_YAML);
    MojoExtension.setVariableValueToObject(generate, "accept", Set.of("KK9501"));
    commit(generate, KAFKA_YAML.replace("10Gi", "50Gi"));
    revert();
    assertEquals(List.of("KK9506"), rejectedRuleIds(check));
  }

  /**
   * Covers the case in which the API server has rejected the revert of a scale-up, but the revert
   * is already merged into the deployed Git branch.
   */
  @Test
  void explainsHowToAcceptAlreadyCommittedRevert(
      @InjectMojo(goal = "generate", pom = "pom.xml") GenerateMojo generate) throws Exception {
    String guarded =
        KAFKA_YAML.replace("  version:", "  validatingAdmissionPolicy: true\n  version:");
    commit(generate, guarded);
    commit(generate, guarded.replace("replicas: 1", "replicas: 3"));
    revert();
    Set<String> rules = Set.of("KK9504", "KK9505", "KK9510");
    MojoExtension.setVariableValueToObject(generate, "accept", rules);
    clearInvocations(log);
    runGoal(generate);
    String advice = loggedLines("warn").stream()
        .filter(line -> line.startsWith("kafka-k3s.accept=KK9504,KK9505 has no effect, "))
        .findFirst()
        .orElseThrow();
    Matcher command =
        Pattern.compile(": git restore --source=(\\w+\\^) deploy; mvn ").matcher(advice);
    assertTrue(command.find(), advice);
    git("restore", "--source=" + command.group(1), "deploy");
    runGoal(generate);
    assertTrue(Files.readString(directory.resolve("deploy/kafka/kafka-statefulset.yaml"))
        .contains("kafka-k3s/accepted: KK9504 KK9505"));
  }

  private void commit(GenerateMojo generate, String text) throws Exception {
    Files.writeString(directory.resolve("kafka.yaml"), text);
    runGoal(generate);
    git("add", "-A");
    git("commit", "-qm", "Change");
  }

  private void revert() throws Exception {
    git("branch", "-f", "revert");
    git("checkout", "-q", "revert");
    git("revert", "--no-edit", "HEAD");
  }

  /** Returns the sorted ids of the rules that reject the change. */
  private List<String> rejectedRuleIds(CheckMojo check) throws Exception {
    MojoExtension.setVariableValueToObject(check, "base", "main");
    clearInvocations(log);
    try {
      runGoal(check);
    } catch (MojoFailureException e) {
      assertTrue(
          e.getMessage().contains(": git restore --source=main deploy; mvn "), e.getMessage());
    }
    return loggedLines("error").stream()
        .filter(line -> line.contains(": error KK"))
        .map(line -> line.replaceAll("main:deploy/kafka/\\S+: error (KK\\d+).*", "$1"))
        .sorted()
        .toList();
  }

  private void runGoal(AbstractMojo goal) throws Exception {
    MojoExtension.setVariableValueToObject(
        goal, "file", directory.resolve("kafka.yaml").toFile());
    MojoExtension.setVariableValueToObject(
        goal, "outputDirectory", directory.resolve("deploy").toFile());
    if (goal instanceof GenerateMojo) {
      MojoExtension.setVariableValueToObject(goal, "skipLint", true);
    }
    goal.execute();
  }

  private List<String> loggedLines(String level) {
    return mockingDetails(log).getInvocations().stream()
        .filter(call -> call.getMethod().getName().equals(level))
        .map(call -> call.getArguments()[0].toString())
        .toList();
  }

  private void git(String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of("git"));
    command.addAll(Arrays.asList(arguments));
    Process git = new ProcessBuilder(command)
        .directory(directory.toFile())
        .redirectErrorStream(true)
        .start();
    String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, git.waitFor(), () -> command + ": " + output);
  }
}
