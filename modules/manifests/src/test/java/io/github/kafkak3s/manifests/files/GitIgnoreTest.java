package io.github.kafkak3s.manifests.files;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GitIgnoreTest {
  @ParameterizedTest
  @CsvSource({
    "true, **/stores/**/*.p12, stores/node.p12",
    "true, **/stores/**/*.p12, a/b/stores/c/d/node.p12",
    "true, **/a/**/b/**/*key*.*, a/a/b/the-key.pem",
    "true, */*/*/*/*.env, a/b/c/d/.env",
    "true, stores/, a/stores/node.p12",
    "true, /stores/**, stores/a/node.p12",
    "false, /stores/**, stores",
    "false, /stores, a/stores/node.p12",
    "false, stores/*.p12, stores/a/node.p12",
    "false, **/stores/**/*.p12, restores/node.p12",
    "false, [, node.p12",
    "false, '', node.p12"
  })
  void matchesPatternsLikeGit(boolean isIgnored, String pattern, String file, @TempDir Path root)
      throws IOException {
    Files.createDirectory(root.resolve(".git"));
    Files.writeString(root.resolve(".gitignore"), pattern + "\n");

    assertEquals(isIgnored, GitIgnore.ignores(root.resolve(file)));
  }
}
