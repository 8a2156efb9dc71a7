package io.github.kafkak3s.operations.git;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The details of a project's Git repository that Argo CD or Flux needs.
 *
 * @param prefix the path from the repository root to the project; empty or ending in {@code /}
 * @param url the remote URL, without credentials
 * @param branch the branch to deploy: the remote's default branch, or else the current branch
 */
public record GitCheckout(String prefix, String url, String branch) {
  /**
   * Matches scp-style addresses such as {@code git@host:shop/platform.git}, which Flux does not
   * accept. Excludes Windows drive letters.
   */
  private static final Pattern SCP_STYLE_ADDRESS =
      Pattern.compile("(?:([^@:/]+)@)?([^@:/]{2,}):(?!//)/?(.+)");

  private static final Pattern URL =
      Pattern.compile("(https?|ssh)://(?:([^/]*)@)?([^/@]+)(/[^?#]*)?.*");

  /** Returns whether a directory is inside a Git working tree, without running Git. */
  public static boolean isWorkingTree(Path directory) {
    return Files.isDirectory(directory) && findRoot(directory).isPresent();
  }

  /** Returns whether Git commands work in a directory, which also depends on the environment. */
  public static boolean acceptsGitCommands(Path directory) {
    return isWorkingTree(directory)
        && new Git(directory).runForOutput("rev-parse", "--show-toplevel").isPresent();
  }

  /** Returns the nearest directory at or above a path that has a {@code .git} entry. */
  public static Optional<Path> findRoot(Path path) {
    for (Path each = path.toAbsolutePath(); each != null; each = each.getParent()) {
      if (Files.exists(each.resolve(".git"))) {
        return Optional.of(each);
      }
    }
    return Optional.empty();
  }

  /**
   * Queries Git for the repository that contains a directory.
   *
   * @param fallbackUrl the URL to use if there is no repository or no remote
   */
  public static GitCheckout of(Path directory, String fallbackUrl) {
    Git git = new Git(directory);
    Optional<String> current = git.runForOutput("symbolic-ref", "--short", "-q", "HEAD");
    String remote = current
        .flatMap(branch -> git.runForOutput("config", "branch." + branch + ".remote"))
        .or(() -> git.runForOutput("remote")
            .map(names -> names.lines().toList())
            .map(names -> names.contains("origin") ? "origin" : names.get(0)))
        .orElse("origin");
    String head = "refs/remotes/" + remote + "/";
    Optional<String> branch = git.runForOutput("symbolic-ref", "-q", head + "HEAD")
        .map(name -> name.substring(head.length()))
        .or(() -> current);
    return new GitCheckout(
        git.runForOutput("rev-parse", "--show-prefix").orElse(""),
        git.runForOutput("config", "remote." + remote + ".url")
            .flatMap(GitCheckout::withoutCredentials)
            .orElse(fallbackUrl),
        branch.orElse("main"));
  }

  /**
   * Returns the last commit that added or removed a line matching a regular expression in any file
   * under a directory.
   */
  public static Optional<String> findLastCommitChanging(Path directory, String text) {
    return new Git(directory).runForOutput("log", "-1", "--format=%h", "-G" + text, "--", ".");
  }

  /** Returns whether a commit has changed a file under a directory. False outside a repository. */
  public static boolean hasCommitted(Path directory) {
    return isWorkingTree(directory)
        && new Git(directory)
            .runForOutput("log", "-1", "--format=%h", "--", ".")
            .isPresent();
  }

  /**
   * Returns whether a remote's default branch has changed a file under a directory. Only a clone
   * records which branch that is, so {@code main} and {@code master} also count.
   */
  public static boolean isOnDefaultBranch(Path directory) {
    return isWorkingTree(directory)
        && new Git(directory)
            .runForOutput(
                "rev-list",
                "-1",
                "--remotes=*/HEAD",
                "--remotes=*/main",
                "--remotes=*/master",
                "--",
                ".")
            .isPresent();
  }

  /**
   * Converts a remote address to a URL that a cluster can use, or returns empty for a local path.
   * Removes passwords and tokens, but keeps the user name for SSH.
   */
  static Optional<String> withoutCredentials(String address) {
    Matcher scp = SCP_STYLE_ADDRESS.matcher(address);
    if (!address.contains("://") && scp.matches()) {
      String user = scp.group(1) == null ? "" : scp.group(1) + "@";
      return Optional.of("ssh://" + user + scp.group(2) + "/" + scp.group(3));
    }
    Matcher url = URL.matcher(address);
    if (!url.matches()) {
      return Optional.empty();
    }
    String user = url.group(1).equals("ssh") && url.group(2) != null
        ? url.group(2).replaceFirst(":.*", "") + "@"
        : "";
    String path = url.group(4) == null ? "" : url.group(4);
    return Optional.of(url.group(1) + "://" + user + url.group(3) + path);
  }

  /** Returns the repository name, for example {@code platform}. */
  public String name() {
    return url.replaceFirst("(?:\\.git)?/*$", "").replaceFirst(".*/", "");
  }
}
