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

  private static final String BRANCH_REF_PREFIX = "refs/heads/";
  private static final Pattern COMMIT = Pattern.compile("(?!0+$)[0-9a-f]{40,64}");

  public boolean isCiBuild() {
    return find().isPresent()
        || CI_VARIABLES.stream()
            .flatMap(name -> environmentValue(name).stream())
            .anyMatch(value -> !value.equals("false"));
  }

  /** Returns the base, or empty outside CI or if the CI system does not provide it. */
  public Optional<Base> find() {
    return firstEnvironmentValue(BASE_COMMIT_VARIABLES)
        .map(Base::target)
        .or(() -> firstEnvironmentValue(TARGET_BRANCH_VARIABLES).map(BaseCommit::remoteBranch))
        .or(this::findDroneBase)
        .or(this::findGitHubBase)
        .or(this::findGitLabBase)
        // Buildkite does not provide the commit before a push, so use HEAD~1 on the default branch.
        .or(() -> environmentValue("BUILDKITE_PIPELINE_DEFAULT_BRANCH")
            .map(main -> main.equals(environment.get("BUILDKITE_BRANCH"))
                ? Base.target("HEAD~1")
                : remoteBranch(main)))
        .or(this::findJenkinsBase);
  }

  private Optional<Base> findDroneBase() {
    return hasValue("DRONE_BUILD_EVENT", "push")
        ? findBranchBuildBase(
            "DRONE_BRANCH",
            environmentValue("DRONE_REPO_BRANCH"),
            beforePush(environmentValue("DRONE_COMMIT_BEFORE")))
        : environmentValue("DRONE_TARGET_BRANCH").map(BaseCommit::remoteBranch);
  }

  /** Reads the base from the JSON event file of a GitHub Actions run. */
  private Optional<Base> findGitHubBase() {
    if (hasValue("GITHUB_EVENT_NAME", "schedule")) {
      // A scheduled run always builds the default branch, so HEAD is already deployed.
      return Optional.of(Base.HEAD);
    }
    String event =
        environmentValue("GITHUB_EVENT_PATH").flatMap(BaseCommit::readFile).orElse("");
    if (hasValue("GITHUB_EVENT_NAME", "merge_group")) {
      // GitHub does not set GITHUB_BASE_REF in a merge queue.
      return findJsonField(event, "base_sha").map(Base::target);
    }
    return findBranchBuildBase(
        "GITHUB_REF_NAME",
        findJsonField(event, "default_branch"),
        baseOfDefaultBranch(hasValue("GITHUB_EVENT_NAME", "push"), findJsonField(event, "before")));
  }

  private Optional<Base> findGitLabBase() {
    return findBranchBuildBase(
        "CI_COMMIT_BRANCH",
        environmentValue("CI_DEFAULT_BRANCH"),
        baseOfDefaultBranch(
            hasValue("CI_PIPELINE_SOURCE", "push"), environmentValue("CI_COMMIT_BEFORE_SHA")));
  }

  /** The first build of a job has no base, although the branch may have been deployed for long. */
  private Optional<Base> findJenkinsBase() {
    if (!hasValue("BRANCH_IS_PRIMARY", "true")) {
      return Optional.empty();
    }
    return toBase(Base.Kind.LAST_PASSED, environmentValue("GIT_PREVIOUS_SUCCESSFUL_COMMIT"))
        .or(() -> toBase(Base.Kind.BEFORE_PUSH, environmentValue("GIT_PREVIOUS_COMMIT")));
  }

  private Optional<Base> findBranchBuildBase(
      String branchVariable, Optional<String> defaultBranch, Optional<Base> baseOfDefaultBranch) {
    return defaultBranch.flatMap(main ->
        hasValue(branchVariable, main) ? baseOfDefaultBranch : Optional.of(remoteBranch(main)));
  }

  private static Optional<Base> baseOfDefaultBranch(boolean isPush, Optional<String> before) {
    return isPush
        ? beforePush(before)
        : toBase(Base.Kind.BEFORE_PUSH, before).or(() -> Optional.of(Base.HEAD));
  }

  /**
   * Returns the commit that the branch pointed to before a push. Only an id of zeros shows that the
   * push has created the branch; without an id, the base is unknown.
   */
  private static Optional<Base> beforePush(Optional<String> commit) {
    return commit.filter(id -> id.matches("0+")).isPresent()
        ? Optional.of(Base.FIRST_PUSH)
        : toBase(Base.Kind.BEFORE_PUSH, commit);
  }

  private static Optional<Base> toBase(Base.Kind kind, Optional<String> commit) {
    return commit.filter(COMMIT.asMatchPredicate()).map(id -> new Base(kind, id));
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

  private static Base remoteBranch(String branch) {
    String name = branch.startsWith(BRANCH_REF_PREFIX)
        ? branch.substring(BRANCH_REF_PREFIX.length())
        : branch;
    return Base.target("origin/" + name);
  }

  private boolean hasValue(String variable, String value) {
    return value.equals(environment.get(variable));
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

  /** Returns whether the build decides if a pull request may be merged. */
  public boolean isPullRequest() {
    return firstEnvironmentValue(BASE_COMMIT_VARIABLES).isPresent()
        || firstEnvironmentValue(TARGET_BRANCH_VARIABLES).isPresent()
        || hasValue("GITHUB_EVENT_NAME", "merge_group")
        || hasValue("DRONE_BUILD_EVENT", "pull_request");
  }
}
