package io.github.kafkak3s.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportTest {
  private final ByteArrayOutputStream log = new ByteArrayOutputStream();

  @TempDir
  Path directory;

  @Test
  void failedBackupKeepsRestorePointsOfPreviousRun() throws IOException {
    Report previous = open("");
    previous.setRestorePoints(List.of(Instant.ofEpochSecond(2), Instant.ofEpochSecond(1)));
    previous.markSucceeded("Complete.");
    open("").markFailed("Wrong password.");
    assertEquals("failed", field("state"));
    assertEquals("1970-01-01T00:00:02Z 1970-01-01T00:00:01Z", field("restorePoints"));
  }

  @Test
  void keepsWarningsUntilAnotherRestoreStarts() throws IOException {
    Report first = open("first");
    first.addWarning("Orders has a gap.");
    first.addWarning("Payments has a gap.");
    first.markSucceeded("Complete.");
    open("first").markSucceeded("Complete.");
    assertEquals("Orders has a gap. Payments has a gap.", field("warnings"));
    open("second").markRunning("Starting.");
    assertEquals("", field("warnings"));
  }

  @Test
  void logsRepeatedWaitingMessageOnce() throws IOException {
    Report report = open("first");
    report.markWaiting("Stop billing.");
    report.markWaiting("Stop billing.");
    report.markWaiting("Stop shipping.");
    assertEquals(
        List.of("Stop billing.", "Stop shipping."), log.toString(UTF_8).lines().toList());
    assertEquals("waiting", field("state"));
    assertEquals("Stop shipping.", field("message"));
  }

  @Test
  void keepsPreviousReportAndLogsStatusIfFileCannotBeWritten() throws IOException {
    Report report = open("first");
    report.markRunning("Starting.");
    Files.createDirectory(directory.resolve("report.next"));
    report.markFailed("The disk is full.");
    List<String> lines = log.toString(UTF_8).lines().toList();
    assertEquals("The disk is full.", lines.get(1));
    assertTrue(lines.get(2).startsWith("Cannot write "), lines::toString);
    assertEquals("Starting.", field("message"));
  }

  private Report open(String restoreId) throws IOException {
    return new Report(directory.resolve("report"), restoreId, new PrintStream(log, true, UTF_8));
  }

  private String field(String name) throws IOException {
    return PropertyTree.parse(Files.readString(directory.resolve("report"))).getString(name);
  }
}
