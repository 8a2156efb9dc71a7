package io.github.kafkak3s.operations.git;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Determines the base commit of a build from CI environment variables. The base is the target
 * branch for a pull request, the previous commit for a push to the default branch, and the default
 * branch for any other branch.
 */
public record BaseCommit(Map<String, String> environment) {
  /**
   * The CI environment variables that hold the base commit. They take precedence over variables
   * that hold a branch.
   */
  private static final List<String> BASE_COMMIT_VARIABLES = List.of(
      // GitLab sets the first variable in merged results pipelines, and the second variable in
      // other merge request pipelines.
      "CI_MERGE_REQUEST_TARGET_BRANCH_SHA", "CI_MERGE_REQUEST_DIFF_BASE_SHA");

  /** Variables that hold the target branch of a pull request. */
  private static final List<String> TARGET_BRANCH_VARIABLES = List.of(
      "GITHUB_BASE_REF", // Set by GitHub Actions, Gitea and Forgejo.
      "CHANGE_TARGET", // Set by Jenkins.
      "BITBUCKET_PR_DESTINATION_BRANCH",
      "SYSTEM_PULLREQUEST_TARGETBRANCH", // Set by Azure Pipelines.
      "BUILDKITE_PULL_REQUEST_BASE_BRANCH");

  /** Variables that indicate a CI build. */
  private static final List<String> CI_VARIABLES =
      List.of("CI", "JENKINS_URL", "TF_BUILD", "TEAMCITY_VERSION", "CODEBUILD_BUILD_ID");

  /**
   * Advice on fetching the full Git history. Each key is a regular expression for the environment
   * variables that identify a CI system.
   */
  private static final Map<String, String> HISTORY_ADVICE = Map.of(
      "GITHUB_(ACTIONS|BASE_REF)", "Set fetch-depth: 0 in the actions/checkout step",
      "GITLAB_CI|CI_MERGE_REQUEST_.*", "Set the variable GIT_DEPTH: 0 in .gitlab-ci.yml",
      "TF_BUILD", "Set fetchDepth: 0 in the checkout step");

  private static final String HEAD = "HEAD";
  private static final String BRANCH_REF_PREFIX = "refs/heads/";
  private static final Pattern COMMIT = Pattern.compile("(?!0+$)[0-9a-f]{40,64}");

  public boolean isCiBuild() {
    return find().isPresent()
        || CI_VARIABLES.stream()
            .flatMap(name -> environmentValue(name).stream())
            .anyMatch(value -> !value.equals("false"));
  }

  /**
   * Returns the base as a Git revision. Returns empty outside CI, or if the CI system does not
   * provide it.
   */
  public Optional<String> find() {
    return firstEnvironmentValue(BASE_COMMIT_VARIABLES)
        .or(() -> firstEnvironmentValue(TARGET_BRANCH_VARIABLES).map(BaseCommit::remoteBranchName))
        .or(this::findDroneBase)
        .or(this::findGitHubBase)
        .or(() ->
            findBranchBuildBase("CI_COMMIT_BRANCH", "CI_DEFAULT_BRANCH", "CI_COMMIT_BEFORE_SHA"))
        // Buildkite does not provide the commit before a push, so use HEAD~1 on the default branch.
        .or(() -> environmentValue("BUILDKITE_PIPELINE_DEFAULT_BRANCH")
            .map(main -> main.equals(environment.get("BUILDKITE_BRANCH"))
                ? "HEAD~1"
                : remoteBranchName(main)))
        .or(() -> environmentValue("BRANCH_IS_PRIMARY") // Set by Jenkins.
            .filter("true"::equals)
            .map(primary -> previousCommitOrHead(environmentValue("GIT_PREVIOUS_COMMIT"))));
  }

  private Optional<String> findDroneBase() {
    return environmentValue("DRONE_BUILD_EVENT").filter("push"::equals).isPresent()
        ? findBranchBuildBase("DRONE_BRANCH", "DRONE_REPO_BRANCH", "DRONE_COMMIT_BEFORE")
        : environmentValue("DRONE_TARGET_BRANCH").map(BaseCommit::remoteBranchName);
  }

  /** Reads the base from the JSON event file of a GitHub Actions run. */
  private Optional<String> findGitHubBase() {
    String name = environmentValue("GITHUB_EVENT_NAME").orElse("");
    if (name.equals("schedule")) {
      // A scheduled run always builds the default branch, so HEAD is already deployed.
      return Optional.of(HEAD);
    }
    return environmentValue("GITHUB_EVENT_PATH")
        .flatMap(BaseCommit::readFile)
        // GitHub does not set GITHUB_BASE_REF in a merge queue, so read base_sha from the event.
        .flatMap(event -> name.equals("merge_group")
            ? findJsonField(event, "base_sha")
            : findJsonField(event, "default_branch")
                .map(main -> chooseBase(
                    environmentValue("GITHUB_REF_NAME"), main, findJsonField(event, "before"))));
  }

  private Optional<String> findBranchBuildBase(String branch, String main, String before) {
    return environmentValue(main)
        .map(name -> chooseBase(environmentValue(branch), name, environmentValue(before)));
  }

  private static String chooseBase(Optional<String> branch, String main, Optional<String> before) {
    return branch.equals(Optional.of(main)) ? previousCommitOrHead(before) : remoteBranchName(main);
  }

  /**
   * Returns the commit that the branch pointed to before a push. If there is none, returns HEAD,
   * which is assumed to be deployed already.
   */
  private static String previousCommitOrHead(Optional<String> commit) {
    return commit.filter(sha -> COMMIT.matcher(sha).matches()).orElse(HEAD);
  }

  /**
   * Returns advice for fetching the full Git history on the current CI system, or an empty string.
   */
  public String historyAdvice() {
    for (Map.Entry<String, String> server : HISTORY_ADVICE.entrySet()) {
      if (environment.keySet().stream().anyMatch(name -> name.matches(server.getKey()))) {
        return server.getValue();
      }
    }
    return "";
  }

  private static String remoteBranchName(String branch) {
    return "origin/"
        + (branch.startsWith(BRANCH_REF_PREFIX)
            ? branch.substring(BRANCH_REF_PREFIX.length())
            : branch);
  }

  private Optional<String> firstEnvironmentValue(List<String> names) {
    return names.stream().flatMap(name -> environmentValue(name).stream()).findFirst();
  }

  private Optional<String> environmentValue(String name) {
    return Optional.ofNullable(environment.get(name)).filter(value -> !value.isBlank());
  }

  private static Optional<String> readFile(String path) {
    try {
      return Optional.of(Files.readString(Path.of(path)));
    } catch (IOException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static Optional<String> findJsonField(String json, String name) {
    Matcher field = Pattern.compile("\"" + name + "\"\\s*:\\s*\"([^\"\\\\]*)\"").matcher(json);
    return field.find() ? Optional.of(field.group(1)) : Optional.empty();
  }
}
