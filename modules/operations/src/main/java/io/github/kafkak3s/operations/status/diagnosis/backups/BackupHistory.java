package io.github.kafkak3s.operations.status.diagnosis.backups;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.operations.status.model.BackupJob;
import io.github.kafkak3s.operations.status.model.BackupReport;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.Timestamps;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Reports whether the backups in the repository are this cluster's own, or those of a lost
 * predecessor. A new cluster gets no topics or users until that is decided in its favor.
 */
record BackupHistory(StatusContext context, List<BackupJob> jobs) {
  private static final String OWN = "own";
  private static final String PREDECESSOR = "predecessor";
  private static final String FAILED_CHECK_HELP =
      "if this cluster has ever made a backup, create the Secret with the backup"
          + " password from your saved copy, because a new password does not open the"
          + " repository\nfix the error shown above. The check then repeats within five"
          + " minutes. For details, run "
          + BackupStatus.EXPLAIN_COMMAND;

  /** Returns the report that found a predecessor's backups, unless a later report overrules it. */
  Optional<BackupReport> findPredecessor() {
    return newestVerdict().filter(report -> verdictOf(report).equals(PREDECESSOR));
  }

  /** Returns the problem of a cluster that waits for a restore that has not started. */
  Optional<Problem> diagnosePredecessor() {
    return findPredecessor().map(report -> {
      String point = report.field("lastRestorePoint");
      Problem problem = Problem.error(describePredecessor())
          .withEvidence("the last good restore point is %s, with %s topics"
              .formatted(point, report.field("topics")));
      // The automatic restore does not use the backups of another environment.
      String source = report.field("predecessorTag");
      String from = source.isEmpty() ? "" : ", from: " + source;
      return findJob("recover")
          .filter(job -> source.isEmpty())
          .map(job -> withAutomaticRestoreAdvice(problem, job))
          .orElseGet(() -> problem.withHelp(
              ("to get the records back, set \"restore: {before: %1$s%3$s}\"%2$s\nto abandon the"
                      + " records and start with an empty cluster, set backup.startOver to %1$s instead")
                  .formatted(point, CommittedManifests.APPLY_EDIT_ADVICE, from)));
    });
  }

  private Problem withAutomaticRestoreAdvice(Problem problem, BackupJob recover) {
    List<String> startErrors = recover.podStartErrors(context);
    return problem
        .withSeverity(startErrors.isEmpty() ? Severity.WARNING : Severity.ERROR)
        .withEvidence(startErrors.stream())
        .withHelp((startErrors.isEmpty()
                ? "wait for the automatic restore. "
                : "fix the error shown above. ")
            + "CronJob " + recover.name()
            + " runs every five minutes, and restores the latest backup by itself");
  }

  /**
   * Returns why the repository has not been checked for this cluster. A cluster that has topics
   * does not wait for the check.
   */
  Optional<Problem> diagnoseMissingCheck() {
    return findJob("check")
        .filter(check -> newestVerdict().isEmpty() && context.hasLeader() && isEmpty())
        .filter(check -> !check.pods().isEmpty() || !context.hasAppliedDesiredState())
        .map(this::diagnoseCheck);
  }

  /** Returns the error of the check in a cluster that has records, and so does not wait for it. */
  Optional<Problem> diagnoseFailingCheck() {
    return findJob("check")
        .filter(check -> newestVerdict().isEmpty() && context.hasLeader())
        .map(check -> Problem.warning(check.name() + " has failed to check the backup repository")
            .withEvidence(errorsOf(check).stream())
            .withHelp(FAILED_CHECK_HELP))
        .filter(problem -> !problem.evidence().isEmpty());
  }

  private List<String> errorsOf(BackupJob check) {
    List<String> errors = new ArrayList<>(check.podStartErrors(context));
    if (check.report().hasFailed()) {
      errors.add(check.report().message());
    }
    return errors;
  }

  private Problem diagnoseCheck(BackupJob check) {
    String waiting = "No topics or users are created until the backup repository has been checked"
        + " for the backups of a lost cluster";
    if (!errorsOf(check).isEmpty()) {
      return Problem.error(waiting + ". That check, " + check.name() + ", has failed")
          .withEvidence(errorsOf(check).stream())
          .withHelp(FAILED_CHECK_HELP);
    }
    boolean isPending = context
        .live()
        .find(check.object())
        .filter(live -> !PodState.isConditionTrue(live, "Complete"))
        .isPresent();
    return isPending
        ? Problem.warning(waiting)
            .withSeverity(Severity.INFO)
            .withHelp("wait until " + check.name() + " has finished the check")
        : Problem.warning(waiting).withHelp("run the check: " + check.rerunCommand(context));
  }

  private boolean isEmpty() {
    return context.kafka().partitions().stream().allMatch(each -> each.topic().startsWith("__"));
  }

  /** Returns the newest report with a verdict about the disks that the brokers have now. */
  private Optional<BackupReport> newestVerdict() {
    Instant disksCreated = context.kafkaPods().stream()
        .filter(pod -> context.committed().isBrokerPod(pod.name()))
        .flatMap(context::pvcsOf)
        .flatMap(pvc -> Timestamps.parseField(pvc, "metadata", "creationTimestamp").stream())
        .min(Comparator.naturalOrder())
        .orElse(Instant.MIN);
    return jobs.stream()
        .filter(job -> !List.of("prune", "verify").contains(job.command()))
        .map(BackupJob::report)
        .filter(report -> !verdictOf(report).isEmpty())
        .filter(report -> report.time().filter(disksCreated::isAfter).isEmpty())
        .max(Comparator.comparing((BackupReport report) -> report.time().orElse(Instant.MIN))
            .thenComparing(report -> verdictOf(report).equals(OWN)));
  }

  /** Returns the verdict of a report. Only a cluster with its own history completes a backup. */
  private static String verdictOf(BackupReport report) {
    boolean isBackup = report.hasSucceeded() && !report.restorePoints().isEmpty();
    return report.field("verdict").isEmpty() && isBackup ? OWN : report.field("verdict");
  }

  private Optional<BackupJob> findJob(String command) {
    return jobs.stream().filter(job -> job.command().equals(command)).findFirst();
  }

  private String describePredecessor() {
    if (isEmpty()) {
      return "This cluster is empty, but its backup repository has the backups of a lost"
          + " cluster. No topics, users or backups are created until you restore those"
          + " backups or abandon them";
    }
    return "The backup repository has the backups of a lost cluster. This cluster makes no"
        + " backups until you restore those backups or abandon them";
  }
}
