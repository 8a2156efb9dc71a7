package io.github.kafkak3s.tasks.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.kafkak3s.compiler.spec.SourceFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SourceWatcherTest {

  private static void assertReportsOneEdit(SourceWatcher watcher) {
    assertEquals(
        List.of(false, true, false), List.of(watcher.poll(), watcher.poll(), watcher.poll()));
  }

  @Test
  void reportsAddedEditedAndDeletedFilesOnceTheyAreStable(@TempDir Path directory)
      throws IOException {
    Path file = Files.writeString(directory.resolve("kafka.yaml"), "include: [team-*.yaml]\n");
    SourceWatcher watcher =
        new SourceWatcher(new SourceFiles(directory, file), directory.resolve("kafka-test.yaml"));
    assertFalse(watcher.poll());
    Path team = Files.writeString(directory.resolve("team-a.yaml"), "a");
    assertReportsOneEdit(watcher);
    Files.writeString(team, "b");
    assertReportsOneEdit(watcher);
    Files.delete(team);
    assertReportsOneEdit(watcher);
    Files.delete(file);
    assertReportsOneEdit(watcher);
  }
}
