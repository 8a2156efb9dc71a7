package io.github.kafkak3s.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.backup.job.Disk;
import io.github.kafkak3s.backup.job.PropertyTree;
import io.github.kafkak3s.backup.job.Settings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how runs end that fail before they reach a broker or a repository. */
class MainTest {
  private final ByteArrayOutputStream log = new ByteArrayOutputStream();

  @TempDir
  Path directory;

  @Test
  void reportsMissingArgumentsSettingsAndUnknownCommand() throws IOException {
    assertEquals(2, run("prune"));
    assertEquals(1, run("prune", directory.toString()));
    assertTrue(terminationMessage().contains("backup.properties"));
    Files.createFile(directory.resolve("backup.properties"));
    Files.createFile(directory.resolve("client.properties"));
    assertEquals(2, run("backup", directory.toString()));
    assertEquals("The command backup is unknown, or lacks arguments.", terminationMessage());
  }

  @Test
  void restartedContainerKeepsTheCauseAndOnlyRemovesLinks() throws IOException {
    Disk disk = new Disk(directory, directory.resolve("kraft"));
    Path report = disk.workDirectory().resolve("backup.report");
    // The interrupt ends the wait between two attempts, as the pod's termination would.
    PrintStream out = new PrintStream(log, true, UTF_8) {
      @Override
      public void println(String line) {
        super.println(line);
        if (line.endsWith("Trying again.")) {
          Thread.currentThread().interrupt();
        }
      }
    };
    assertEquals(1, backUp(disk, out));
    String first = Files.readString(report);
    assertTrue(first.contains("bootstrap.servers"), first);

    Files.createDirectories(disk.linksDirectory());
    assertEquals(1, backUp(disk, out));
    assertEquals(first, Files.readString(report));
    assertFalse(Files.exists(disk.linksDirectory()));
  }

  @Test
  void restartedContainerReportsThatBackupWasKilled() throws IOException {
    Disk disk = new Disk(directory, directory.resolve("kraft"));
    Files.createFile(directory.resolve("kafka-k3s-backup-attempt"));
    assertEquals(2, backUp(disk, new PrintStream(log, true, UTF_8)));
    assertEquals(
        "memory",
        PropertyTree.read(disk.workDirectory().resolve("backup.report")).getString("kind"));
  }

  /** Runs a backup that fails, because its client config has no servers. */
  private int backUp(Disk disk, PrintStream out) throws IOException {
    Settings settings = new Settings(new PropertyTree(), Map.of());
    return new BrokerJob("backup", settings, "kafka-0", List.of(disk), directory, out).run();
  }

  private int run(String... arguments) throws IOException {
    Path file = Files.writeString(directory.resolve("termination-log"), "");
    return Main.run(List.of(arguments), file, new PrintStream(log, true, UTF_8));
  }

  private String terminationMessage() throws IOException {
    return PropertyTree.read(directory.resolve("termination-log")).getString("message");
  }
}
