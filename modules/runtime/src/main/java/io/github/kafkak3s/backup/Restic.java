package io.github.kafkak3s.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs restic, which takes its password and the storage credentials from the environment. */
final class Restic {
  // The exit codes that restic uses since version 0.17.1.
  private static final int EXIT_NO_REPOSITORY = 10;
  private static final int EXIT_LOCKED = 11;
  private static final int EXIT_WRONG_PASSWORD = 12;

  /**
   * The timeout for opening the repository. Without it, restic would retry an unreachable
   * repository for 15 minutes.
   */
  private static final Duration CONNECT_TIMEOUT = Duration.ofMinutes(1);

  /**
   * An effectively unlimited timeout for long-running restic commands. The deadline of the
   * Kubernetes Job limits these commands instead.
   */
  private static final Duration NO_TIMEOUT = Duration.ofDays(365);

  private static final int MAX_ERROR_LINES = 3;

  private final Settings settings;
  private final List<Disk> disks;

  /** Creates a runner that stops restic when one of the given disks is nearly full. */
  Restic(Settings settings, List<Disk> disks) {
    this.settings = settings;
    this.disks = disks;
  }

  /** Returns whether the repository exists. Fails if it is unreachable or the password is wrong. */
  boolean repositoryExists() throws IOException, InterruptedException {
    Result result = execute(List.of("cat", "config", "--no-lock"), CONNECT_TIMEOUT);
    if (result.exitCode == EXIT_NO_REPOSITORY) {
      return false;
    }
    result.requireSuccess();
    return true;
  }

  void createRepository() throws IOException, InterruptedException {
    execute(List.of("init"), CONNECT_TIMEOUT).requireSuccess();
  }

  /** Saves directories as one snapshot, and returns restic's summary. */
  String backup(String broker, List<Path> directories) throws IOException, InterruptedException {
    // Ignore the ctime, because creating a hard link changes it, which would make restic read every
    // file again.
    List<String> arguments = new ArrayList<>(
        List.of("backup", "--ignore-ctime", "--host", broker, "--tag", settings.clusterTag()));
    directories.forEach(directory -> arguments.add(directory.toString()));
    return runWithLock(arguments);
  }

  /** Returns the snapshots of all clusters in the repository, newest first. */
  List<Snapshot> listSnapshots() throws IOException, InterruptedException {
    return Snapshot.parseAll(run(List.of("snapshots", "--json", "--no-lock")));
  }

  Manifest readManifest(Snapshot snapshot) throws IOException, InterruptedException {
    return Manifest.parse(
        run(List.of("dump", "--no-lock", snapshot.id(), snapshot.manifestPath())));
  }

  /**
   * Downloads the segments of the given partitions of one topic.
   *
   * @param source the location to download from, as {@code <snapshot id>:<path>}, where the path is
   *     the parent of the partition directories
   */
  void restore(String source, Collection<Integer> partitions, Path target)
      throws IOException, InterruptedException {
    List<String> arguments =
        new ArrayList<>(List.of("restore", "--no-lock", source, "--target", target.toString()));
    partitions.forEach(partition -> arguments.add("--include=/" + partition));
    run(arguments);
  }

  /**
   * Deletes this cluster's expired snapshots, and checks the structure of the repository. Retention
   * counts from each broker's own newest snapshot, so a broker whose backups fail keeps its last
   * ones.
   */
  String pruneAndCheck() throws IOException, InterruptedException {
    List<String> ofRemovedBrokers = Snapshot.expiredIdsOfRemovedBrokers(listSnapshots(), settings);
    if (!ofRemovedBrokers.isEmpty()) {
      List<String> arguments = new ArrayList<>(List.of("forget", "--quiet", "--prune"));
      arguments.addAll(ofRemovedBrokers);
      runWithLock(arguments);
    }
    String keep = "--keep-within=" + settings.retention().toHours() + "h";
    String tag = "--tag=" + settings.clusterTag();
    return runWithLock(List.of("forget", "--quiet", "--prune", tag, "--group-by=host,tags", keep))
        + runWithLock(List.of("check"));
  }

  private String runWithLock(List<String> arguments) throws IOException, InterruptedException {
    Result result = execute(arguments, NO_TIMEOUT);
    if (result.exitCode != EXIT_LOCKED) {
      return result.requireSuccess();
    }
    // "restic unlock" removes only stale locks, such as those left behind by a killed restic
    // process.
    run(List.of("unlock"));
    List<String> waiting = new ArrayList<>(arguments);
    waiting.add("--retry-lock=30m");
    return run(waiting);
  }

  private String run(List<String> arguments) throws IOException, InterruptedException {
    return execute(arguments, NO_TIMEOUT).requireSuccess();
  }

  private Result execute(List<String> arguments, Duration timeout)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(arguments);
    command.addAll(0, List.of(settings.resticExecutable(), "--repo", settings.repository()));
    Path output = Files.createTempFile("restic", ".out");
    Path errors = Files.createTempFile("restic", ".err");
    Process process = new ProcessBuilder(command)
        .redirectOutput(output.toFile())
        .redirectError(errors.toFile())
        .start();
    try {
      process.getOutputStream().close();
      Instant deadline = Instant.now().plus(timeout);
      while (!process.waitFor(200, TimeUnit.MILLISECONDS)) {
        for (Disk disk : disks) {
          disk.requireReservedSpaceFree();
        }
        if (Instant.now().isAfter(deadline)) {
          throw new IOException(unreachableRepositoryMessage() + readLastLines(errors));
        }
      }
      return new Result(
          arguments.get(0), process.exitValue(), Files.readString(output), readLastLines(errors));
    } finally {
      stop(process);
      Files.delete(output);
      Files.delete(errors);
    }
  }

  /**
   * Stops the restic process gracefully, so that it has time to remove its lock from the
   * repository, and kills it after five seconds.
   */
  private static void stop(Process process) throws InterruptedException {
    process.destroy();
    if (!process.waitFor(5, TimeUnit.SECONDS)) {
      process.destroyForcibly().waitFor();
    }
  }

  private String unreachableRepositoryMessage() {
    return "Cannot open the repository " + settings.repository() + ". Check backup.repository,"
        + " the Secret in backup.secret, and the network. restic reports: ";
  }

  private static String readLastLines(Path errors) throws IOException {
    List<String> lines = List.of(Files.readString(errors).strip().split("\\R+"));
    return String.join(
        "\n", lines.subList(Math.max(0, lines.size() - MAX_ERROR_LINES), lines.size()));
  }

  private final class Result {
    private final String command;
    private final int exitCode;
    private final String output;
    private final String errors;

    Result(String command, int exitCode, String output, String errors) {
      this.command = command;
      this.exitCode = exitCode;
      this.output = output;
      this.errors = errors;
    }

    /** Returns the standard output, or throws if restic failed. */
    String requireSuccess() throws IOException {
      if (exitCode == 0) {
        return output;
      }
      if (exitCode == EXIT_WRONG_PASSWORD) {
        throw new BackupException("The password does not open the repository "
            + settings.repository() + ". Delete the Secret with the backup password, and create it"
            + " again from your copy of the original.");
      }
      boolean isOpening = command.equals("cat") || command.equals("init");
      throw new IOException(
          (isOpening ? unreachableRepositoryMessage() : "restic " + command + " failed: ")
              + errors);
    }
  }
}
