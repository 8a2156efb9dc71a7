package io.github.kafkak3s.backup.repository;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.github.kafkak3s.backup.job.BackupException;
import io.github.kafkak3s.backup.job.FailureKind;
import io.github.kafkak3s.backup.job.Report;
import io.github.kafkak3s.backup.job.RepositoryException;
import io.github.kafkak3s.backup.job.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Runs restic, which takes its password and the storage credentials from the environment. */
public final class Restic {
  // The exit codes that restic uses since version 0.17.1.
  private static final int EXIT_FAILED = 1;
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

  /** restic treats a lock as stale after 30 minutes, so a longer wait outlasts a killed process. */
  private static final Duration LOCK_TIMEOUT = Duration.ofMinutes(45);

  private static final DateTimeFormatter TIME_FORMAT =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** Parses the verbose output. With {@code --json}, restic's errors would be JSON too. */
  private static final Pattern SAVED_FILE = Pattern.compile("(?:new|modified) +(/.*), saved in .*");

  private static final int MAX_ERROR_LINES = 3;
  private static final int MAX_IDS_PER_COMMAND = 1_000;

  /** Stops restic, by throwing, when a disk is nearly full. */
  public interface SpaceCheck {
    /** For a Job that mounts no disk of a broker. */
    SpaceCheck NONE = () -> {};

    void run() throws IOException;
  }

  /** Receives the progress of a command while restic runs. */
  public interface Listener<T> {
    void accept(T progress) throws IOException;
  }

  private final Settings settings;
  private final SpaceCheck spaceCheck;
  private final Report report;
  private final Duration lockTimeout;

  public Restic(Settings settings, SpaceCheck spaceCheck, Report report) {
    this(settings, spaceCheck, report, LOCK_TIMEOUT);
  }

  public Restic(Settings settings, SpaceCheck spaceCheck, Report report, Duration lockTimeout) {
    this.settings = settings;
    this.spaceCheck = spaceCheck;
    this.report = report;
    this.lockTimeout = lockTimeout;
  }

  /**
   * Returns the repository's id, or empty if the storage answers "not found". Fails if the storage
   * is unreachable or the password is wrong.
   */
  public Optional<String> repositoryId() throws IOException, InterruptedException {
    Result result = execute(List.of("cat", "config", "--json", "--no-lock"), CONNECT_TIMEOUT);
    if (result.exitCode == EXIT_NO_REPOSITORY) {
      return Optional.empty();
    }
    JsonNode id = new ObjectMapper().readTree(result.requireSuccess()).path("id");
    if (!id.isTextual()) {
      throw new IOException("restic did not print the id of the repository.");
    }
    return Optional.of(id.asText());
  }

  /** Returns the id of the repository, which must exist. */
  public String requireRepository() throws IOException, InterruptedException {
    return repositoryId()
        .orElseThrow(() -> new BackupException(
            FailureKind.REPOSITORY,
            "There is no repository at " + settings.repositoryName()
                + ". Check backup.repository and its storage."));
  }

  /** Creates the repository, and returns its id. */
  public String createRepository() throws IOException, InterruptedException {
    execute(List.of("init"), CONNECT_TIMEOUT).requireSuccess();
    return requireRepository();
  }

  /**
   * Saves directories as one snapshot, and returns restic's summary.
   *
   * @param labels the tags besides the cluster's tag, as {@code name=value}
   * @param parent the snapshot whose unchanged files are not read again. restic would choose it by
   *     host name and path, which the clusters in a shared repository have in common.
   * @param onSaved receives the paths that restic has just read. This is only a hint: the last
   *     paths may be missing, and another version of restic may report none.
   */
  public String backup(
      String broker,
      List<String> labels,
      Instant time,
      Optional<Snapshot> parent,
      List<Path> directories,
      Listener<Path> onSaved)
      throws IOException, InterruptedException {
    // Ignore the ctime, because creating a hard link changes it, which would make restic read every
    // file again.
    List<String> arguments = new ArrayList<>(List.of(
        "backup",
        "--ignore-ctime",
        "--verbose=2",
        "--host=" + broker,
        "--tag=" + settings.clusterTag() + "," + String.join(",", labels),
        "--time=" + TIME_FORMAT.format(time),
        parent.map(each -> "--parent=" + each.id()).orElse("--force")));
    directories.forEach(directory -> arguments.add(directory.toString()));
    Result result = executeWithLock(arguments, line -> {
      Matcher saved = SAVED_FILE.matcher(line);
      if (saved.matches()) {
        spaceCheck.run();
        onSaved.accept(Path.of(saved.group(1)));
      }
    });
    // Leave out the line for each file.
    return result
        .requireSuccess()
        .lines()
        .filter(line -> !line.contains("/"))
        .collect(Collectors.joining("\n"));
  }

  /** Saves a {@link Snapshot#markers marker} with labels, which are separated by commas. */
  public void saveMarker(String labels) throws IOException, InterruptedException {
    executeWithLock(markerArguments(labels)).requireSuccess();
  }

  /** Saves a marker, but fails instead of waiting for a lock or for the storage. */
  void saveMarkerWithoutWaiting(String labels) throws IOException, InterruptedException {
    execute(markerArguments(labels), CONNECT_TIMEOUT).requireSuccess();
  }

  private List<String> markerArguments(String labels) {
    // restic refuses to save nothing.
    return List.of(
        "backup",
        "--force",
        "--host=" + settings.ownClusterTag(),
        "--tag=" + Snapshot.MARKER_TAG + "," + labels,
        "--stdin-from-command",
        "echo");
  }

  /** Returns the snapshots of all clusters in the repository, newest first. */
  public List<Snapshot> listSnapshots() throws IOException, InterruptedException {
    return Snapshot.parseAll(run(List.of("snapshots", "--json", "--no-lock")));
  }

  /** Reads the manifest of a snapshot. Throws a {@link BackupException} if it is damaged. */
  public Manifest readManifest(Snapshot snapshot) throws IOException, InterruptedException {
    Result result = read(List.of("dump", snapshot.id(), snapshot.manifestPath()));
    if (isDamage(result)) {
      throw new BackupException(
          FailureKind.DAMAGE,
          "The backup of " + snapshot + " cannot be read. restic reports: " + result.errors);
    }
    return Manifest.parse(result.requireSuccess());
  }

  /**
   * Downloads directories of a snapshot. If some data is damaged, restic downloads the rest, and
   * leaves the damaged files incomplete.
   *
   * @param source the location to download from, as {@code <snapshot id>:<path>}
   * @param directories the directories to download, relative to that path
   * @return whether all files are complete
   */
  public boolean restore(String source, Collection<String> directories, Path target)
      throws IOException, InterruptedException {
    List<String> arguments =
        new ArrayList<>(List.of("restore", source, "--target", target.toString()));
    directories.forEach(directory -> arguments.add("--include=/" + directory));
    Result result = read(arguments);
    if (isDamage(result)) {
      report.log("restic could not download everything: " + result.errors);
      return false;
    }
    result.requireSuccess();
    return true;
  }

  /** Deletes the given snapshots, and frees their space. */
  void forgetAndPrune(List<String> snapshotIds) throws IOException, InterruptedException {
    for (int from = 0; from < snapshotIds.size(); from += MAX_IDS_PER_COMMAND) {
      List<String> arguments = new ArrayList<>(List.of("forget", "--quiet"));
      arguments.addAll(
          snapshotIds.subList(from, Math.min(snapshotIds.size(), from + MAX_IDS_PER_COMMAND)));
      executeWithLock(arguments).requireSuccess();
    }
    executeWithLock(List.of("prune", "--quiet")).requireSuccess();
  }

  /**
   * Checks the structure of the repository and a part of its data, and returns restic's errors if
   * it finds damage.
   *
   * @param part the part to read, as {@code <number>/<count>}
   */
  Optional<String> check(String part) throws IOException, InterruptedException {
    Result result = read(List.of("check", "--read-data-subset=" + part));
    if (isDamage(result)) {
      return Optional.of(result.errors);
    }
    result.requireSuccess();
    return Optional.empty();
  }

  /**
   * Returns whether a command that reads data has failed although the repository is reachable.
   * restic has the same exit code for damage and for network errors.
   */
  private boolean isDamage(Result result) throws IOException, InterruptedException {
    return result.exitCode == EXIT_FAILED && repositoryId().isPresent();
  }

  /**
   * Runs a command that reads data. A lock would block other Jobs and needs write access, so it is
   * taken only to confirm an error, which a concurrent prune can also cause.
   */
  private Result read(List<String> arguments) throws IOException, InterruptedException {
    List<String> withoutLock = new ArrayList<>(arguments);
    withoutLock.add("--no-lock");
    Result result = execute(withoutLock, NO_TIMEOUT);
    return result.exitCode == EXIT_FAILED ? executeWithLock(arguments) : result;
  }

  private Result executeWithLock(List<String> arguments) throws IOException, InterruptedException {
    return executeWithLock(arguments, line -> {});
  }

  private Result executeWithLock(List<String> arguments, Listener<String> onOutput)
      throws IOException, InterruptedException {
    Instant deadline = Instant.now().plus(lockTimeout);
    Result result = execute(arguments, NO_TIMEOUT, onOutput);
    List<String> waiting = new ArrayList<>(arguments);
    waiting.add("--retry-lock=" + Math.min(60, lockTimeout.toSeconds()) + "s");
    while (result.exitCode == EXIT_LOCKED) {
      report.markWaiting("Waiting for the lock on the repository.");
      // "restic unlock" removes only stale locks. Repeat it, because the lock of a process that was
      // killed on another host becomes stale only with time.
      run(List.of("unlock"));
      result = execute(waiting, NO_TIMEOUT, onOutput);
      if (result.exitCode == EXIT_LOCKED && Instant.now().isAfter(deadline)) {
        throw new RepositoryException(
            FailureKind.LOCKED,
            "Another process has locked the repository for more than " + lockTimeout.toMinutes()
                + " minutes. Stop that process, or let it finish. restic reports: "
                + result.errors);
      }
    }
    return result;
  }

  private String run(List<String> arguments) throws IOException, InterruptedException {
    return execute(arguments, NO_TIMEOUT).requireSuccess();
  }

  private Result execute(List<String> arguments, Duration timeout)
      throws IOException, InterruptedException {
    return execute(arguments, timeout, line -> {});
  }

  private Result execute(List<String> arguments, Duration timeout, Listener<String> onOutput)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(arguments);
    command.addAll(0, List.of(settings.resticExecutable(), "--repo", settings.repository()));
    Path output = Files.createTempFile("restic", ".out");
    Path errors = Files.createTempFile("restic", ".err");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectOutput(output.toFile()).redirectError(errors.toFile());
    builder.environment().put("TZ", "UTC"); // restic parses --time in the local time zone.
    Process process = builder.start();
    try {
      process.getOutputStream().close();
      Instant deadline = Instant.now().plus(timeout);
      GrowingFile progress = new GrowingFile(output);
      while (!process.waitFor(200, TimeUnit.MILLISECONDS)) {
        spaceCheck.run();
        for (String line : progress.readNewLines()) {
          onOutput.accept(line);
        }
        if (Instant.now().isAfter(deadline)) {
          throw new RepositoryException(
              FailureKind.REPOSITORY, unreachableRepositoryMessage() + readLastLines(errors));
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
        throw new BackupException(
            FailureKind.PASSWORD,
            "The password does not open the repository "
                + settings.repository()
                + ". Delete the Secret with the backup password, and create it"
                + " again from your copy of the original.");
      }
      if (command.equals("cat") || command.equals("init")) {
        throw new RepositoryException(
            FailureKind.REPOSITORY, unreachableRepositoryMessage() + errors);
      }
      throw new IOException("restic " + command + " failed: " + errors);
    }
  }
}
