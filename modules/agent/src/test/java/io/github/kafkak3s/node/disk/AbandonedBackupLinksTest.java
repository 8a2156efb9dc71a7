package io.github.kafkak3s.node.disk;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Classpath;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AbandonedBackupLinksTest {
  @TempDir
  Path directory;

  /** Holds the backup's lock until the process is killed. */
  static final class LockHolder {
    private LockHolder() {}

    public static void main(String[] arguments) throws IOException {
      try (FileChannel lock = FileChannel.open(Path.of(arguments[0]), CREATE, WRITE)) {
        System.out.println(lock.lock().isValid());
        System.exit(System.in.read());
      }
    }
  }

  @Test
  @Tag("slow")
  void deletesLinksOnAllVolumesOnlyAfterBackupWasKilled() throws Exception {
    List<Path> logDirectories =
        List.of(directory.resolve("first/kafka"), directory.resolve("second/nested/kafka"));
    Path first = linkSegment(logDirectories.get(0), directory.resolve("first"));
    Path second = linkSegment(logDirectories.get(1), directory.resolve("second"));
    Path download = Files.createDirectories(first.resolveSibling("downloads"));
    Process backup = new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp",
            Classpath.locationOf(LockHolder.class).toString(),
            LockHolder.class.getName(),
            first.resolveSibling("backup.lock").toString())
        .start();
    try {
      assertEquals("true", backup.inputReader().readLine());
      AbandonedBackupLinks.delete(logDirectories);
      assertTrue(Files.exists(first) && Files.exists(second));
    } finally {
      backup.destroyForcibly().waitFor();
    }
    AbandonedBackupLinks.delete(logDirectories);
    assertFalse(Files.exists(first) || Files.exists(second));
    assertTrue(Files.exists(download));
    assertEquals("records", Files.readString(logDirectories.get(1).resolve("orders-0/0.log")));
  }

  @Test
  void createsNothingOnVolumeWithoutBackups() throws IOException {
    Path logDirectory = Files.createDirectory(directory.resolve("kafka"));
    AbandonedBackupLinks.delete(List.of(logDirectory));
    assertEquals(List.of("kafka"), List.of(directory.toFile().list()));
  }

  /** Creates a segment and a hard link to it, and returns the directory of all links. */
  private static Path linkSegment(Path logDirectory, Path volume) throws IOException {
    Path partition = Files.createDirectories(logDirectory.resolve("orders-0"));
    Path links = volume.resolve("kafka-k3s-backup/links");
    Files.createLink(
        Files.createDirectories(links.resolve("orders-0")).resolve("0.log"),
        Files.writeString(partition.resolve("0.log"), "records"));
    return links;
  }
}
