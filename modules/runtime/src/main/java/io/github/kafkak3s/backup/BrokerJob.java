package io.github.kafkak3s.backup;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.github.kafkak3s.backup.capture.Backup;
import io.github.kafkak3s.backup.job.BackupException;
import io.github.kafkak3s.backup.job.Disk;
import io.github.kafkak3s.backup.job.Failure;
import io.github.kafkak3s.backup.job.FailureKind;
import io.github.kafkak3s.backup.job.Report;
import io.github.kafkak3s.backup.job.Requests;
import io.github.kafkak3s.backup.job.Settings;
import io.github.kafkak3s.backup.restore.Recovery;
import io.github.kafkak3s.backup.restore.Restore;
import io.github.kafkak3s.program.Directories;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;

/**
 * Runs a command on the volumes of a broker. It uses a file lock to prevent concurrent runs, and
 * removes temporary files whether a run succeeds or fails.
 */
final class BrokerJob {
  static final Set<String> COMMANDS = Set.of("backup", "restore", "recover");

  private static final int MAX_BACKUP_ATTEMPTS = 3;
  private static final long RETRY_MILLIS = 5_000;

  /** The time for the broker's pod, which is already scheduled, to get an address. */
  private static final Duration CONNECT_TIMEOUT = Duration.ofMinutes(2);

  private final String command;
  private final boolean isBackup;
  private final Settings settings;
  private final String broker;
  private final List<Disk> disks;
  private final PrintStream out;

  /**
   * The file that tells a restarted container how the pod's backup ended. It is empty while the
   * backup runs, and has the exit code and the message after a failure.
   */
  private final Path attempt;

  /**
   * Creates a job.
   *
   * @param podDirectory a directory that survives a container restart, but not the pod's deletion
   */
  BrokerJob(
      String command,
      Settings settings,
      String broker,
      List<Disk> disks,
      Path podDirectory,
      PrintStream out) {
    this.command = command;
    this.isBackup = command.equals("backup");
    this.settings = settings;
    this.broker = broker;
    this.disks = disks;
    this.attempt = podDirectory.resolve("kafka-k3s-backup-attempt");
    this.out = out;
  }

  /** Runs the command and returns the exit code. */
  int run() throws IOException {
    String name = isBackup ? "backup" : "restore";
    Path work = Files.createDirectories(disks.get(0).workDirectory());
    try (FileChannel lock = FileChannel.open(work.resolve(name + ".lock"), CREATE, WRITE)) {
      if (lock.tryLock() == null) {
        out.println("Waiting for another " + name + " Job of " + broker + " to end.");
        lock.lock();
      }
      String id = command.equals("recover") ? Settings.RECOVERY_ID : settings.restoreId();
      Report report = new Report(work.resolve(name + ".report"), isBackup ? "" : id, out);
      try {
        cleanUp();
        return isBackup ? backUpOncePerPod(report) : execute(report);
      } catch (Throwable error) {
        return report.markFailed(error).exitCode;
      } finally {
        cleanUp();
      }
    }
  }

  /**
   * Runs the backup, unless the container has restarted. A restarted container only removes the
   * hard links. Kubernetes kills the last attempt of a Job as it starts, which would replace the
   * cause in the report and could leave new links behind.
   */
  private int backUpOncePerPod(Report report) throws IOException {
    if (Files.exists(attempt)) {
      String[] outcome = Files.readString(attempt).split(" ", 2);
      if (outcome.length < 2) {
        throw new BackupException(
            FailureKind.MEMORY,
            "The backup was killed, most likely for lack of memory. Increase"
                + " backup.resources.limits.memory.");
      }
      report.log(outcome[1]);
      return Integer.parseInt(outcome[0]);
    }
    Files.createFile(attempt);
    try {
      int exitCode = backUpWithRetries(report);
      Files.delete(attempt);
      return exitCode;
    } catch (Throwable error) {
      Failure failure = report.markFailed(error);
      Files.writeString(attempt, failure.exitCode + " " + failure.message);
      return failure.exitCode;
    }
  }

  private int backUpWithRetries(Report report) throws Exception {
    report.markRunning("Starting the backup on " + broker + ".");
    for (int attempts = 1; ; attempts++) {
      try {
        return execute(report);
      } catch (Exception e) {
        Failure failure = Failure.of(e);
        if (!failure.isTransient() || attempts == MAX_BACKUP_ATTEMPTS) {
          throw e;
        }
        report.log(failure.message + " Trying again.");
        cleanUp();
        try {
          Thread.sleep(RETRY_MILLIS);
        } catch (InterruptedException stopped) {
          throw e; // The first error is the cause that the user needs.
        }
      }
    }
  }

  private int execute(Report report) throws IOException, ExecutionException, InterruptedException {
    // A backup has retries of its own.
    Admin admin = Requests.connect(settings, isBackup ? Duration.ZERO : CONNECT_TIMEOUT);
    try {
      if (isBackup) {
        new Backup(admin, settings, broker, disks, report).run();
        report.markSucceeded("The backup is complete.");
      } else if (command.equals("recover")) {
        new Recovery(admin, settings, disks, report).run();
      } else {
        new Restore(admin, settings, Requests.openLedger(admin, settings, report), disks, report)
            .run();
      }
      return 0;
    } finally {
      admin.close(Duration.ZERO);
    }
  }

  private void cleanUp() throws IOException {
    for (Disk disk : disks) {
      Directories.deleteRecursively(isBackup ? disk.linksDirectory() : disk.downloadsDirectory());
    }
  }
}
