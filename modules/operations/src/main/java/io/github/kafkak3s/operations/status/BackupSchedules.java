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

/** Reports on the CronJobs that back up the brokers, and that prune and verify the repository. */
final class BackupSchedules {
  private static final int SHOWN_RESTORE_POINTS = 3;

  /**
   * The extra time, beyond two backup intervals, after which a backup is overdue. The backup alert
   * uses the same limit.
   */
  private static final Duration OVERDUE_GRACE_PERIOD = Duration.ofMinutes(15);

  /** The time without a successful run after which a nightly CronJob has missed a night. */
  private static final Duration NIGHTLY_LIMIT = Duration.ofHours(36);

  private static final int LONG_RUN_MINUTES = 6 * 60;

  private final StatusContext context;
  private final List<BackupJob> backups;
  private final List<BackupJob> nightly;
  private final QueryResult query;
  private final LiveObjects cronJobs;

  BackupSchedules(StatusContext context, List<BackupJob> jobs) throws ClusterUnreachableException {
    this.context = context;
    backups = jobs.stream().filter(job -> job.command().equals("backup")).toList();
    nightly = jobs.stream()
        .filter(job -> List.of("prune", "verify").contains(job.command()))
        .toList();
    query = backups.isEmpty() ? QueryResult.failure("") : context.queries().cronJobs();
    cronJobs = LiveObjects.read("the answer for the CronJobs", query.text());
  }

  List<String> summaryLines() {
    if (!query.error().isEmpty()) {
      return List.of("  backup: unknown: " + query.lastError());
    }
    // Without the CronJobs, "none yet" would be wrong about a repository that has backups.
    if (backups.stream().allMatch(job -> cronJobs.find(job.object()).isEmpty())) {
      return List.of();
    }
    List<String> lines = new ArrayList<>();
    lines.add("  backup: " + describeLastSuccesses(backups));
    lines.add("  repository: " + describeLastSuccesses(nightly));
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

  /**
   * Returns the restore points from the most recent backup report, because older reports still list
   * expired backups.
   */
  List<Instant> restorePoints() {
    return backups.stream()
        .map(job -> job.report().restorePoints())
        .filter(points -> !points.isEmpty())
        .max(Comparator.comparing(points -> points.get(0)))
        .orElse(List.of());
  }

  List<Problem> findProblems() {
    if (context.isStopped() || !query.error().isEmpty()) {
      return List.of();
    }
    List<Problem> problems = new ArrayList<>();
    backups.forEach(job -> diagnoseBackup(job).ifPresent(problems::add));
    nightly.forEach(job -> diagnoseNightlyJob(job).ifPresent(problems::add));
    List<String> warnings = backups.stream()
        .map(job -> job.report().warnings())
        .filter(text -> !text.isBlank())
        .toList();
    if (!warnings.isEmpty()) {
      problems.add(Problem.warning("The last backup has warnings")
          .withEvidence(warnings.stream())
          .withHelp("if records are missing, restore them from an earlier restore point. See "
              + BackupStatus.EXPLAIN_COMMAND));
    }
    if (!backups.isEmpty() && nightly.stream().noneMatch(job -> job.command().equals("verify"))) {
      problems.add(Problem.warning("The backup Jobs are of an earlier plugin release. They do not"
              + " verify the backups, and a lost cluster would come back empty")
          .withHelp("set backup.whenLost to wait or restore" + CommittedManifests.APPLY_EDIT_ADVICE
              + ". No Kafka pod restarts"));
    }
    return problems;
  }

  private Optional<Problem> diagnoseBackup(BackupJob job) {
    if (cronJobs.find(job.object()).isEmpty()) {
      return Optional.of(missingCronJob(job));
    }
    boolean isOverdue = isOverdue(job, interval(job).multipliedBy(2).plus(OVERDUE_GRACE_PERIOD));
    BackupReport report = job.report();
    // A backup that was refused while the cluster waited for a restore needs no further action.
    boolean hasFailed = report.hasFailed() && !report.kind().equals("predecessor");
    List<String> startErrors = job.podStartErrors(context.live());
    if (!isOverdue && !hasFailed && startErrors.isEmpty()) {
      return Optional.empty();
    }
    String state = isOverdue ? "is overdue" : hasFailed ? "has failed" : "cannot start";
    boolean isDamaged = hasFailed && report.kind().equals("damage");
    return Optional.of(Problem.warning(
            "%s %s. Its last good backup: %s".formatted(job.name(), state, formatAge(job)))
        .withSeverity(isOverdue || isDamaged ? Severity.ERROR : Severity.WARNING)
        .withEvidence(hasFailed ? report.message() : "")
        .withEvidence(isSuspended(job) ? "the CronJob is suspended" : "")
        .withEvidence(startErrors.stream())
        .withHelp("remove the cause, and start a backup: " + job.startCommand(context)));
  }

  private Optional<Problem> diagnoseNightlyJob(BackupJob job) {
    if (cronJobs.find(job.object()).isEmpty()) {
      return Optional.of(missingCronJob(job));
    }
    if (job.object().node().textAt("spec", "suspend").equals("true")) {
      return Optional.empty();
    }
    BackupReport report = job.report();
    boolean hasFailed = report.hasFailed()
        && lastSuccess(job)
            .filter(success -> success.isAfter(report.time().orElse(Instant.MIN)))
            .isEmpty();
    if (hasFailed && report.kind().equals("damage")) {
      return Optional.of(Problem.error("The backup repository is damaged, so a restore may fail")
          .withEvidence(report.message())
          .withHelp("follow docs/backup.md, \"Repair a damaged repository\""));
    }
    List<String> startErrors = job.podStartErrors(context.live());
    Optional<String> state = hasFailed
        ? Optional.of("has failed")
        : describeLongRun(job)
            .or(() -> Optional.of("cannot start").filter(text -> !startErrors.isEmpty()))
            .or(() -> Optional.of("is overdue").filter(text -> isOverdue(job, NIGHTLY_LIMIT)));
    String consequence = job.command().equals("prune")
        ? "expired backups are not deleted"
        : "damage in the repository stays unnoticed";
    return state.map(text -> Problem.warning("%s %s, so %s. Its last good run: %s"
            .formatted(job.name(), text, consequence, formatAge(job)))
        .withEvidence(hasFailed ? report.message() : "")
        .withEvidence(isSuspended(job) ? "the CronJob is suspended" : "")
        .withEvidence(startErrors.stream())
        .withHelp("remove the cause, and run it again: " + job.startCommand(context)));
  }

  private Optional<String> describeLongRun(BackupJob job) {
    return job.pods().stream()
        .map(PodState::runningSince)
        .filter(since -> context.isOlderThan(since, LONG_RUN_MINUTES))
        .findFirst()
        .map(since -> "has been running since " + Timestamps.format(since));
  }

  private Problem missingCronJob(BackupJob job) {
    return Problem.warning("The CronJob " + job.name() + " is missing, so it never runs")
        .withHelp("run " + context.applyCommand());
  }

  private boolean isSuspended(BackupJob job) {
    return cronJobs
        .find(job.object())
        .filter(live -> live.node().textAt("spec", "suspend").equals("true"))
        .isPresent();
  }

  private boolean isOverdue(BackupJob job, Duration limit) {
    return lastSuccess(job)
        .or(() -> liveTime(job, "metadata", "creationTimestamp"))
        .filter(since -> since.plus(limit).isBefore(context.time()))
        .isPresent();
  }

  private Optional<Instant> lastSuccess(BackupJob job) {
    return liveTime(job, "status", "lastSuccessfulTime");
  }

  private Optional<Instant> liveTime(BackupJob job, String... path) {
    Optional<K8sObject> live = cronJobs.find(job.object());
    return live.flatMap(each -> Timestamps.parseField(each, path));
  }

  private static Duration interval(BackupJob job) {
    try {
      return Duration.parse(
          job.object().annotations().getOrDefault("kafka-k3s/backup-interval", ""));
    } catch (DateTimeParseException e) {
      return Duration.ofDays(1);
    }
  }

  private String describeLastSuccesses(List<BackupJob> jobs) {
    return jobs.stream()
        .map(job -> job.name() + " " + formatAge(job))
        .collect(Collectors.joining(", "));
  }

  private String formatAge(BackupJob job) {
    return lastSuccess(job)
        .map(time -> Timestamps.format(Duration.between(time, context.time()).abs()) + " ago")
        .orElse("none yet");
  }
}
