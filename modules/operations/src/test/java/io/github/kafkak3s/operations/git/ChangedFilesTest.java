package io.github.kafkak3s.operations.git;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Requires(Requirement.POSIX)
class ChangedFilesTest {
  @Test
  void parsesOldContentOfEachFile() {
    Map<String, Optional<String>> before = ChangedFiles.parseOldContents("""
        diff --git a/kafka/changed.yaml b/kafka/changed.yaml
        index e32e7f2..97d7a97 100644
        --- a/kafka/changed.yaml
        +++ b/kafka/changed.yaml
        @@ -1,4 +1,3 @@
         a: 1
        --- old
        -+++ b/kafka/no-name.yaml

        +b: 2
        \\ No newline at end of file
        diff --git a/kafka/new.yaml b/kafka/new.yaml
        new file mode 100644
        --- /dev/null
        +++ b/kafka/new.yaml
        @@ -0,0 +1 @@
        +n: 1
        diff --git a/kafka/removed.yaml b/kafka/removed.yaml
        deleted file mode 100644
        --- a/kafka/removed.yaml
        +++ /dev/null
        @@ -1 +0,0 @@
        -r: 1
        """);
    assertEquals(
        Map.of(
            "kafka/changed.yaml", Optional.of("a: 1\n-- old\n+++ b/kafka/no-name.yaml\n\n"),
            "kafka/new.yaml", Optional.empty(),
            "kafka/removed.yaml", Optional.of("r: 1\n")),
        before);
  }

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

  private static String comparisonError(List<String> program, Path directory, String revision) {
    return ChangedFiles.of(new Git(program, directory), revision, "").problem().orElse("");
  }

  /** Git before 2.30 does not support {@code git diff --merge-base}. */
  @Test
  void worksWithOldGitVersions(@TempDir Path directory) throws Exception {
    Path clone = createRepository(directory.resolve("clone"));
    Path old = Files.writeString(directory.resolve("git"), """
        case " $* " in *" --merge-base "*|*" --end-of-options "*) exit 129;; esac
        exec git "$@"
        """);
    Files.writeString(clone.resolve("a.yaml"), "a: 2\n");
    assertEquals(
        new ChangedFiles(Map.of("a.yaml", Optional.of("a: 1\n")), Optional.empty()),
        ChangedFiles.of(new Git(List.of("sh", old.toString()), clone), "HEAD", ""));
  }

  private static Path createRepository(Path directory) throws Exception {
    Files.createDirectory(directory);
    Files.writeString(directory.resolve("a.yaml"), "a: 1\n");
    Process script = new ProcessBuilder("sh", "-ec", """
            git init -q -b main
            git config user.name test
            git config user.email test@example.org
            git add a.yaml
            git commit -qm one
            git checkout -q --orphan unrelated
            git commit -qm two
            git checkout -q main
            """)
        .directory(directory.toFile())
        .inheritIO()
        .start();
    assertEquals(0, script.waitFor());
    return directory;
  }
}
