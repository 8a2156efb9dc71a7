package io.github.kafkak3s.backup;

import static io.github.kafkak3s.TextAssertions.assertContains;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.backup.job.Disk;
import io.github.kafkak3s.backup.job.FailureKind;
import io.github.kafkak3s.backup.job.PropertyTree;
import io.github.kafkak3s.backup.job.Report;
import io.github.kafkak3s.backup.job.RepositoryException;
import io.github.kafkak3s.backup.job.Settings;
import io.github.kafkak3s.backup.repository.Maintenance;
import io.github.kafkak3s.backup.repository.Restic;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests pruning and verification with real restic, and without brokers. */
@Requires({Requirement.LINUX, Requirement.RESTIC})
@Tag("slow")
class MaintenanceTest {
  private final ByteArrayOutputStream log = new ByteArrayOutputStream();

  @TempDir
  Path directory;

  private Settings settings;
  private Restic restic;
  private Maintenance maintenance;

  @BeforeEach
  void createRepository() throws Exception {
    PropertyTree tree =
        PropertyTree.parse("cluster=test/kafka\nkeepHours=24\nverifyDays=2\nbroker/kafka-0=true");
    tree.put("restic", ResticScript.write(directory));
    tree.put("repository", directory.resolve("repository"));
    settings = new Settings(tree, Map.of());
    Report report = new Report(directory.resolve("report"), "", new PrintStream(log, true, UTF_8));
    restic = new Restic(settings, Restic.SpaceCheck.NONE, report, Duration.ofSeconds(1));
    maintenance = new Maintenance(restic, settings, report);
    restic.createRepository();
  }

  @Test
  void verifiesThePartsInTurnAndPrunesOldMarkersAndRestoredHistories() throws Exception {
    Path data = Files.writeString(directory.resolve("data"), "records");
    Instant now = Instant.now();
    restic.backup(
        "kafka-0",
        List.of("history=lost"),
        now.minus(Duration.ofDays(2)),
        Optional.empty(),
        List.of(data),
        file -> {});
    restic.backup(
        "kafka-0",
        List.of("history=own", "continues=lost"),
        now,
        Optional.empty(),
        List.of(data),
        file -> {});
    assertContains("Part 1 of 2", maintenance.verify());
    restic.saveMarker("restored=removed");
    assertContains("Part 2 of 2", maintenance.verify());

    maintenance.prune();

    assertEquals(
        List.of("2", "own"),
        restic.listSnapshots().stream()
            .map(each -> each.label("part").orElse(each.history()))
            .toList());
  }

  @Test
  void pruningReportsLockAndSucceedsOnceItsProcessIsDead() throws Exception {
    Process holder = new ProcessBuilder(
            settings.resticExecutable(), "--repo", settings.repository(), "backup", "--stdin")
        .start();
    try {
      Path locks = directory.resolve("repository/locks");
      Polling.until(
          "the lock",
          () -> Disk.list(locks).stream().anyMatch(file -> !file.toString().contains("-tmp-")));
      assertEquals(
          FailureKind.LOCKED,
          assertThrows(RepositoryException.class, maintenance::prune).kind());
      assertContains("Waiting for the lock on the repository.", log.toString(UTF_8));
    } finally {
      holder.destroyForcibly().waitFor();
    }
    assertEquals("The expired backups are deleted.", maintenance.prune());
  }

  @Test
  void vanishedRepositoryIsAnError() throws Exception {
    Files.move(directory.resolve("repository"), directory.resolve("hidden"));
    InProcessBackups.assertRefused("There is no repository", maintenance::prune);
    InProcessBackups.assertRefused("There is no repository", maintenance::verify);
  }

  @Test
  void repeatsFailedDownloadWithLock() throws Exception {
    Path data = Files.writeString(directory.resolve("data"), "records");
    restic.backup(
        "kafka-0",
        List.of("history=own"),
        Instant.now(),
        Optional.empty(),
        List.of(data),
        file -> {});
    // A download without a lock fails, as it can while another process prunes.
    Path script = Path.of(settings.resticExecutable());
    Files.writeString(
        script,
        Files.readString(script)
            .replace("sh\n", "sh\ncase \"$*\" in *' restore '*--no-lock*) exit 1;; esac\n"));
    assertTrue(restic.restore("latest:" + directory, List.of("data"), directory.resolve("copy")));
    assertEquals("records", Files.readString(directory.resolve("copy/data")));
  }
}
