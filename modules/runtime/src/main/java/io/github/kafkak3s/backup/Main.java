package io.github.kafkak3s.backup;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;

/**
 * The entry point of the backup program. It uses a file lock to prevent concurrent runs on one
 * broker, and removes temporary files whether a run succeeds or fails.
 */
public final class Main {
  private static final int EXIT_SUCCESS = 0;
  private static final int EXIT_RETRIABLE = 1;
  private static final int EXIT_PERMANENT_FAILURE = 2;

  /**
   * The time allowed for cleanup on shutdown. It must be shorter than the pod's termination grace
   * period.
   */
  private static final int CLEANUP_SECONDS = 25;

  private final String command;
  private final boolean isBackup;
  private final Settings settings;
  private final String broker;
  private final List<Disk> disks = new ArrayList<>();

  private Main(Settings settings, String[] arguments) {
    this.command = arguments[0];
    this.isBackup = command.equals("backup");
    this.settings = settings;
    this.broker = arguments[2];
    for (int i = 3; i < arguments.length; i++) {
      disks.add(Disk.parse(arguments[i]));
    }
  }

  /**
   * Runs a command. Exits with code 1 if a retry may succeed, or with code 2 if the user has to fix
   * something first.
   *
   * @param arguments the command ({@code backup}, {@code restore} or {@code prune}) and the
   *     directory that contains the settings. For {@code backup} and {@code restore}, these are
   *     followed by the broker's pod name and one {@code <mount path>=<log directory>} argument per
   *     disk.
   */
  public static void main(String[] arguments) {
    // Discard stderr, because the Kafka client logs every connection attempt to it.
    System.setErr(new PrintStream(OutputStream.nullOutputStream()));
    CountDownLatch finished = new CountDownLatch(1);
    interruptOnShutdown(Thread.currentThread(), finished);
    int exitCode = EXIT_RETRIABLE;
    try {
      exitCode = run(arguments);
    } catch (IOException | InterruptedException e) {
      System.out.println(describe(e));
    } catch (RuntimeException e) {
      e.printStackTrace(System.out);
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

  private static int run(String[] arguments) throws IOException, InterruptedException {
    Settings settings = Settings.read(Path.of(arguments[1]));
    if (!arguments[0].equals("prune")) {
      return new Main(settings, arguments).runExclusively();
    }
    Restic restic = new Restic(settings, List.of());
    System.out.println(
        restic.repositoryExists() ? restic.pruneAndCheck() : "There is no repository yet.");
    return EXIT_SUCCESS;
  }

  private int runExclusively() throws IOException, InterruptedException {
    Path work = Files.createDirectories(disks.get(0).workDirectory());
    try (FileChannel lock = FileChannel.open(work.resolve(command + ".lock"), CREATE, WRITE)) {
      if (lock.tryLock() == null) {
        System.out.println("Waiting for another " + command + " Job of " + broker + " to end.");
        lock.lock();
      }
      Report report =
          new Report(work.resolve(command + ".report"), settings.restoreId(), System.out);
      try {
        cleanUp();
        executeCommand(report);
        report.markSucceeded("The " + command + " is complete.");
        return EXIT_SUCCESS;
      } catch (IOException | ExecutionException | InterruptedException | KafkaException e) {
        Thread.interrupted(); // Clear the interrupt flag, which would abort writing the report.
        report.markFailed(describe(e));
        return e instanceof BackupException ? EXIT_PERMANENT_FAILURE : EXIT_RETRIABLE;
      } catch (RuntimeException e) {
        report.markFailed("Unexpected error: " + e);
        throw e;
      } finally {
        cleanUp();
      }
    }
  }

  private void executeCommand(Report report)
      throws IOException, ExecutionException, InterruptedException {
    // This marker file reveals that an earlier attempt was killed, because it survives a container
    // restart (but not the deletion of the pod). The restarted container only removes the hard
    // links. It does not retry the backup, because a second kill would leave the links in place
    // until the next backup.
    Path attempt = Path.of(System.getProperty("java.io.tmpdir"), "kafka-k3s-" + command);
    if (isBackup && Files.exists(attempt)) {
      throw new BackupException("The backup was killed, most likely for lack of memory. Increase"
          + " backup.resources.limits.memory.");
    }
    report.markRunning("Starting the " + command + " on " + broker + ".");
    Admin admin = Admin.create(settings.clientConfig());
    try {
      if (isBackup) {
        Files.createFile(attempt);
        new Backup(admin, settings, broker, disks, report).run();
      } else {
        new Restore(admin, settings, disks, report).run();
      }
    } finally {
      Files.deleteIfExists(attempt);
      admin.close(Duration.ZERO);
    }
  }

  private void cleanUp() throws IOException {
    for (Disk disk : disks) {
      Disk.deleteRecursively(isBackup ? disk.linksDirectory() : disk.downloadsDirectory());
    }
  }

  private static String describe(Exception e) {
    if (e instanceof InterruptedException) {
      return "The pod was stopped before it finished.";
    }
    if (e instanceof ExecutionException || e instanceof KafkaException) {
      return "A request to Kafka failed: " + (e.getCause() == null ? e : e.getCause());
    }
    // Include the class name of a file system exception, because its message is often just a path.
    return e instanceof FileSystemException ? e.toString() : String.valueOf(e.getMessage());
  }
}
