package io.github.kafkak3s.operations.git;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The YAML files in a directory that changed since the merge base with another commit.
 *
 * @param oldContents the file contents at the merge base, keyed by path relative to the directory;
 *     empty for a new file
 * @param problem why the comparison failed and how to fix it; empty on success
 */
public record ChangedFiles(Map<String, Optional<String>> oldContents, Optional<String> problem) {
  /**
   * The {@code git diff} option that requests enough context lines to include each changed file in
   * full.
   */
  private static final String FULL_CONTEXT_OPTION = "--unified=100000000";

  private static final Pattern HUNK_HEADER =
      Pattern.compile("@@ -\\d+(?:,(\\d+))? \\+\\d+(?:,(\\d+))? @@.*");
  private static final String OLD_FILE_PREFIX = "--- ";
  private static final String NEW_FILE_PREFIX = "+++ ";
  private static final String DEV_NULL = "/dev/null";

  /** Matches the fix that Git suggests when the repository belongs to another user. */
  private static final Pattern SAFE_DIRECTORY_HINT =
      Pattern.compile("git config --global --add safe\\.directory .+");

  /**
   * Runs Git to find the changed files.
   *
   * @param revision a commit or branch
   * @param historyAdvice CI-specific advice for fetching the history; if empty, a {@code git fetch}
   *     command is suggested
   */
  public static ChangedFiles of(Path directory, String revision, String historyAdvice) {
    if (!Files.isDirectory(directory)) {
      return failedComparison(
          "the directory does not exist. Restore it from Git, or run the generate goal for a new cluster");
    }
    return of(new Git(directory), revision, historyAdvice);
  }

  static ChangedFiles of(Git git, String revision, String historyAdvice) {
    try {
      Git.Result repository = git.run("rev-parse", "--is-shallow-repository");
      if (repository.text().isEmpty()) {
        return failedComparison(describeGitError(repository.errors()));
      }
      String fetch = historyAdvice.isEmpty()
          ? fetchAdvice(revision, repository.text().get().strip().equals("true"))
          : historyAdvice;
      Optional<String> commit = revision.startsWith("-")
          ? Optional.empty()
          : git.runForOutput("rev-parse", "--verify", "--quiet", revision + "^{commit}");
      if (commit.isEmpty()) {
        return failedComparison("the clone does not have this commit. " + fetch);
      }
      // Avoid diff --merge-base, which requires Git 2.30.
      Optional<String> ancestor = git.runForOutput("merge-base", "HEAD", commit.get());
      if (ancestor.isEmpty()) {
        return failedComparison("the clone does not have the merge base of the branches. " + fetch);
      }
      return sinceCommit(git, ancestor.get());
    } catch (IOException e) {
      return failedComparison(
          "Git is not installed. Install Git in the CI image, so that it is available"
              + " when the repository is cloned");
    }
  }

  /**
   * Returns the changes since the last commit and, during a merge, since the merged commit.
   *
   * @return the changes by commit id, or an empty map if Git cannot provide them. Before the first
   *     commit, all files are new, and the id is empty
   */
  public static Map<String, ChangedFiles> sinceParents(Path directory) {
    if (!GitCheckout.isWorkingTree(directory)) {
      return Map.of();
    }
    Git git = new Git(directory);
    try {
      // With --revs-only, Git omits the names that do not exist.
      Optional<String> ids =
          git.run("rev-parse", "--revs-only", "HEAD", "MERGE_HEAD").text();
      if (ids.filter(String::isBlank).isPresent()) {
        return Map.of(
            "",
            new ChangedFiles(
                withNewFiles(git, "--cached", withNewFiles(git, "--others", new TreeMap<>())),
                Optional.empty()));
      }
      Map<String, ChangedFiles> changes = new TreeMap<>();
      for (String id : ids.orElse("").lines().toList()) {
        changes.put(id, sinceCommit(git, id));
      }
      return changes.values().stream().anyMatch(each -> each.problem().isPresent())
          ? Map.of()
          : changes;
    } catch (IOException gitIsNotInstalled) {
      return Map.of();
    }
  }

  /** Returns whether a {@code git revert} has been started, and not yet committed. */
  public static boolean isReverting(Path directory) {
    try {
      return GitCheckout.isWorkingTree(directory)
          && !new Git(directory)
              .run("rev-parse", "--revs-only", "REVERT_HEAD")
              .text()
              .orElse("")
              .isBlank();
    } catch (IOException gitIsNotInstalled) {
      return false;
    }
  }

  private static ChangedFiles sinceCommit(Git git, String commit) throws IOException {
    Git.Result difference = runDiff(git, commit);
    // The diff omits the files that have not been added to Git yet.
    return difference
        .text()
        .map(text -> new ChangedFiles(
            withNewFiles(git, "--others", parseOldContents(text)), Optional.empty()))
        .orElseGet(() -> failedComparison(firstLine(difference.errors())));
  }

  /** Adds the files that an option of {@code git ls-files} selects, as new files. */
  private static Map<String, Optional<String>> withNewFiles(
      Git git, String option, Map<String, Optional<String>> oldContents) {
    git.runForOutput("ls-files", "-z", option, "--exclude-standard", "--", "*.yaml").stream()
        .flatMap(names -> Arrays.stream(names.split("\0")))
        .forEach(name -> oldContents.putIfAbsent(name, Optional.empty()));
    return oldContents;
  }

  private static ChangedFiles failedComparison(String problem) {
    return new ChangedFiles(Map.of(), Optional.of(problem));
  }

  private static String describeGitError(String errors) {
    Matcher owner = SAFE_DIRECTORY_HINT.matcher(errors);
    if (owner.find()) {
      return "the files belong to another user, so Git refuses to read them. Run this"
          + " command in the CI job before Maven: "
          + owner.group();
    }
    return errors.contains("not a git repository")
        ? "this directory is not in a Git repository. Install Git in the CI image before"
            + " the repository is cloned, and keep the .git directory"
        : firstLine(errors);
  }

  private static String fetchAdvice(String revision, boolean isShallow) {
    String remote = "origin/";
    return "Run this command before Maven: git fetch " + (isShallow ? "--unshallow " : "")
        + "origin"
        + (revision.startsWith(remote)
            ? " +refs/heads/%1$s:refs/remotes/origin/%1$s"
                .formatted(revision.substring(remote.length()))
            : "");
  }

  private static String firstLine(String errors) {
    return errors.lines().findFirst().orElse("git has failed");
  }

  private static Git.Result runDiff(Git git, String commit) throws IOException {
    return git.run(
        "-c",
        "core.quotePath=false",
        "-c",
        "core.safecrlf=false",
        "diff",
        "--relative",
        "--no-color",
        "--no-ext-diff",
        "--no-textconv",
        "--no-renames",
        "--text",
        FULL_CONTEXT_OPTION,
        "--src-prefix=a/",
        "--dst-prefix=b/",
        commit,
        "--",
        "*.yaml");
  }

  /** Extracts the old content of each file from a full-context diff. */
  static Map<String, Optional<String>> parseOldContents(String diff) {
    Map<String, Optional<String>> before = new TreeMap<>();
    Iterator<String> lines = List.of(diff.split("\n", -1)).iterator();
    String old = "";
    String file = "";
    while (lines.hasNext()) {
      String line = lines.next();
      Matcher hunk = HUNK_HEADER.matcher(line);
      if (line.startsWith(OLD_FILE_PREFIX)) {
        old = line.substring(OLD_FILE_PREFIX.length());
      } else if (line.startsWith(NEW_FILE_PREFIX)) {
        file = (old.equals(DEV_NULL) ? line.substring(NEW_FILE_PREFIX.length()) : old).substring(2);
        before.put(file, old.equals(DEV_NULL) ? Optional.empty() : Optional.of(""));
      } else if (hunk.matches()) {
        String text = readOldText(
            lines, parseHunkLineCount(hunk.group(1)), parseHunkLineCount(hunk.group(2)));
        before.computeIfPresent(file, (name, none) -> none.map(empty -> text));
      }
    }
    return before;
  }

  private static int parseHunkLineCount(String lines) {
    return lines == null ? 1 : Integer.parseInt(lines);
  }

  private static String readOldText(Iterator<String> lines, int removed, int added) {
    StringBuilder text = new StringBuilder();
    int old = removed;
    int now = added;
    while ((old > 0 || now > 0) && lines.hasNext()) {
      String line = lines.next();
      char sign = line.isEmpty() ? ' ' : line.charAt(0);
      if (sign == ' ' || sign == '-') {
        text.append(line, Math.min(1, line.length()), line.length()).append('\n');
        old--;
      }
      if (sign == ' ' || sign == '+') {
        now--;
      }
    }
    return text.toString();
  }
}
