package io.github.kafkak3s.operations.git;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A commit whose files can be read. All paths are relative to the root of the repository.
 *
 * @param name the revision to show in messages
 */
public record GitCommit(GitRepository repository, String id, String name) {
  private static final String SUBMODULE_MODE = "160000";
  private static final int SHORT_ID_LENGTH = 12;

  /**
   * A YAML file or a submodule.
   *
   * @param objectId the id of the file's content, or of the submodule's commit
   */
  public record Entry(String path, String objectId, boolean isSubmodule) {}

  /** A commit that changed some files, with its first parent. */
  public record Change(GitCommit before, GitCommit after) {}

  /** Returns a copy that is named after its abbreviated id. */
  public GitCommit namedById() {
    return new GitCommit(repository, id, id.substring(0, SHORT_ID_LENGTH));
  }

  /**
   * Lists the {@code .yaml} files and the submodules at or below a path.
   *
   * @param path the path; the empty string selects the whole commit
   */
  public List<Entry> list(String path) throws GitException {
    List<Entry> entries = new ArrayList<>();
    // Each line is "<mode> <type> <id>", a tab, and the path.
    for (String line : runOnPaths(List.of(path), "ls-tree", "-r", "-z", id).split("\0")) {
      boolean isSubmodule = line.startsWith(SUBMODULE_MODE);
      if (isSubmodule || (line.endsWith(".yaml") && line.startsWith("100"))) {
        int tab = line.indexOf('\t');
        entries.add(new Entry(
            line.substring(tab + 1),
            line.substring(line.lastIndexOf(' ', tab) + 1, tab),
            isSubmodule));
      }
    }
    return entries;
  }

  public boolean hasFile(String path) throws GitException {
    return !runOnPaths(List.of(path), "ls-tree", id).isEmpty();
  }

  /** Returns the contents of files by path. */
  public Map<String, String> read(List<Entry> files) throws GitException {
    Map<String, String> texts = new TreeMap<>();
    if (files.isEmpty()) {
      return texts;
    }
    StringBuilder ids = new StringBuilder();
    files.forEach(file -> ids.append(file.objectId()).append('\n'));
    byte[] output =
        repository.git().runWithInput(ids.toString(), "cat-file", "--batch", "--buffer");
    int offset = 0;
    for (Entry file : files) {
      // Each object is the line "<id> blob <size>", the content, and a line break.
      int end = offset;
      while (end < output.length && output[end] != '\n') {
        end++;
      }
      String[] header = new String(output, offset, end - offset, StandardCharsets.UTF_8).split(" ");
      if (header.length != 3) {
        throw new GitException(
            "the clone does not have the content of %s:%s. Clone the repository without --filter"
                .formatted(name, file.path()));
      }
      int size = Integer.parseInt(header[2]);
      texts.put(
          file.path(),
          asCheckedOut(file, new String(output, end + 1, size, StandardCharsets.UTF_8)));
      offset = end + size + 2;
    }
    return texts;
  }

  /** Applies the filter of a file that a tool such as git-crypt or Git LFS has replaced. */
  private String asCheckedOut(Entry file, String stored) throws GitException {
    return stored.startsWith("\0") || stored.startsWith("version https://git-lfs")
        ? repository.git().run("cat-file", "--filters", id + ":" + file.path())
        : stored;
  }

  /**
   * Returns the latest changes of some paths up to this commit, newest first, along first parents.
   */
  public List<Change> lastChanges(Collection<String> paths, int limit) throws GitException {
    List<Change> changes = new ArrayList<>();
    for (String commit : runOnPaths(paths, "rev-list", "--first-parent", "--max-count=" + limit, id)
        .lines()
        .toList()) {
      repository
          .findCommit(commit + "^")
          .ifPresent(parent -> changes.add(new Change(
              parent.namedById(), new GitCommit(repository, commit, commit).namedById())));
    }
    return changes;
  }

  /** Returns the last commit up to this commit that changed a path. */
  public Optional<GitCommit> lastCommitChanging(String path) throws GitException {
    return runOnPaths(List.of(path), "rev-list", "--max-count=1", id)
        .lines()
        .findFirst()
        .map(commit -> new GitCommit(repository, commit, commit));
  }

  /** Returns whether any of the paths differs between this commit and the working tree. */
  public boolean differsFromWorkingTree(Collection<String> paths) throws GitException {
    return !runOnPaths(paths, "diff", "--numstat", "--no-ext-diff", id).isEmpty()
        || !runOnPaths(paths, "ls-files", "--others", "--exclude-standard").isEmpty();
  }

  private String runOnPaths(Collection<String> paths, String... command) throws GitException {
    List<String> arguments = new ArrayList<>(List.of("--literal-pathspecs"));
    arguments.addAll(List.of(command));
    arguments.add("--");
    paths.forEach(path -> arguments.add(path.isEmpty() ? "." : path));
    return repository.git().run(arguments.toArray(String[]::new));
  }
}
