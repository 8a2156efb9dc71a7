package io.github.kafkak3s.operations.git;

import io.github.kafkak3s.core.diagnostics.Texts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The repository of a working tree, which can be a linked worktree or a submodule. */
public final class GitRepository {
  private static final int MAX_LISTED_BRANCHES = 10;

  private final Git git;
  private final boolean isShallow;

  private GitRepository(Git git, boolean isShallow) {
    this.git = git;
    this.isShallow = isShallow;
  }

  /**
   * Opens the repository that contains a directory.
   *
   * @param directory the directory, which need not exist
   * @param environment the environment variables of the build
   */
  public static GitRepository containing(Path directory, Map<String, String> environment)
      throws GitException {
    return open(new Git(List.of("git"), nearestExistingDirectory(directory), environment));
  }

  static GitRepository open(Git git) throws GitException {
    List<String> lines = git.run("rev-parse", "--is-shallow-repository", "--show-toplevel")
        .lines()
        .toList();
    if (lines.size() != 2) {
      throw new GitException("this directory is not in a Git working tree");
    }
    return new GitRepository(
        git.in(realPath(Path.of(lines.get(1)))), lines.get(0).equals("true"));
  }

  Git git() {
    return git;
  }

  boolean isShallow() {
    return isShallow;
  }

  /** Returns the root of the working tree, with symbolic links resolved. */
  public Path root() {
    return git.directory();
  }

  /** Returns whether a path belongs to this repository, and not to a repository nested in it. */
  public boolean owns(Path path) {
    Path real = realPath(path);
    return real.startsWith(root()) && GitCheckout.findRoot(real).orElse(root()).equals(root());
  }

  /**
   * Returns a path relative to the root, with {@code /} as separator. The root itself is the empty
   * string. Returns empty for a path outside the working tree.
   */
  public Optional<String> pathOf(Path path) {
    Path real = realPath(path);
    return real.startsWith(root())
        ? Optional.of(root().relativize(real).toString().replace(File.separatorChar, '/'))
        : Optional.empty();
  }

  /** Returns the repository that has this repository as a submodule. */
  public Optional<GitRepository> superproject() throws GitException {
    if (Optional.ofNullable(root().getParent()).flatMap(GitCheckout::findRoot).isEmpty()) {
      return Optional.empty();
    }
    String directory = git.run("rev-parse", "--show-superproject-working-tree").strip();
    return directory.isEmpty() ? Optional.empty() : Optional.of(open(git.in(Path.of(directory))));
  }

  /** Returns the commit that a revision names, or empty if the clone does not have it. */
  public Optional<GitCommit> findCommit(String revision) {
    if (revision.startsWith("-")) {
      return Optional.empty();
    }
    return git.runForOutput("rev-parse", "--verify", "--quiet", revision + "^{commit}")
        .map(id -> new GitCommit(this, id, revision));
  }

  /**
   * Returns the commit that a revision names.
   *
   * @param historyAdvice CI-specific advice for fetching the history; if empty, the error suggests
   *     a {@code git fetch} command
   */
  public GitCommit commit(String revision, String historyAdvice) throws GitException {
    return findCommit(revision)
        .orElseThrow(() -> new GitException(
            "the clone does not have this commit. " + fetchAdvice(revision, historyAdvice)));
  }

  /** Returns the merge base of HEAD and a revision, named after that revision. */
  public GitCommit mergeBase(String revision, String historyAdvice) throws GitException {
    Optional<String> id = revision.startsWith("-")
        ? Optional.empty()
        : git.runForOutput("merge-base", "HEAD", revision);
    if (id.isPresent()) {
      return new GitCommit(this, id.get(), revision);
    }
    GitCommit unrelated = commit(revision, historyAdvice);
    throw new GitException("the clone does not have the merge base of the branches. "
        + fetchAdvice(unrelated.name(), historyAdvice));
  }

  /**
   * Returns the commits that exist among references such as {@code HEAD} and {@code MERGE_HEAD},
   * each named after its id.
   */
  public List<GitCommit> existingCommits(String... references) throws GitException {
    List<String> arguments = new ArrayList<>(List.of("rev-parse", "--revs-only"));
    arguments.addAll(List.of(references));
    return git.run(arguments.toArray(String[]::new))
        .lines()
        .map(id -> new GitCommit(this, id, id))
        .toList();
  }

  /** Returns the paths with a suffix in the working tree, except for ignored files. */
  public List<String> listWorkingTree(String suffix) throws GitException {
    return Stream.of(git.run(
                "ls-files", "-z", "--cached", "--others", "--exclude-standard", "--", "*" + suffix)
            .split("\0"))
        .filter(path -> !path.isEmpty() && Files.isRegularFile(root().resolve(path)))
        .distinct()
        .toList();
  }

  /**
   * Returns the new, changed and deleted files below a directory, except for ignored files. All
   * paths are relative to the root.
   */
  public List<String> listUncommitted(String directory) throws GitException {
    String status = git.run(
        "--literal-pathspecs",
        "-c",
        "core.fileMode=false",
        "status",
        "--porcelain",
        "-z",
        "--no-renames",
        "--untracked-files=all",
        "--",
        "./" + directory);
    // Each entry is two status letters, a space, and the path.
    return Stream.of(status.split("\0"))
        .filter(entry -> !entry.isEmpty())
        .map(entry -> entry.substring(3))
        .toList();
  }

  /** Returns whether {@code git add} would skip a file. The file need not exist. */
  public boolean ignores(String path) {
    return git.runForOutput("check-ignore", "--", path).isPresent();
  }

  /** Returns the error for a base that the user has set, and may have mistyped. */
  String describeUnknownBase(String revision, String historyAdvice) {
    List<String> branches = branchNames();
    String choice = branches.isEmpty()
        ? "Set -Dkafka-k3s.base to the commit that the cluster runs"
        : "Set -Dkafka-k3s.base to the branch that is deployed (found: %s)"
            .formatted(abbreviate(branches));
    if (git.runForOutput("remote").isEmpty()) {
      return "the repository does not have this commit, and has no remote. " + choice;
    }
    // A fetch creates no local branch, so it cannot help if the branch is already there as
    // origin's.
    if (branches.contains("origin/" + revision)) {
      return "the clone does not have this commit. Set -Dkafka-k3s.base to origin/" + revision;
    }
    // A CI clone often has only the branch under test, which must not be offered as the base.
    if (revision.startsWith("origin/")) {
      return "the clone does not have this commit. " + fetchAdvice(revision, historyAdvice);
    }
    return "the clone does not have this commit. %s, or fetch the commit. %s"
        .formatted(choice, fetchAdvice(revision, historyAdvice));
  }

  /** Returns the local branches and then the remote branches, without origin/HEAD. */
  private List<String> branchNames() {
    String targetAndName = "--format=%(symref):%(refname:short)";
    return git.runForOutput("for-each-ref", targetAndName, "refs/heads", "refs/remotes").stream()
        .flatMap(String::lines)
        .filter(line -> line.startsWith(":"))
        .map(line -> line.substring(1))
        .toList();
  }

  private static String abbreviate(List<String> branches) {
    int omitted = branches.size() - MAX_LISTED_BRANCHES;
    return omitted <= 0
        ? Texts.joinWithAnd(branches)
        : String.join(", ", branches.subList(0, MAX_LISTED_BRANCHES)) + " and " + omitted + " more";
  }

  private String fetchAdvice(String revision, String historyAdvice) {
    if (!historyAdvice.isEmpty()) {
      return historyAdvice;
    }
    String command =
        "Run this command before Maven: git fetch " + (isShallow ? "--unshallow origin" : "origin");
    String remote = "origin/";
    return revision.startsWith(remote)
        ? command
            + " +refs/heads/%1$s:refs/remotes/origin/%1$s"
                .formatted(revision.substring(remote.length()))
        : command;
  }

  static Path nearestExistingDirectory(Path path) {
    Path existing = path.toAbsolutePath();
    while (!Files.isDirectory(existing) && existing.getParent() != null) {
      existing = existing.getParent();
    }
    return existing;
  }

  /** Resolves the symbolic links in the existing directories of a path. */
  public static Path realPath(Path path) {
    Path existing = nearestExistingDirectory(path);
    try {
      return existing.toRealPath().resolve(existing.relativize(path.toAbsolutePath()));
    } catch (IOException unreadable) {
      return path.toAbsolutePath();
    }
  }
}
