package io.github.kafkak3s.backup.job;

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
    open("").markFailed(new BackupException(FailureKind.PASSWORD, "Wrong password."));
    assertEquals("failed", field("state"));
    assertEquals("password", field("kind"));
    assertEquals("1970-01-01T00:00:02Z 1970-01-01T00:00:01Z", field("restorePoints"));
  }

  @Test
  void keepsWarningsUntilAnotherRestoreStarts() throws IOException {
    Report first = open("first");
    first.addWarning("Orders has a gap.");
    first.addWarning("Payments has a gap.");
    first.markSucceeded("Complete.");
    open("first").markSucceeded("Complete.");
    assertEquals("Orders has a gap.\nPayments has a gap.", field("warnings"));
    open("second").markRunning("Starting.");
    assertEquals("", field("warnings"));
  }

  @Test
  void repeatedRunOfFinishedRestoreLeavesItsReportUnchanged() throws IOException {
    Report first = open("first");
    first.put("table/orders/servedRecords", 3);
    first.markSucceeded("Complete.");
    String text = Files.readString(directory.resolve("report"));
    Report second = open("first");
    second.markWaiting("Waiting until a broker is running.");
    second.markFailed(new InterruptedException());
    second.discardUnlessProtected();
    assertEquals(text, Files.readString(directory.resolve("report")));
  }

  @Test
  void idleAutomaticRestoreDeletesOnlyItsOwnReport() throws IOException {
    Report own = open(Settings.RECOVERY_ID);
    own.markWaiting("Waiting until a broker is running.");
    own.discardUnlessProtected();
    assertTrue(Files.notExists(directory.resolve("report")));

    open("first").markFailed(new BackupException("A topic exists."));
    Report idle = open(Settings.RECOVERY_ID);
    idle.markWaiting("Waiting until a broker is running.");
    idle.discardUnlessProtected();
    assertEquals("A topic exists.", field("message"));
  }

  @Test
  void backupDropsWarningsAndKindOfPreviousRun() throws IOException {
    Report previous = open("");
    previous.addWarning("Orders was created again.");
    previous.markFailed(new BackupException(FailureKind.DAMAGE, "Damaged."));
    open("").markSucceeded("Complete.");
    assertEquals(List.of("", ""), List.of(field("warnings"), field("kind")));
  }

  @Test
  void reportsErrorsWithTheirCause() throws IOException {
    assertEquals(2, open("").markFailed(new OutOfMemoryError("Java heap space")).exitCode);
    assertEquals("memory", field("kind"));
    assertEquals(1, open("").markFailed(new NoClassDefFoundError("org/apache/Missing")).exitCode);
    assertEquals(
        "Unexpected error: java.lang.NoClassDefFoundError: org/apache/Missing", field("message"));
    assertTrue(log.toString(UTF_8).contains("\tat " + getClass().getName()));
  }

  @Test
  void shortensMessageToFitTerminationLog() throws IOException {
    Path file = Files.createFile(directory.resolve("report"));
    Report.inTerminationLog(file, new PrintStream(log, true, UTF_8))
        .markFailed(new BackupException(FailureKind.DAMAGE, "Damaged: " + "ü=".repeat(5_000)));
    assertTrue(Files.size(file) <= 4096);
    assertEquals("damage", field("kind"));
    assertTrue(field("message").startsWith("Damaged: ü="));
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
    report.markFailed(new BackupException("The disk is full."));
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
