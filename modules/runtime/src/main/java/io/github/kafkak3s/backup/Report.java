package io.github.kafkak3s.backup;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Logs the progress of a backup or restore, and writes its status to a file on the broker's volume,
 * where the {@code status} goal reads it. The pod's log is not enough, because finished pods are
 * deleted quickly so that they do not block the deletion of the broker's PVC.
 */
final class Report {
  private final Path file;
  private final PrintStream out;
  private final PropertyTree fields;
  private final List<String> warnings = new ArrayList<>();
  private String lastMessage = "";

  /** Opens the report file. The restore points that the previous run wrote to it are preserved. */
  Report(Path file, String restoreId, PrintStream out) throws IOException {
    this.file = file;
    this.out = out;
    this.fields = PropertyTree.parse(Files.exists(file) ? Files.readString(file) : "");
    fields.put("format", 1);
    if (!fields.getString("restoreId").equals(restoreId)) {
      fields.put("warnings", "");
    }
    fields.put("restoreId", restoreId);
  }

  void log(String message) {
    out.println(message.strip());
  }

  /** Sets the points in time to which the whole cluster can be restored, newest first. */
  void setRestorePoints(List<Instant> points) {
    fields.put(
        "restorePoints", points.stream().map(Instant::toString).collect(Collectors.joining(" ")));
  }

  void markRunning(String message) {
    writeStatus("running", message);
  }

  void markWaiting(String message) {
    writeStatus("waiting", message);
  }

  /** Adds a warning that is reported when the command has succeeded. */
  void addWarning(String warning) {
    warnings.add(warning);
  }

  void markSucceeded(String message) {
    warnings.forEach(this::log);
    // A restore that has already run keeps the warnings of its first run.
    if (!warnings.isEmpty()) {
      fields.put("warnings", String.join(" ", warnings));
    }
    writeStatus("succeeded", message);
  }

  void markFailed(String message) {
    writeStatus("failed", message);
  }

  private void writeStatus(String state, String message) {
    if (message.equals(lastMessage)) {
      return;
    }
    lastMessage = message;
    log(message);
    fields.put("state", state);
    fields.put("message", message);
    fields.put("time", Instant.now().truncatedTo(ChronoUnit.SECONDS));
    try {
      Path next = Files.writeString(Path.of(file + ".next"), fields.toPropertiesText());
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      log("Cannot write " + file + ": " + e.getMessage());
    }
  }
}
