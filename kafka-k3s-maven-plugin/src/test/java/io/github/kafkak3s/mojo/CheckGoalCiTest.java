package io.github.kafkak3s.mojo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.mockito.Mockito.clearInvocations;
import static org.mockito.Mockito.mockingDetails;
import static org.mockito.Mockito.when;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.GoldenFiles;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import javax.inject.Inject;
import org.apache.maven.api.plugin.testing.Basedir;
import org.apache.maven.api.plugin.testing.InjectMojo;
import org.apache.maven.api.plugin.testing.MojoExtension;
import org.apache.maven.api.plugin.testing.MojoTest;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugin.logging.Log;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code check} on a commit that removes two of three nodes, using the clone layout and
 * variables of each CI system. The expected output is in {@code check/build-servers.txt}.
 */
@Requires(Requirement.POSIX)
@MojoTest
@Basedir("src/test/resources/goals")
@Tag("slow")
class CheckGoalCiTest {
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

  private static final String GITHUB_EVENT_JSON =
      "{\"before\": \"%s\", \"merge_group\": {\"base_sha\": \"%<s\"}, \"repository\": {\"default_branch\": \"main\"}}";

  /** A script that clones a pull request or branch in the same way as actions/checkout. */
  private static final String GITHUB_CLONE_SCRIPT = """
      git init -q .
      git remote add origin "$ORIGIN"
      git fetch -q %s
      git checkout -q --detach "$COMMIT"
      """;

  private static final String GITHUB_SHALLOW =
      GITHUB_CLONE_SCRIPT.formatted("--depth=1 origin $COMMIT");
  private static final String GITHUB_FULL =
      GITHUB_CLONE_SCRIPT.formatted("origin +refs/heads/*:refs/remotes/origin/* $COMMIT");

  /**
   * A script that clones a single branch with depth 20, as the GitLab runner does by default. The
   * Jenkins branch build case uses it too.
   */
  private static final String SINGLE_BRANCH_CLONE_SCRIPT = GITHUB_CLONE_SCRIPT.formatted(
      "--depth=20 origin +refs/heads/feature:refs/remotes/origin/feature");

  private static final String GIT_AUTHOR_VARIABLES =
      "GIT_AUTHOR_NAME=a GIT_AUTHOR_EMAIL=a@example.org GIT_COMMITTER_NAME=a GIT_COMMITTER_EMAIL=a@example.org";

  @Inject
  private Log log;

  @Inject
  private MavenSession session;

  @TempDir
  private Path directory;

  private final Map<String, String> outputs = new LinkedHashMap<>();
  private String commit;
  private String before;
  private CheckMojo check;

  @Test
  void reportsRevertedScaleUpOnEachCiSystem(
      @InjectMojo(goal = "generate", pom = "pom.xml") GenerateMojo generate,
      @InjectMojo(goal = "check", pom = "pom.xml") CheckMojo goal)
      throws Exception {
    check = goal;
    Path work = Files.createDirectory(directory.resolve("origin"));
    runShellScript(work, "git init -q -b main . && git config uploadpack.allowAnySHA1InWant true");
    commit(generate, work, KAFKA_YAML);
    commit(generate, work, KAFKA_YAML.replace("replicas: 1", "replicas: 3"));
    before = runShellScript(work, "git rev-parse HEAD");
    runShellScript(
        work,
        "git checkout -q -b feature && " + GIT_AUTHOR_VARIABLES + " git revert --no-edit HEAD");
    commit = runShellScript(work, "git rev-parse HEAD");
    Path event =
        Files.writeString(directory.resolve("event.json"), GITHUB_EVENT_JSON.formatted(before));
    Map<String, String> github =
        Map.of("CI", "true", "GITHUB_ACTIONS", "true", "GITHUB_EVENT_PATH", event.toString());
    Map<String, String> gitlab =
        Map.of("CI", "true", "GITLAB_CI", "true", "CI_DEFAULT_BRANCH", "main");
    Map<String, String> jenkins = Map.of("JENKINS_URL", "https://jenkins.example/");

    Map<String, String> pull =
        withVariables(github, "GITHUB_EVENT_NAME", "pull_request", "GITHUB_BASE_REF", "main");
    cloneAndRecordCheckOutput("GitHub, pull request, fetch-depth: 0", GITHUB_FULL, pull);
    cloneAndRecordCheckOutput("GitHub, pull request", GITHUB_SHALLOW, pull);
    cloneAndRecordCheckOutput(
        "GitHub, push to a branch, fetch-depth: 0",
        GITHUB_FULL,
        withVariables(github, "GITHUB_EVENT_NAME", "push", "GITHUB_REF_NAME", "feature"));
    cloneAndRecordCheckOutput(
        "GitHub, push to the default branch",
        GITHUB_SHALLOW,
        withVariables(github, "GITHUB_EVENT_NAME", "push", "GITHUB_REF_NAME", "main"));
    cloneAndRecordCheckOutput(
        "GitHub, merge queue, fetch-depth: 0",
        GITHUB_FULL,
        withVariables(
            github, "GITHUB_EVENT_NAME", "merge_group", "GITHUB_REF_NAME", "gh-readonly-queue/1"));
    cloneAndRecordCheckOutput(
        "GitHub, container without Git: the files alone",
        "git clone -q \"$ORIGIN\" . && rm -rf .git",
        pull);
    cloneAndRecordCheckOutput(
        "GitLab, branch pipeline, GIT_DEPTH: 0",
        GITHUB_FULL,
        withVariables(gitlab, "CI_COMMIT_BRANCH", "feature"));
    cloneAndRecordCheckOutput(
        "GitLab, branch pipeline",
        SINGLE_BRANCH_CLONE_SCRIPT,
        withVariables(gitlab, "CI_COMMIT_BRANCH", "feature"));
    cloneAndRecordCheckOutput(
        "GitLab, merge request pipeline",
        SINGLE_BRANCH_CLONE_SCRIPT,
        withVariables(gitlab, "CI_MERGE_REQUEST_DIFF_BASE_SHA", before));
    cloneAndRecordCheckOutput(
        "GitLab, scheduled pipeline of the default branch",
        SINGLE_BRANCH_CLONE_SCRIPT,
        withVariables(gitlab, "CI_COMMIT_BRANCH", "main", "CI_COMMIT_BEFORE_SHA", "0".repeat(40)));
    cloneAndRecordCheckOutput(
        "Jenkins, pull request", GITHUB_FULL, withVariables(jenkins, "CHANGE_TARGET", "main"));
    cloneAndRecordCheckOutput(
        "Jenkins, pull request, only its own branch",
        SINGLE_BRANCH_CLONE_SCRIPT,
        withVariables(jenkins, "CHANGE_TARGET", "main"));
    cloneAndRecordCheckOutput(
        "Jenkins, branch",
        SINGLE_BRANCH_CLONE_SCRIPT,
        withVariables(jenkins, "BRANCH_NAME", "feature"));
    cloneAndRecordCheckOutput(
        "Bitbucket, pull request",
        SINGLE_BRANCH_CLONE_SCRIPT,
        Map.of("CI", "true", "BITBUCKET_PR_DESTINATION_BRANCH", "main"));
    Map<String, String> buildkite =
        Map.of("CI", "true", "BUILDKITE_PIPELINE_DEFAULT_BRANCH", "main");
    cloneAndRecordCheckOutput(
        "Buildkite, branch", GITHUB_FULL, withVariables(buildkite, "BUILDKITE_BRANCH", "feature"));
    cloneAndRecordCheckOutput(
        "Buildkite, push to the default branch",
        GITHUB_FULL,
        withVariables(buildkite, "BUILDKITE_BRANCH", "main"));
    cloneAndRecordCheckOutput("Azure, branch", GITHUB_FULL, Map.of("TF_BUILD", "True"));
    cloneAndRecordCheckOutput("a server without variables", GITHUB_FULL, Map.of("CI", "true"));
    cloneAndRecordCheckOutput("a developer's computer", GITHUB_FULL, Map.of());
    MojoExtension.setVariableValueToObject(check, "base", "origin/main");
    cloneAndRecordCheckOutput("-Dkafka-k3s.base=origin/main", GITHUB_FULL, Map.of());
    cloneAndRecordCheckOutput(
        "-Dkafka-k3s.base=origin/main, not in the clone", SINGLE_BRANCH_CLONE_SCRIPT, jenkins);
    MojoExtension.setVariableValueToObject(check, "base", "HEAD");
    cloneAndRecordCheckOutput("-Dkafka-k3s.base=HEAD", SINGLE_BRANCH_CLONE_SCRIPT, jenkins);

    GoldenFiles.assertFileMatches(
        CaseFiles.groupDirectory("check").resolve("build-servers.txt"),
        outputs.entrySet().stream()
            .map(each -> each.getKey() + "\n" + each.getValue().indent(2))
            .collect(Collectors.joining()));
  }

  private void commit(GenerateMojo generate, Path work, String text) throws Exception {
    Files.writeString(work.resolve("kafka.yaml"), text);
    MojoExtension.setVariableValueToObject(generate, "skipLint", true);
    runGoal(generate, work);
    runShellScript(work, "git add -A && " + GIT_AUTHOR_VARIABLES + " git commit -qm Change");
  }

  private static Map<String, String> withVariables(
      Map<String, String> environment, String... namesAndValues) {
    Map<String, String> all = new LinkedHashMap<>(environment);
    for (int i = 0; i < namesAndValues.length; i += 2) {
      all.put(namesAndValues[i], namesAndValues[i + 1]);
    }
    return all;
  }

  private void cloneAndRecordCheckOutput(String name, String clone, Map<String, String> environment)
      throws Exception {
    Path work = Files.createDirectory(directory.resolve("clone" + outputs.size()));
    runShellScript(work, clone);
    MojoExtension.setVariableValueToObject(check, "variables", environment);
    clearInvocations(log);
    String result = "BUILD SUCCESS";
    try {
      runGoal(check, work);
    } catch (MojoFailureException e) {
      result = "BUILD FAILURE: " + e.getMessage().lines().findFirst().orElseThrow();
    }
    outputs.put(
        name,
        mockingDetails(log).getInvocations().stream()
                .filter(call -> call.getMethod().getName().matches("warn|error"))
                .map(call -> call.getArguments()[0].toString())
                .filter(line -> line.matches("(?s).*(: error KK|not compared).*"))
                .map(line -> line.replaceAll("(?s)(: error KK\\d+ \\S+?):.*", "$1") + "\n")
                .collect(Collectors.joining())
                .replace(before, "<the commit before>")
            + result.replaceAll(" \\S+/deploy: ", " deploy: "));
  }

  private void runGoal(AbstractMojo goal, Path work) throws Exception {
    when(session.getExecutionRootDirectory()).thenReturn(work.toString());
    MojoExtension.setVariableValueToObject(
        goal, "file", work.resolve("kafka.yaml").toFile());
    MojoExtension.setVariableValueToObject(
        goal, "outputDirectory", work.resolve("deploy").toFile());
    goal.execute();
  }

  private String runShellScript(Path work, String script) throws Exception {
    ProcessBuilder shell =
        new ProcessBuilder("sh", "-ec", script).directory(work.toFile()).redirectErrorStream(true);
    shell.environment().put("ORIGIN", directory.resolve("origin").toUri().toString());
    shell.environment().put("COMMIT", commit == null ? "" : commit);
    Process process = shell.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), () -> script + ": " + output);
    return output.strip();
  }
}
