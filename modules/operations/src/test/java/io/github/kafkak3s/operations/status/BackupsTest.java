package io.github.kafkak3s.operations.status;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the backup and restore output of {@code status}. The simulated cluster has backups every
 * two hours and a restore, and the simulated time is 18:45.
 */
class BackupsTest {
  private static final String SUCCESSFUL_RESTORE_REPORT =
      "restoreId=ebb577a9b54c\\nstate=succeeded";

  @Test
  void showsAgeAndRestorePointsOfTheNewestReport() throws Exception {
    String output = statusOutput("""
        changes: {CronJob/*: {status: {lastSuccessfulTime: "2026-12-20T18:00:00Z"}}}
        reports:
          kafka-0.backup.report: restorePoints=2026-12-20T17:00:00Z 2026-12-01T00:00:00Z
          kafka-1.backup.report: restorePoints=2026-12-20T18:00:00Z 2026-12-20T17:00:00Z
        """);
    assertContains("backup: kafka-0-backup 45 min ago, kafka-1-backup 45 min ago", output);
    assertContains("restore points: 2026-12-20T18:00:00Z, 2026-12-20T17:00:00Z\n", output);
    assertFalse(output.contains("overdue"), output);
  }

  @Test
  void reportsOverdueBackupWithItsError() throws Exception {
    String output = statusOutput("""
        changes: {CronJob/kafka-1-backup: {status: {lastSuccessfulTime: "2026-12-20T14:00:00Z"}}}
        reports: {kafka-1.backup.report: "state=failed\\nmessage=The password does not open it"}
        """);
    assertContains(
        "error: kafka-1-backup is overdue. Its last good backup: 4 h 45 min ago", output);
    assertContains("seen: The password does not open it", output);
  }

  @Test
  void reportsBackupThatHasNeverRunAndMissingCronJob() throws Exception {
    String output = statusOutput("""
        changes:
          CronJob/kafka-0-backup: {metadata: {creationTimestamp: "2026-12-19T00:00:00Z"}}
          CronJob/kafka-2-backup: null
        """);
    assertContains("error: kafka-0-backup is overdue. Its last good backup: none yet", output);
    assertContains("warning: The CronJob kafka-2-backup is missing", output);
  }

  @Test
  void reportsFailedRestoreButNotAnEarlierRestore() throws Exception {
    String report = "reports: {kafka-0.restore.report: \"restoreId=%s\\nstate=failed\"}";
    assertContains("error: The restore has failed", statusOutput(report.formatted("ebb577a9b54c")));
    assertContains("The restore has not started", statusOutput(report.formatted("earlier")));
  }

  @Test
  void reportsRunningRestoreAsFailedIfItsJobIsGone() throws Exception {
    String output = statusOutput("""
        changes: {Job/*: null}
        reports:
          kafka-0.restore.report: "restoreId=ebb577a9b54c\\nstate=running\\nmessage=Downloading"
        """);
    assertContains("error: The restore has failed", output);
    assertContains("its Job was killed or deleted after: Downloading", output);
  }

  @Test
  void showsWarningsOfCompletedRestore() throws Exception {
    String report = "reports: {kafka-0.restore.report: \"%s\\nwarnings=Topic orders: a gap\"}";
    assertContains(
        "seen: Topic orders: a gap", statusOutput(report.formatted(SUCCESSFUL_RESTORE_REPORT)));
  }

  @Test
  void advisesRestoreForMissingTopic() throws Exception {
    String output = statusOutput("""
        partitions: The cluster has no topics.
        reports:
          kafka-0.backup.report: restorePoints=2026-12-20T18:00:00Z
          kafka-0.restore.report: "%s"
        """.formatted(SUCCESSFUL_RESTORE_REPORT));
    assertContains("The restore is complete, but still declared", output);
    assertContains("restore: {before: <time before the deletion>, topics: {orders: {}}}", output);
  }

  private static String statusOutput(String state) throws Exception {
    CommittedManifests committed = StatesTest.loadCommittedManifests("with-backup");
    List<String> lines = new ArrayList<>();
    Status status = Status.queryAndDiagnose(
        committed, new SimulatedKubernetes(committed, YamlNodes.parse(state)), lines::add);
    for (Problem problem : status.problems()) {
      lines.add(problem.severity().label() + ": " + String.join("\n", problem.formatLines()));
    }
    return String.join("\n", lines) + "\n";
  }

  private static void assertContains(String expected, String output) {
    assertTrue(output.contains(expected), output);
  }
}
