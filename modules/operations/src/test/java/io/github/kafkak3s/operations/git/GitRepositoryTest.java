package io.github.kafkak3s.operations.git;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Requires(Requirement.POSIX)
@Tag("slow")
class GitRepositoryTest {
  /** Hides the user's and the system's settings, such as {@code safe.directory=*}. */
  private static final Map<String, String> NO_GIT_CONFIG =
      Map.of("GIT_CONFIG_GLOBAL", "/dev/null", "GIT_CONFIG_NOSYSTEM", "1");

  /** Checks the message for each way in which the Git comparison can fail. */
  @Test
  void reportsWhyComparisonFailed(@TempDir Path directory) throws Exception {
    Path clone = createRepository(directory.resolve("clone"));
    Path missing = directory.resolve("missing");
    Files.createDirectory(missing);
    String fetch = "Run this command before Maven: git fetch origin";
    assertEquals("", comparisonError(List.of("git"), clone, "HEAD"));
    assertEquals(
        "the files belong to another user, so Git refuses to read them. Run this"
            + " command in the CI job before Maven:"
            + " git config --global --add safe.directory " + clone.toRealPath(),
        comparisonError(List.of("env", "GIT_TEST_ASSUME_DIFFERENT_OWNER=1", "git"), clone, "HEAD"));
    assertEquals(
        "Git is not installed. Install Git in the CI image, so that it is available"
            + " when the repository is cloned",
        comparisonError(List.of("git-that-is-missing"), clone, "HEAD"));
    assertEquals(
        "this directory is not in a Git repository. Install Git in the CI image before"
            + " the repository is cloned, and keep the .git directory",
        comparisonError(List.of("git"), missing, "HEAD"));
    assertEquals(
        "the clone does not have this commit. " + fetch
            + " +refs/heads/release/1:refs/remotes/origin/release/1",
        comparisonError(List.of("git"), clone, "origin/release/1"));
    assertEquals(
        "the clone does not have this commit. " + fetch,
        comparisonError(List.of("git"), clone, "--output=x"));
    assertEquals(
        "the clone does not have the merge base of the branches. " + fetch,
        comparisonError(List.of("git"), clone, "unrelated"));
  }

  @Test
  void listsBranchesIfConfiguredBaseIsUnknown(@TempDir Path directory) throws Exception {
    Path origin = createRepository(directory.resolve("origin"));
    run(directory, "git clone -q origin clone");
    Path clone = directory.resolve("clone");
    String choice = "Set -Dkafka-k3s.base to the branch that is deployed (found: ";

    assertEquals(
        "the repository does not have this commit, and has no remote. " + choice
            + "main and unrelated)",
        baseError(origin, "master"));
    assertEquals(
        "the clone does not have this commit. " + choice
            + "main, origin/main and origin/unrelated),"
            + " or fetch the commit. Run this command before Maven: git fetch origin",
        baseError(clone, "master"));

    run(origin, "for number in 0 1 2 3 4 5 6 7 8 9; do git branch work-$number; done");
    run(clone, "git fetch -q origin");
    assertTrue(baseError(origin, "origin/main").endsWith("work-6, work-7 and 2 more)"));
    assertEquals(
        "the clone does not have this commit. Set -Dkafka-k3s.base to origin/work-9",
        baseError(clone, "work-9"));
    assertEquals("", baseError(clone, "origin/work-9"));
    assertEquals(
        comparisonError(List.of("git"), clone, "origin/new"), baseError(clone, "origin/new"));
    assertEquals("", baseError(origin, "main"));
  }

  private static String baseError(Path directory, String revision) {
    try {
      Base.configured(revision).resolveIn(GitRepository.containing(directory, NO_GIT_CONFIG), "");
      return "";
    } catch (GitException e) {
      return e.getMessage();
    }
  }

  private static String comparisonError(List<String> program, Path directory, String revision) {
    try {
      GitRepository.open(new Git(program, directory, NO_GIT_CONFIG)).mergeBase(revision, "");
      return "";
    } catch (GitException e) {
      return e.getMessage();
    }
  }

  @Test
  void readsFilesAsCommitted(@TempDir Path directory) throws Exception {
    Path clone = createRepository(directory.resolve("clone"));
    Map<String, String> files = Map.of(
        "a [1]/b c.yaml",
        "b: \u00e4\n\n",
        "a [1]/empty.yaml",
        "",
        "a [1]/large.yaml",
        "#".repeat(300_000));
    Files.createDirectory(clone.resolve("a [1]"));
    for (Map.Entry<String, String> file : files.entrySet()) {
      Files.writeString(clone.resolve(file.getKey()), file.getValue());
    }
    run(clone, "git add -A; git commit -qm more; git rm -rq .");

    GitCommit head =
        GitRepository.containing(clone.resolve("a [1]"), NO_GIT_CONFIG).commit("HEAD", "");

    assertEquals(files, head.read(head.list("a [1]")));
  }

  @Test
  void decodesFileThatFilterHasEncrypted(@TempDir Path directory) throws Exception {
    Path clone = createRepository(directory.resolve("clone"));
    run(clone, """
        git config filter.crypt.clean "printf '\\\\0'; tr a-z n-za-m"
        git config filter.crypt.smudge "tail -c +2 | tr a-z n-za-m"
        echo 'secret.yaml filter=crypt' > .gitattributes
        echo 'kind: plain' > secret.yaml
        git add -A; git commit -qm secret
        git cat-file -p HEAD:secret.yaml | grep -aq cynva
        """);

    GitCommit head = GitRepository.containing(clone, NO_GIT_CONFIG).commit("HEAD", "");

    assertEquals(Map.of("secret.yaml", "kind: plain\n"), head.read(head.list("secret.yaml")));
  }

  private static Path createRepository(Path directory) throws Exception {
    Files.createDirectory(directory);
    Files.writeString(directory.resolve("a.yaml"), "a: 1\n");
    run(directory, """
        git init -q -b main
        git config user.name test
        git config user.email test@example.org
        git add a.yaml
        git commit -qm one
        git checkout -q --orphan unrelated
        git commit -qm two
        git checkout -q main
        """);
    return directory;
  }

  private static void run(Path directory, String script) throws Exception {
    ProcessBuilder shell = new ProcessBuilder("sh", "-ec", script)
        .directory(directory.toFile())
        .redirectErrorStream(true);
    shell.environment().putAll(NO_GIT_CONFIG);
    Process process = shell.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
  }
}
