package io.github.kafkak3s.backup;

import io.github.kafkak3s.backup.cluster.FirstRepository;
import io.github.kafkak3s.backup.cluster.History;
import io.github.kafkak3s.backup.job.BackupException;
import io.github.kafkak3s.backup.job.Disk;
import io.github.kafkak3s.backup.job.Failure;
import io.github.kafkak3s.backup.job.Report;
import io.github.kafkak3s.backup.job.Requests;
import io.github.kafkak3s.backup.job.Settings;
import io.github.kafkak3s.backup.repository.Maintenance;
import io.github.kafkak3s.backup.repository.Restic;
import io.github.kafkak3s.program.FatalErrors;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;

/** The entry point of the backup program. */
public final class Main {
  /**
   * The time allowed for cleanup on shutdown. It must be shorter than the pod's termination grace
   * period.
   */
  private static final int CLEANUP_SECONDS = 25;

  /** The file from which the kubelet takes a container's termination message. */
  private static final Path TERMINATION_LOG = Path.of("/dev/termination-log");

  /** The time for the first broker of a new cluster to get a volume and an address. */
  private static final Duration CONNECT_TIMEOUT = Duration.ofMinutes(10);

  private Main() {}

  /**
   * Runs a command. Exits with code 1 if a retry may succeed, or with code 2 if the user has to fix
   * something first.
   *
   * @param arguments the command and the directory that contains the settings. {@code check},
   *     {@code prune} and {@code verify} need nothing else. For {@code backup}, {@code restore} and
   *     {@code recover}, these are followed by the broker's pod name and one {@code <mount
   *     path>=<log directory>} argument per disk.
   */
  public static void main(String[] arguments) {
    FatalErrors.install(Failure.OUT_OF_MEMORY);
    CountDownLatch finished = new CountDownLatch(1);
    interruptOnShutdown(Thread.currentThread(), finished);
    int exitCode;
    try {
      exitCode = run(List.of(arguments), TERMINATION_LOG, System.out);
    } finally {
      finished.countDown();
    }
    System.exit(exitCode);
  }

  private static void interruptOnShutdown(Thread worker, CountDownLatch finished) {
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      worker.interrupt();
      try {
        if (!finished.await(CLEANUP_SECONDS, TimeUnit.SECONDS)) {
          System.out.println("The cleanup did not finish. The next run repeats it.");
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }));
  }

  /** Runs a command and returns its exit code. Every failure is reported, including errors. */
  static int run(List<String> arguments, Path terminationLog, PrintStream out) {
    Report report = Report.inTerminationLog(terminationLog, out);
    try {
      if (arguments.size() < 2) {
        throw new BackupException("Pass a command and the directory with the settings.");
      }
      String command = arguments.get(0);
      Settings settings = Settings.read(Path.of(arguments.get(1)));
      if (BrokerJob.COMMANDS.contains(command) && arguments.size() > 3) {
        List<Disk> disks = arguments.stream().skip(3).map(Disk::parse).collect(Collectors.toList());
        Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
        return new BrokerJob(command, settings, arguments.get(2), disks, temporary, out).run();
      }
      report.markSucceeded(runWithoutVolumes(command, settings, report));
      return 0;
    } catch (Throwable error) {
      return report.markFailed(error).exitCode;
    }
  }

  private static String runWithoutVolumes(String command, Settings settings, Report report)
      throws IOException, ExecutionException, InterruptedException {
    Restic restic = new Restic(settings, Restic.SpaceCheck.NONE, report);
    switch (command) {
      case "prune":
        FirstRepository.createIfNeeded(settings, restic, report, CONNECT_TIMEOUT);
        return new Maintenance(restic, settings, report).prune();
      case "verify":
        FirstRepository.createIfNeeded(settings, restic, report, CONNECT_TIMEOUT);
        return new Maintenance(restic, settings, report).verify();
      case "check":
        Admin admin = Requests.connect(settings, CONNECT_TIMEOUT);
        try {
          History history = new History(
              admin, settings, Requests.openLedger(admin, settings, report), restic, report);
          return history
              .findPredecessor(history.openRepository())
              .map(history::describePredecessor)
              .orElse("The repository has no backups of a lost cluster.");
        } finally {
          admin.close(Duration.ZERO);
        }
      default:
        throw new BackupException("The command " + command + " is unknown, or lacks arguments.");
    }
  }
}
