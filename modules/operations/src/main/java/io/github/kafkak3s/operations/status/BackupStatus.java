package io.github.kafkak3s.operations.status;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.operations.kubectl.QueryResult;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reports the age of the backups, the restore points, and the progress of a restore. */
final class BackupStatus {
  private static final int SHOWN_RESTORE_POINTS = 3;

  /**
   * The extra time, beyond two backup intervals, after which a backup is overdue. The backup alert
   * uses the same limit.
   */
  private static final Duration OVERDUE_GRACE_PERIOD = Duration.ofMinutes(15);

  private static final String EXPLAIN_COMMAND = "mvn kafka-k3s:explain -Dpage=backup";

  private final StatusContext context;
  private final List<BackupJob> backups;
  private final Optional<BackupJob> restore;
  private final QueryResult query;
  private final LiveObjects cronJobs;

  BackupStatus(StatusContext context) throws ClusterUnreachableException {
    this.context = context;
    List<BackupJob> jobs = BackupJob.findAll(context);
    backups = jobs.stream().filter(job -> !job.isRestore()).toList();
    restore = jobs.stream().filter(BackupJob::isRestore).findFirst();
    query = backups.isEmpty() ? QueryResult.failure("") : context.queries().cronJobs();
    cronJobs = LiveObjects.read("the answer for the CronJobs", query.text());
  }

  /**
   * Returns the backup lines of the status summary, or an empty list if the cluster has no
   * scheduled backups.
   */
  List<String> summaryLines() {
    if (backups.isEmpty()) {
      return List.of();
    }
    List<String> lines = new ArrayList<>();
    lines.add("  backup: "
        + (query.error().isEmpty()
            ? backups.stream()
                .map(job -> job.object().name() + " " + formatAge(lastSuccess(job)))
                .collect(Collectors.joining(", "))
            : "unknown: " + query.lastError()));
    List<Instant> points = restorePoints();
    if (!points.isEmpty()) {
      String newest = points.stream()
          .limit(SHOWN_RESTORE_POINTS)
          .map(Instant::toString)
          .collect(Collectors.joining(", "));
      int older = points.size() - SHOWN_RESTORE_POINTS;
      lines.add("  restore points: " + newest
          + (older > 0 ? " and " + older + " more since " + points.get(points.size() - 1) : ""));
    }
    return lines;
  }

  List<Problem> findProblems() {
    List<Problem> problems = new ArrayList<>();
    restore.map(this::diagnoseRestore).ifPresent(problems::add);
    if (!context.isStopped() && query.error().isEmpty()) {
      backups.forEach(job -> diagnoseBackup(job).ifPresent(problems::add));
    }
    return problems;
  }

  /** Returns the remedy for missing topics, if the cluster has a backup or is being restored. */
  Optional<String> helpForMissingTopics(List<String> topics) {
    if (restore.filter(job -> !job.lastRunState().equals("succeeded")).isPresent()) {
      return Optional.of("let the restore in kafka.yaml finish; topics are created after it");
    }
    String selection = topics.stream().map(name -> name + ": {}").collect(Collectors.joining(", "));
    return restorePoints().stream()
        .findFirst()
        .map(newest -> ("to restore the records, set restore: {before: <time before the deletion>,"
                + " topics: {%s}}%s. The newest restore point is %s; see %s")
            .formatted(selection, CommittedManifests.APPLY_EDIT_ADVICE, newest, EXPLAIN_COMMAND));
  }

  /**
   * Returns the restore points from the most recent backup report, because older reports still list
   * expired backups.
   */
  private List<Instant> restorePoints() {
    return backups.stream()
        .map(job -> job.restorePoints().toList())
        .filter(points -> !points.isEmpty())
        .max(Comparator.comparing(points -> points.get(0)))
        .orElse(List.of());
  }

  private Optional<Instant> lastSuccess(BackupJob job) {
    return cronJobs
        .find(job.object())
        .flatMap(live -> Timestamps.parseField(live, "status", "lastSuccessfulTime"));
  }

  private Optional<Problem> diagnoseBackup(BackupJob job) {
    String name = job.object().name();
    Optional<K8sObject> live = cronJobs.find(job.object());
    if (live.isEmpty()) {
      return Optional.of(Problem.warning("The CronJob " + name + " is missing, so no backup runs")
          .withHelp(context.committed().applyCommand()));
    }
    boolean isOverdue = lastSuccess(job)
        .or(() -> Timestamps.parseField(live.get(), "metadata", "creationTimestamp"))
        .filter(since -> since
            .plus(interval(job).multipliedBy(2))
            .plus(OVERDUE_GRACE_PERIOD)
            .isBefore(context.time()))
        .isPresent();
    boolean hasFailed = job.lastRunState().equals("failed");
    List<String> startProblems = job.podStartErrors(context.live()).toList();
    if (!isOverdue && !hasFailed && startProblems.isEmpty()) {
      return Optional.empty();
    }
    String state = isOverdue ? "is overdue" : hasFailed ? "has failed" : "cannot start";
    boolean isSuspended = live.get().node().textAt("spec", "suspend").equals("true");
    return Optional.of(Problem.warning(
            "%s %s. Its last good backup: %s".formatted(name, state, formatAge(lastSuccess(job))))
        .withSeverity(isOverdue ? Severity.ERROR : Severity.WARNING)
        .withEvidence(hasFailed ? job.reportField("message") : "")
        .withEvidence(isSuspended ? "the CronJob is suspended" : "")
        .withEvidence(startProblems.stream())
        .withHelp("remove the cause, and start a backup: "
            + context.kubectlCommand("create job --from=cronjob/%1$s %1$s-now".formatted(name))));
  }

  private Problem diagnoseRestore(BackupJob job) {
    String message = job.reportField("message");
    // A killed restore cannot update its report.
    boolean wasKilled = List.of("running", "waiting").contains(job.lastRunState())
        && context
            .live()
            .find(job.object())
            .filter(live -> !PodState.isConditionTrue(live, "Failed"))
            .isEmpty();
    return switch (wasKilled ? "failed" : job.lastRunState()) {
      case "succeeded" ->
        Problem.warning(
                "The restore is complete, but still declared, so old backups are not pruned")
            .withEvidence(job.reportField("warnings"))
            .withHelp("remove restore" + CommittedManifests.APPLY_EDIT_ADVICE);
      case "failed" ->
        Problem.error(
                "The restore has failed. Topics and users are not applied until it is complete")
            .withEvidence(wasKilled ? "its Job was killed or deleted after: " + message : message)
            .withHelp("remove the cause, and run it again: "
                + context.kubectlCommand(
                    "delete job --ignore-not-found " + job.object().name()) + "; "
                + context.committed().applyCommand());
      case "waiting" -> Problem.warning("The restore is waiting").withEvidence(message);
      case "running" ->
        Problem.warning("The restore is running").withSeverity(Severity.INFO).withEvidence(message);
      default ->
        Problem.warning("The restore has not started")
            .withEvidence(job.podStartErrors(context.live()))
            .withHelp(
                context.live().find(job.object()).isPresent()
                    ? context.kubectlCommand(
                        "describe pod -l job-name=" + job.object().name())
                    : context.committed().applyCommand());
    };
  }

  private static Duration interval(BackupJob job) {
    try {
      return Duration.parse(
          job.object().annotations().getOrDefault("kafka-k3s/backup-interval", ""));
    } catch (DateTimeParseException e) {
      return Duration.ofDays(1);
    }
  }

  private String formatAge(Optional<Instant> time) {
    return time.map(
            each -> Timestamps.format(Duration.between(each, context.time()).abs()) + " ago")
        .orElse("none yet");
  }
}
