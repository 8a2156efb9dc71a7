package io.github.kafkak3s.backup.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Logs the progress of a command, and writes its status where the {@code status} goal reads it: to
 * a file on the broker's volume, or to the container's termination log. The pod's log is not
 * enough, because finished pods are deleted quickly so that they do not block the deletion of the
 * broker's PVC.
 */
public final class Report {
  /** The ids of the restores that were complete before an automatic restore. */
  public static final String COMPLETED_RESTORES = "completedRestores";

  private static final String RESTORE_POINTS = "restorePoints";
  private static final String SUCCEEDED = "succeeded";

  /** The kubelet's limit for a termination message. */
  private static final int MAX_TERMINATION_BYTES = 4096;

  private final Path file;
  private final boolean isTerminationLog;
  private final PrintStream out;
  private final PropertyTree fields = new PropertyTree();
  private final Set<String> warnings = new LinkedHashSet<>();

  /** Whether the file has a result that this run must not replace. */
  private boolean isProtected;

  private String lastMessage = "";

  /**
   * Opens the report file on a volume. The restore points of the previous run are preserved. If the
   * file reports the success of the same restore, it stays unchanged until {@link #reopen}. For the
   * automatic restore, so does the report of any other restore.
   *
   * @param restoreId the id of the restore, or an empty string for a backup
   */
  public Report(Path file, String restoreId, PrintStream out) throws IOException {
    this(file, false, out);
    PropertyTree previous = PropertyTree.read(file);
    if (previous.has(RESTORE_POINTS)) {
      fields.put(RESTORE_POINTS, previous.getString(RESTORE_POINTS));
    }
    isProtected = !restoreId.isEmpty() && outranks(previous, restoreId);
    fields.put("restoreId", restoreId);
  }

  private static boolean outranks(PropertyTree previous, String restoreId) {
    String idInFile = previous.getString("restoreId");
    if (idInFile.equals(restoreId)) {
      return previous.getString("state").equals(SUCCEEDED);
    }
    // The automatic restore starts every few minutes, and usually finds nothing to do. So does the
    // Job of a restore that was left in kafka.yaml.
    if (restoreId.equals(Settings.RECOVERY_ID)) {
      return !idInFile.isEmpty();
    }
    return List.of(previous.getString(COMPLETED_RESTORES).split(" ", -1)).contains(restoreId);
  }

  private Report(Path file, boolean isTerminationLog, PrintStream out) {
    this.file = file;
    this.isTerminationLog = isTerminationLog;
    this.out = out;
    fields.put("format", 1);
  }

  /** Returns a report that is written to a termination log, if that file exists. */
  public static Report inTerminationLog(Path file, PrintStream out) {
    return new Report(file, true, out);
  }

  /** Allows this run to replace a protected report. */
  public void reopen() {
    isProtected = false;
  }

  /** Deletes the report of a restore that has turned out to be unnecessary. */
  public void discardUnlessProtected() throws IOException {
    if (!isProtected) {
      Files.deleteIfExists(file);
    }
  }

  public void log(String message) {
    out.println(message.strip());
  }

  /** Sets a field, which is written with the next status. */
  public void put(String field, Object value) {
    fields.put(field, value);
  }

  /** Sets the points in time to which the whole cluster can be restored, newest first. */
  public void setRestorePoints(List<Instant> points) {
    put(
        RESTORE_POINTS,
        points.stream().distinct().map(Instant::toString).collect(Collectors.joining(" ")));
  }

  public void markRunning(String message) {
    writeStatus("running", message);
  }

  public void markWaiting(String message) {
    writeStatus("waiting", message);
  }

  /** Adds a warning that is logged when the command ends. */
  public void addWarning(String warning) {
    warnings.add(warning);
  }

  public boolean hasWarnings() {
    return !warnings.isEmpty();
  }

  public void markSucceeded(String message) {
    warnings.forEach(this::log);
    writeStatus(SUCCEEDED, message);
  }

  /** Reports the error that ended the run, and returns its description. */
  public Failure markFailed(Throwable error) {
    Thread.interrupted(); // Clear the interrupt flag, which would abort writing the report.
    Failure failure = Failure.of(error);
    if (failure.isUnexpected) {
      error.printStackTrace(out);
    }
    warnings.forEach(this::log);
    put("kind", failure.kind.reportValue());
    writeStatus("failed", failure.message);
    return failure;
  }

  private void writeStatus(String state, String message) {
    if (message.equals(lastMessage)) {
      return;
    }
    lastMessage = message;
    log(message);
    if (isProtected) {
      return;
    }
    put("state", state);
    put("message", message);
    put("warnings", String.join("\n", warnings));
    put("time", Instant.now().truncatedTo(ChronoUnit.SECONDS));
    try {
      if (!isTerminationLog) {
        fields.write(file);
      } else if (Files.exists(file)) {
        Files.write(file, shortenedFields(message));
      }
    } catch (IOException e) {
      log("Cannot write " + file + ": " + e.getMessage());
    }
  }

  private byte[] shortenedFields(String message) throws IOException {
    byte[] bytes = fields.toPropertiesText().getBytes(UTF_8);
    for (int length = message.length() * 3 / 4;
        bytes.length > MAX_TERMINATION_BYTES && length > 0;
        length = length * 3 / 4) {
      put("message", message.substring(0, length) + "...");
      bytes = fields.toPropertiesText().getBytes(UTF_8);
    }
    return bytes;
  }
}
