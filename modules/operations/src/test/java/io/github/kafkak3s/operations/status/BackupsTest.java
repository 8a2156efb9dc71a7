package io.github.kafkak3s.operations.status;

import static io.github.kafkak3s.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the backup and restore output of {@code status}. The simulated cluster has backups every
 * two hours and a restore, unless a test uses another bundle. The simulated time is 18:45.
 */
class BackupsTest {
  private static final String SUCCESSFUL_RESTORE_REPORT =
      "restoreId=ebb577a9b54c\\nstate=succeeded";

  private static final String TABLE = "time=2026-12-20T18:40:00Z\\nrestoredTo=2026-12-20T18:00:00Z"
      + "\\ntable/orders/outcome=%s\\ntable/orders/backupRecords=3000"
      + "\\ntable/orders/servedRecords=%s\\ntable/orders/backupTime=2026-12-20T18:00:00Z";

  private static final String PREDECESSOR = "time=2026-12-20T18:36:00Z\\nverdict=predecessor"
      + "\\nlastRestorePoint=2026-12-20T17:00:04Z\\ntopics=3";

  private static final String NO_TOPICS = "partitions: The cluster has no topics.\n";

  @TempDir
  private Path project;

  @Test
  void showsAgeAndRestorePointsOfTheNewestReport() throws Exception {
    String output = statusOutput("""
        changes: {CronJob/*: {status: {lastSuccessfulTime: "2026-12-20T18:00:00Z"}}}
        reports:
          kafka-0.backup.report: restorePoints=2026-12-20T17:00:00Z 2026-12-01T00:00:00Z
          kafka-1.backup.report: restorePoints=2026-12-20T18:00:00Z 2026-12-20T17:00:00Z
        """);
    assertContains(
        "backup: kafka-0-backup (last success: 45 min ago), kafka-1-backup (last"
            + " success: 45 min ago)",
        output);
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
        "error: The backup CronJob kafka-1-backup is overdue. Last successful backup: 4 h 45 min ago",
        output);
    assertContains("seen: The password does not open it", output);
  }

  @Test
  void reportsBackupThatHasNeverRunAndMissingCronJob() throws Exception {
    String output = statusOutput("""
        changes:
          CronJob/kafka-0-backup: {metadata: {creationTimestamp: "2026-12-19T00:00:00Z"}}
          CronJob/kafka-2-backup: null
        """);
    assertContains(
        "error: The backup CronJob kafka-0-backup is overdue. Last successful backup: none yet",
        output);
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
    assertContains(
        "the restore Job was killed or deleted. Its last report was: Downloading", output);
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
    assertContains("The restore has ended, but kafka.yaml still has the field \"restore\"", output);
    assertContains("restore: {before: <time before the deletion>, topics: [orders]}", output);
  }

  @Test
  void callsRestoreCompleteAfterComparison() throws Exception {
    String output = statusOutput(restoreReport(TABLE.formatted("restored", 3000)));
    assertContains(
        "restore: to the state of 2026-12-20T18:00:00Z, compared with the backup at"
            + " 2026-12-20 18:40:00Z",
        output);
    assertContains("orders  restored  3000               3000            40 min", output);
    assertContains("The restore is complete", output);
  }

  @ParameterizedTest
  @CsvSource({"kept, 0, 3000", "restored, 0, 3000", "restored, 2990, 10"})
  void warnsIfRestoreLacksRecords(String outcome, int served, int missing) throws Exception {
    String output = statusOutput(restoreReport(TABLE.formatted(outcome, served)));
    assertContains(missing + " records of the backup are missing from topic orders", output);
    assertFalse(output.contains("is complete"), output);
  }

  @Test
  void advisesOnlyDeletingTheFailedJobUnderArgoCd() throws Exception {
    String output = statusOutput("""
        changes: {Job/*: {metadata: {annotations: {argocd.argoproj.io/tracking-id: "kafka:x"}}}}
        reports: {kafka-0.restore.report: "restoreId=ebb577a9b54c\\nstate=failed"}
        """);
    assertContains("delete job --ignore-not-found kafka-restore-", output);
    assertFalse(output.contains("kubectl apply"), output);
  }

  @Test
  void doesNotAdviseRerunForDamagedBackup() throws Exception {
    String output = statusOutput("""
        reports: {kafka-0.restore.report: "restoreId=ebb577a9b54c\\nstate=failed\\nkind=damage"}
        """);
    assertContains("restore.allowPartial", output);
    assertFalse(output.contains("delete job"), output);
  }

  @Test
  void doesNotGuessStateOfRestoreWhileItsBrokerIsDown() throws Exception {
    String output = statusOutput("unscheduled: 0/3 nodes are available");
    assertContains("The state of the restore is unknown while kafka-0 is not running", output);
  }

  @Test
  void namesLastRestorePointOfPredecessor() throws Exception {
    CommittedManifests committed = compileWithBackup("");
    String output =
        statusOutput(committed, NO_TOPICS + finishedPod(committed, "check", 0, PREDECESSOR));
    assertContains(
        "error: This cluster is empty, but its backup repository has the backups", output);
    assertContains("set \"restore: {before: 2026-12-20T17:00:04Z}\"", output);
    assertContains("set backup.startOver to 2026-12-20T17:00:04Z", output);
    assertFalse(output.contains("creates it empty"), output);
  }

  @Test
  void findsPredecessorInBackupReportIfOnlyTheDisksWereLost() throws Exception {
    String report = "reports: {kafka-1.backup.report: \"state=failed\\nkind=predecessor\\n%s\"}";
    String output = statusOutput(compileWithBackup(""), NO_TOPICS + report.formatted(PREDECESSOR));
    assertContains("the last good restore point is 2026-12-20T17:00:04Z", output);
    assertFalse(output.contains("has failed"), output);
  }

  @Test
  void ignoresCheckThatIsOlderThanTheDisks() throws Exception {
    CommittedManifests committed = compileWithBackup("");
    String output = statusOutput(
        committed,
        NO_TOPICS + finishedPod(committed, "check", 0, "time=2026-12-01T00:00:00Z\\nverdict=own")
            + "  PersistentVolumeClaim/*: {metadata: {creationTimestamp: '2026-12-20T18:30:00Z'}}");
    assertContains("run the check: kubectl -n kafka delete job --ignore-not-found", output);
    assertFalse(output.contains("creates it empty"), output);
  }

  @Test
  void forgetsPredecessorAfterLaterBackup() throws Exception {
    CommittedManifests committed = compileWithBackup("");
    String output = statusOutput(committed, finishedPod(committed, "check", 0, PREDECESSOR) + """
        reports:
          kafka-0.backup.report: "state=succeeded\\ntime=2026-12-20T18:44:00Z\\nrestorePoints=2026-12-20T18:44:00Z"
        """);
    assertFalse(output.contains("lost cluster"), output);
  }

  @Test
  void reportsWhyNewClusterWaitsForRepository() throws Exception {
    CommittedManifests committed = compileWithBackup("");
    String pod = finishedPod(committed, "check", 2, "state=failed\\nmessage=Wrong password");
    String output = statusOutput(committed, NO_TOPICS + pod);
    assertContains("error: No topics or users are created until the backup repository", output);
    assertContains("seen: Wrong password", output);
    String withData = statusOutput(committed, pod);
    assertContains("has failed to check the backup repository", withData);
    assertFalse(withData.contains("No topics or users"), withData);
  }

  @Test
  void followsAutomaticRestore() throws Exception {
    CommittedManifests committed = compileWithBackup(", whenLost: restore");
    String check = finishedPod(committed, "check", 0, PREDECESSOR);
    assertContains(
        "restores the latest backup by itself", statusOutput(committed, NO_TOPICS + check));

    String report = check + "reports: {kafka-0.restore.report: \"restoreId=automatic\\n%s\"}";
    String running =
        statusOutput(committed, NO_TOPICS + report.formatted("state=running\\n" + PREDECESSOR));
    assertContains("The restore is running", running);
    assertFalse(statusOutput(committed, report.formatted("state=waiting")).contains("is waiting"));

    String done = "state=succeeded\\nverdict=own\\n" + TABLE.formatted("restored", 3000);
    String output = statusOutput(committed, report.formatted(done));
    assertContains("automatic restore: to the state of 2026-12-20T18:00:00Z", output);
    assertFalse(output.contains("lost cluster"), output);
    assertContains("the disks that survived are newer than any backup", output);
    assertFalse(statusOutput(committed, "{}").contains("newer than any backup"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "verify | state=failed\\nkind=damage\\nmessage=pack 1f2e | error: The backup repository is damaged",
        "verify | state=failed\\nkind=repository\\nmessage=pack 1f2e | warning: CronJob"
            + " kafka-verify has failed",
        "prune | state=failed\\nkind=locked\\nmessage=pack 1f2e | warning: CronJob"
            + " kafka-prune has failed",
        "prune | killed at pack 1f2e | warning: CronJob kafka-prune has failed",
      })
  void reportsFailedNightlyJobUntilItSucceeds(String command, String report, String expected)
      throws Exception {
    CommittedManifests committed = compileWithBackup("");
    String pod = finishedPod(committed, command, 2, report);
    String output = statusOutput(committed, pod);
    assertContains(expected, output);
    assertContains("pack 1f2e", output);
    String success = "  CronJob/*: {status: {lastSuccessfulTime: '2026-12-20T18:44:00Z'}}";
    assertFalse(statusOutput(committed, pod + success).contains(expected));
  }

  @Test
  void reportsPruningThatHangsOrDoesNotRun() throws Exception {
    CommittedManifests committed = compileWithBackup("");
    String hanging = jobPod(committed, "prune", "running: {startedAt: '2026-12-20T03:47:00Z'}");
    assertContains("kafka-prune has been running since", statusOutput(committed, hanging));
    assertContains("kafka-prune is overdue", statusOutput(committed, """
        changes: {CronJob/kafka-prune: {status: {lastSuccessfulTime: "2026-12-18T03:48:00Z"}}}
        """));
  }

  @Test
  void showsWarningsOfLastBackup() throws Exception {
    String output = statusOutput(
        "reports: {kafka-2.backup.report: \"state=succeeded\\nwarnings=orders was re-created\"}");
    assertContains("warning: The last backup has warnings\n  seen: orders was re-created", output);
  }

  @Test
  void reportsBackupPodThatHoldsVolumeOnDeadNode() throws Exception {
    CommittedManifests committed = compileWithBackup("");
    String output = statusOutput(
        committed,
        jobPod(committed, "backup", "running: {startedAt: '2026-12-20T18:00:00Z'}")
            .replace("labels:", "deletionTimestamp: '2026-12-20T18:10:00Z', labels:"));
    assertContains("keeps the volume of kafka-0 attached to node node-1", output);
  }

  @Test
  void doesNotClaimThatLostNamespaceHasNoBackups() throws Exception {
    String output = statusOutput(
        compileWithBackup(""), "changes: {CronJob/*: null, StatefulSet/*: null, Pod/*: null}");
    assertFalse(output.contains("none yet"), output);
  }

  @ParameterizedTest
  @CsvSource({
    "recover, secret not found, secret not found",
    "backup, Back-off pulling image, Back-off pulling image",
    "prune, secret not found, secret not found",
    "recover, '', pod run has been Pending since"
  })
  void reportsJobThatCannotStartWithTheCommandThatDeletesIt(
      String command, String message, String evidence) throws Exception {
    CommittedManifests committed = compileWithBackup(", whenLost: restore");
    String pod = jobPod(committed, command, "waiting: {message: '" + message + "'}")
        .replace("status: {", "status: {phase: Pending, ")
        .replace("labels:", "creationTimestamp: '2026-12-20T18:00:00Z', labels:");
    String output = statusOutput(committed, pod);
    assertContains(" cannot start", output);
    assertContains("seen: " + evidence, output);
    assertContains("kubectl -n kafka delete job manual\n", output);
  }

  @Test
  void namesTheEnvironmentOfAPredecessorThatIsNotRestoredAutomatically() throws Exception {
    CommittedManifests committed = compileWithBackup(", whenLost: restore");
    String output = statusOutput(
        committed,
        finishedPod(committed, "check", 0, PREDECESSOR + "\\npredecessorTag=kafka/kafka/prod"));
    assertContains("restore: {before: 2026-12-20T17:00:04Z, from: kafka/kafka/prod}", output);
    assertFalse(output.contains("This cluster is empty"), output);
  }

  @Test
  void doesNotAwaitRestoreThatTheLostClusterHadCompleted() throws Exception {
    String output = statusOutput(
        "reports: {kafka-0.restore.report: \"restoreId=automatic\\ncompletedRestores=1a ebb577a9b54c\"}");
    assertFalse(output.contains("The restore has not started"), output);
  }

  private static String restoreReport(String fields) {
    return "reports: {kafka-0.restore.report: \"%s\\n%s\"}"
        .formatted(SUCCESSFUL_RESTORE_REPORT, fields);
  }

  private static String finishedPod(
      CommittedManifests committed, String command, int exitCode, String report) {
    String message = exitCode == 0 ? "state=succeeded\\n" + report : report;
    return jobPod(
        committed,
        command,
        "terminated: {exitCode: %s, finishedAt: '2026-12-20T18:36:00Z', message: \"%s\"}"
            .formatted(exitCode, message));
  }

  /** Returns the {@code changes} that add a pod of the Job or CronJob with the given command. */
  private static String jobPod(CommittedManifests committed, String command, String state) {
    String job = committed.bundle().set().ofKind("Job").get(0).name();
    return """
        changes:
          Pod/run:
            kind: Pod
            metadata: {name: run, ownerReferences: [{kind: Job, name: %s}],
                       labels: {kafka-k3s/backup: "true", kafka-k3s/cluster: kafka}}
            spec: {nodeName: node-1, containers: [{args: [%s, /settings, "%s"]}]}
            status: {containerStatuses: [{name: main, state: {%s}}]}
        """.formatted(
            command.equals("check") ? job : "manual",
            command,
            command.matches("backup|recover") ? "kafka-0" : "",
            state);
  }

  private CommittedManifests compileWithBackup(String fields) throws IOException {
    Path file = Files.writeString(project.resolve("kafka.yaml"), """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka, namespace: kafka}
        spec:
          version: 4.3.1
          nodePools: {kafka: {replicas: 3, storage: {size: 10Gi}}}
          topics: {t: {partitions: 1}}
          backup: {repository: "s3:https://s3.example.com/backups"%s}
        """.formatted(fields));
    Path deploy = project.resolve("deploy");
    Compilation compilation =
        KafkaCompiler.compile(project, file, new Findings()).orElseThrow();
    CaseFiles.replaceContents(
        deploy.resolve("kafka"), compilation.bundles().get(0).files());
    return CommittedManifests.find(deploy, "deploy", new Findings()).get(0);
  }

  private static String statusOutput(String state) throws Exception {
    return statusOutput(SimulatedStates.loadCommittedManifests("with-backup"), state);
  }

  private static String statusOutput(CommittedManifests committed, String state) throws Exception {
    List<String> lines = new ArrayList<>();
    Status status = Status.queryAndDiagnose(
        committed, new SimulatedKubernetes(committed, YamlNodes.parse(state)), lines::add);
    for (Problem problem : status.problems()) {
      lines.add(problem.severity().label() + ": " + String.join("\n", problem.formatLines()));
    }
    return String.join("\n", lines) + "\n";
  }
}
