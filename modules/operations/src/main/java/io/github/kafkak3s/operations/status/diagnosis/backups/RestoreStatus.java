package io.github.kafkak3s.operations.status.diagnosis.backups;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.operations.status.model.BackupJob;
import io.github.kafkak3s.operations.status.model.BackupReport;
import io.github.kafkak3s.operations.status.model.BackupReport.TopicResult;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.Lines;
import io.github.kafkak3s.operations.status.text.NameLists;
import io.github.kafkak3s.operations.status.text.Timestamps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reports the progress and the result of a restore.
 *
 * @param job the restore Job, or the CronJob that restores a lost cluster automatically
 * @param report the report of this restore; without fields if the restore has not started
 */
record RestoreStatus(StatusContext context, BackupJob job, BackupReport report) {
  /** How long the result of an automatic restore is shown. No commit marks it as read. */
  private static final int AUTOMATIC_RESULT_MINUTES = 3 * 24 * 60;

  private static final String ID_ANNOTATION = "kafka-k3s/restore-id";

  /** Returns the restore in kafka.yaml, or else a running, failed or recent automatic restore. */
  static Optional<RestoreStatus> find(StatusContext context, List<BackupJob> jobs) {
    return findByCommand(context, jobs, "restore")
        .filter(restore -> !restore.wasCompletedByLostCluster())
        .or(() -> findByCommand(context, jobs, "recover")
            // Without a verdict, the CronJob has not found anything to restore yet.
            .filter(restore -> !restore.report.field("verdict").isEmpty())
            .filter(restore -> !restore.report.hasSucceeded()
                || !context.isOlderThan(restore.report.time(), AUTOMATIC_RESULT_MINUTES)));
  }

  private static Optional<RestoreStatus> findByCommand(
      StatusContext context, List<BackupJob> jobs, String command) {
    return jobs.stream()
        .filter(job -> job.command().equals(command))
        .findFirst()
        .map(job -> {
          String id = job.object().annotations().getOrDefault(ID_ANNOTATION, "automatic");
          boolean isOwn = job.report().field("restoreId").equals(id);
          return new RestoreStatus(context, job, isOwn ? job.report() : BackupReport.NONE);
        });
  }

  /**
   * Returns whether this restore was left in kafka.yaml from before the cluster was lost. It is
   * then not repeated.
   */
  private boolean wasCompletedByLostCluster() {
    String id = job.object().annotations().getOrDefault(ID_ANNOTATION, "automatic");
    return List.of(job.report().field("completedRestores").split(" ", -1)).contains(id);
  }

  boolean isAutomatic() {
    return job.command().equals("recover");
  }

  /** Returns the comparison of the backup with the records that the cluster served afterwards. */
  List<String> summaryLines() {
    List<TopicResult> table = report.table();
    if (table.isEmpty()) {
      return List.of();
    }
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("topic", "result", "records in backup", "records served", "age of backup"));
    for (TopicResult row : table) {
      rows.add(List.of(
          row.topic(),
          row.outcome(),
          Long.toString(row.backupRecords()),
          Long.toString(row.servedRecords()),
          row.backupTime()
              .map(time ->
                  Timestamps.format(Duration.between(time, report.time().orElse(context.time()))))
              .orElse("–")));
    }
    List<String> lines = new ArrayList<>();
    lines.add("  " + (isAutomatic() ? "automatic " : "") + "restore: "
        + report
            .instant("restoredTo")
            .map(time -> "to the state of " + time + ", ")
            .orElse("") + "compared with the backup at "
        + Timestamps.format(report.time()));
    lines.addAll(Lines.formatTable(rows));
    return lines;
  }

  Optional<Problem> diagnose() {
    if (report.hasSucceeded()) {
      return diagnoseResult();
    }
    if (report.hasFailed()) {
      return Optional.of(failure(report.message()));
    }
    if (report.state().isEmpty()) {
      return Optional.of(diagnoseMissingReport());
    }
    // A killed restore cannot update its report. The CronJob resumes an automatic restore.
    boolean isAlive = isAutomatic()
        || context
            .live()
            .find(job.object())
            .filter(live -> !PodState.isConditionTrue(live, "Failed"))
            .isPresent();
    if (!isAlive) {
      return Optional.of(failure(
          "the restore Job was killed or deleted. Its last report was: " + report.message()));
    }
    return Optional.of(Problem.warning("The restore is " + report.state())
        .withSeverity(report.state().equals("running") ? Severity.INFO : Severity.WARNING)
        .withEvidence(report.message())
        .withEvidence(job.podStartErrors(context).stream()));
  }

  private Optional<Problem> diagnoseResult() {
    List<TopicResult> incomplete =
        report.table().stream().filter(TopicResult::lacksRecords).toList();
    String removal = "remove the field \"restore\"" + CommittedManifests.APPLY_EDIT_ADVICE;
    if (!incomplete.isEmpty()) {
      long missing = incomplete.stream()
          .mapToLong(row -> row.backupRecords() - row.servedRecords())
          .sum();
      String topics = NameLists.nounWithNames(
          "topic", incomplete.stream().map(TopicResult::topic).toList());
      return Optional.of(Problem.warning(
              "The restore has ended, but %s records of the backup are missing from %s"
                  .formatted(missing, topics))
          .withEvidence(report.warnings())
          .withHelp("to get the records back, restore a copy of the topic under another name, which"
              + " you set in restore.topics.<name>.as."
              + (isAutomatic() ? "" : " To accept the result, " + removal + ".")
              + " For details, run " + BackupStatus.EXPLAIN_COMMAND));
    }
    if (isAutomatic()) {
      return Optional.of(Problem.warning(
                  "The cluster was restored automatically from its latest backup, but the restore"
                      + " reported warnings")
              .withEvidence(report.warnings()))
          .filter(problem -> !problem.evidence().isEmpty());
    }
    // A restore of an earlier release makes no comparison.
    String result = report.table().isEmpty() || !report.warnings().isBlank()
        ? "The restore has ended"
        : "The restore is complete";
    return Optional.of(Problem.warning(
            result + ", but kafka.yaml still has the field \"restore\". Old backups are not pruned"
                + " until you remove it")
        .withEvidence(report.warnings())
        .withHelp(removal));
  }

  private Problem failure(String message) {
    String waiting = context.committed().hasContinuousProvisioner()
        ? "Changes to its topics"
        : "The topics and users of kafka.yaml";
    return Problem.error(
            "The restore has failed. " + waiting + " are not applied until the restore is complete")
        .withEvidence(message)
        .withEvidence(report.warnings())
        .withHelp(helpForFailure());
  }

  private String helpForFailure() {
    // A rerun cannot cure these failures, because they lie in the backup.
    if (report.hasFailed() && List.of("damage", "incomplete").contains(report.kind())) {
      String time =
          report.instant("lastRestorePoint").map(Object::toString).orElse("<time of the loss>");
      return (isAutomatic() ? "add \"restore: {before: " + time + "}\". Then " : "")
          + "either accept the missing data with restore.allowPartial, or set"
          + " restore.before to an earlier time"
          + CommittedManifests.APPLY_EDIT_ADVICE;
    }
    return isAutomatic()
        ? "fix the error shown above. The restore then resumes within five minutes"
        : "fix the error shown above. Then run the restore again: " + job.rerunCommand(context);
  }

  private Problem diagnoseMissingReport() {
    if (context
        .kafkaPods(pod -> pod.name().equals(job.broker()) && pod.isServing())
        .isEmpty()) {
      return Problem.warning("The state of the restore is unknown while " + job.broker()
          + " is not running, because the restore uses its volume");
    }
    return Problem.warning("The restore has not started")
        .withEvidence(job.podStartErrors(context).stream())
        .withHelp(
            context.live().find(job.object()).isPresent()
                ? "look for the reason in the events of its pod: "
                    + context.kubectlCommand("describe pod -l job-name=" + job.name())
                : "apply the manifests to create the restore Job: " + context.applyCommand());
  }
}
