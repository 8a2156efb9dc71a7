package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProjectPathsTest {
  @TempDir
  private Path root;

  @Test
  void singleProjectPathsHaveNoPrefix() {
    ProjectPaths paths = new ProjectPaths(root, root);
    assertEquals("", paths.modulePrefix());
    assertEquals("kafka.yaml", paths.relativeToProject(root.resolve("kafka.yaml")));
    assertEquals("deploy/kafka", paths.displayPath(root.resolve("deploy/x/../kafka")));
    assertEquals(".", paths.displayPath(root));
  }

  @Test
  void displaysModulePathsRelativeToBuildRoot() {
    ProjectPaths paths = new ProjectPaths(root, root.resolve("services/orders"));
    assertEquals("services/orders/", paths.modulePrefix());
    assertEquals("kafka.yaml", paths.relativeToProject(paths.base().resolve("kafka.yaml")));
    assertEquals(
        "services/orders/kafka.yaml", paths.displayPath(paths.base().resolve("kafka.yaml")));
    assertEquals("services/orders", paths.displayPath(paths.base()));
  }

  @Test
  void checkoutPrefixIsRelativeToGitRoot() throws IOException {
    ProjectPaths paths =
        new ProjectPaths(root.resolve("platform"), root.resolve("platform/orders"));
    assertEquals("orders/", paths.checkoutPrefix());
    // Create .git as a file, as in a worktree or submodule.
    Files.writeString(root.resolve(".git"), "gitdir: elsewhere");
    assertEquals("platform/orders/", paths.checkoutPrefix());
    assertEquals("orders/", paths.modulePrefix());
    assertEquals("", new ProjectPaths(root, root).checkoutPrefix());
  }

  @Test
  void handlesPathsOutsideProject() {
    ProjectPaths paths = new ProjectPaths(root.resolve("build"), root.resolve("orders"));
    assertEquals("../orders/", paths.modulePrefix());
    assertEquals("../kafka.yaml", paths.relativeToProject(root.resolve("kafka.yaml")));
    assertEquals("../kafka.yaml", paths.displayPath(root.resolve("kafka.yaml")));
  }
}
