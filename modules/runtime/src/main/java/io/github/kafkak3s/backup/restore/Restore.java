package io.github.kafkak3s.backup.restore;

import io.github.kafkak3s.backup.cluster.Groups;
import io.github.kafkak3s.backup.cluster.History;
import io.github.kafkak3s.backup.cluster.RestoreProgress;
import io.github.kafkak3s.backup.cluster.Retention;
import io.github.kafkak3s.backup.job.BackupException;
import io.github.kafkak3s.backup.job.Disk;
import io.github.kafkak3s.backup.job.FailureKind;
import io.github.kafkak3s.backup.job.Report;
import io.github.kafkak3s.backup.job.Requests;
import io.github.kafkak3s.backup.job.Settings;
import io.github.kafkak3s.backup.repository.LeftoverRestores;
import io.github.kafkak3s.backup.repository.Manifest;
import io.github.kafkak3s.backup.repository.RecentBackups;
import io.github.kafkak3s.backup.repository.Restic;
import io.github.kafkak3s.backup.repository.RestorePlan;
import io.github.kafkak3s.backup.repository.Snapshot;
import io.github.kafkak3s.backup.repository.TopicToRestore;
import io.github.kafkak3s.backup.restore.Comparison.Outcome;
import io.github.kafkak3s.backup.restore.Comparison.Row;
import io.github.kafkak3s.program.admin.TopicRemover;
import io.github.kafkak3s.program.ledger.BackupLedger;
import io.github.kafkak3s.program.ledger.RestoredTopic;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;

/**
 * Restores topics into a running cluster, and compares the result with the backup. Each step is
 * recorded in the {@link BackupLedger} topic, so an interrupted restore resumes and a repeated
 * restore changes nothing.
 */
public final class Restore {
  private static final String ALREADY_RUN =
      "This restore has already run. To repeat it, change restore.before.";

  private final Admin admin;
  private final Settings settings;
  private final BackupLedger ledger;
  private final List<Disk> disks;
  private final Report report;
  private final Restic restic;
  private final RestoreProgress progress;
  private final Retention retention;
  private final boolean restoresAll;
  private final Comparison comparison = new Comparison();
  private final Map<TopicToRestore, Outcome> outcomes = new LinkedHashMap<>();
  private final Map<String, BackupException> failures = new TreeMap<>();

  /** The topics to load, each with the number of partitions that an earlier attempt has created. */
  private final Map<TopicToRestore, Integer> toLoad = new LinkedHashMap<>();

  public Restore(
      Admin admin, Settings settings, BackupLedger ledger, List<Disk> disks, Report report) {
    this.admin = admin;
    this.settings = settings;
    this.ledger = ledger;
    this.disks = disks;
    this.report = report;
    this.restic = new Restic(settings, () -> Disk.requireRoomForRestore(disks), report);
    this.progress = new RestoreProgress(ledger, settings);
    this.retention = new Retention(admin, settings, ledger);
    this.restoresAll = settings.topicsToRestore().isEmpty();
  }

  /** Runs the restore and reports its success. */
  public void run() throws IOException, ExecutionException, InterruptedException {
    if (progress.isComplete()) {
      report.markSucceeded(ALREADY_RUN);
      return;
    }
    report.reopen();
    String repository = restic.requireRepository();
    List<Snapshot> snapshots = restic.listSnapshots();
    History history = new History(admin, settings, ledger, restic, report);
    history.skipLeftoverRestores(repository, snapshots);
    if (progress.isComplete()) {
      report.markSucceeded(ALREADY_RUN);
      return;
    }
    if (history.hasAdopted(repository)) {
      LeftoverRestores.markStarted(snapshots, settings, restic, report);
    }
    RecentBackups backups = findBackups(snapshots);
    Requests.awaitBrokers(admin, settings, Requests.BROKER_TIMEOUT, report);
    RestorePlan plan = new RestorePlan(backups, settings.topicsToRestore().keySet());
    report.put("restoredTo", plan.moment().restorePoint());
    Map<String, TopicDescription> live = Requests.describeAllTopics(admin);
    Map<String, Integer> counts = new HashMap<>();
    live.forEach((name, topic) -> counts.put(name, topic.partitions().size()));
    PartitionAdoption.deleteOrphanedDirectories(disks, counts);

    for (Map.Entry<String, String> names : selectTopics(plan).entrySet()) {
      classify(plan, names.getKey(), names.getValue(), live);
    }
    new TopicLoader(admin, settings, ledger, disks, restic, report)
        .load(toLoad)
        .forEach(this::fail);

    compare(plan);
    warnAboutMoment(plan, backups);
    requireSuccess(backups);
    if (restoresAll) {
      recordBackedUpTopics(backups.manifest(plan.moment()).orElseThrow());
      history.adopt(repository, plan.moment().history());
    }
    progress.markComplete();
    report.markSucceeded(
        report.hasWarnings()
            ? "The restore is complete, with warnings."
            : "The restore is complete.");
  }

  /**
   * Keeps the provisioner from recreating a topic that had vanished from the lost cluster, or
   * vanishes before the next backup.
   */
  private void recordBackedUpTopics(Manifest manifest)
      throws ExecutionException, InterruptedException {
    Map<String, String> entries = new HashMap<>();
    manifest
        .vanishedTopics()
        .forEach(name -> entries.put(BackupLedger.topicKey(name), BackupLedger.NEVER_EXPIRES));
    String expiry = Instant.now().plus(RecentBackups.MAX_AGE).toString();
    outcomes.keySet().stream()
        .filter(topic -> outcomes.get(topic) != Outcome.SKIPPED)
        .forEach(topic -> entries.put(BackupLedger.topicKey(topic.name()), expiry));
    ledger.write(entries);
  }

  private RecentBackups findBackups(List<Snapshot> snapshots) throws BackupException {
    Instant before = settings.restoreBefore();
    if (before.isAfter(Instant.now())) {
      // Reject a future time, because a retry could then select newer snapshots.
      throw new BackupException(
          "restore.before is in the future: " + before + ". Set it to a past time, in UTC.");
    }
    return new RecentBackups(snapshots, settings.clusterTag(), before, restic::readManifest);
  }

  /** Returns a map from each topic's name in the backup to the name to restore it under. */
  private Map<String, String> selectTopics(RestorePlan plan)
      throws IOException, InterruptedException {
    Map<String, String> names = new TreeMap<>(settings.topicsToRestore());
    if (restoresAll) {
      plan.topicNames().forEach(name -> names.put(name, name));
    }
    if (names.isEmpty()) {
      throw new BackupException("The backup of " + plan.moment() + " has no topics. Set"
          + " restore.before to a time before the topics were lost."
          + (settings.isAutomaticRestore() ? " To start empty, set backup.startOver." : ""));
    }
    return names;
  }

  private void classify(
      RestorePlan plan, String savedName, String name, Map<String, TopicDescription> live)
      throws IOException, ExecutionException, InterruptedException {
    TopicToRestore topic;
    try {
      topic = new TopicToRestore(savedName, name, plan, settings);
    } catch (BackupException e) {
      failures.put(name, e);
      Row row = new Row(Outcome.FAILED, 0, 0, Optional.empty());
      row.messages.add(e.getMessage());
      comparison.add(name, row);
      return;
    }
    try {
      outcomes.put(topic, classify(topic, Optional.ofNullable(live.get(name))));
    } catch (BackupException e) {
      fail(topic, e);
    }
  }

  /** Returns the outcome that a topic will have, and schedules it for loading if necessary. */
  private Outcome classify(TopicToRestore topic, Optional<TopicDescription> live)
      throws IOException, ExecutionException, InterruptedException {
    if (restoresAll && settings.isDeclaredAbsent(topic.name())) {
      return Outcome.SKIPPED;
    }
    if (live.isPresent()) {
      Optional<Outcome> outcome = classifyExisting(topic, live.get());
      if (outcome.isPresent()) {
        return outcome.get();
      }
    }
    topic.requireWaivers();
    if (live.isPresent()) {
      deleteEmptyTopic(live.get());
    }
    toLoad.put(topic, 0);
    return Outcome.RESTORED;
  }

  /**
   * Decides about a topic that exists. It is accepted if a restore has created it. A restore of all
   * topics also accepts a topic that was never lost. Returns empty if the topic is to be replaced.
   */
  private Optional<Outcome> classifyExisting(TopicToRestore topic, TopicDescription live)
      throws IOException, ExecutionException, InterruptedException {
    String id = live.topicId().toString();
    boolean isMarked =
        new PartitionAdoption(admin, disks).isMarked(topic.partitions().get(0));
    Optional<RestoredTopic> earlier = progress
        .find(topic, id, isMarked)
        // A backup of the restored topic itself supersedes its entry.
        .filter(each -> !each.isDone() || !id.equals(topic.backedUpTopic().id()));
    if (earlier.isEmpty() && !restoresAll) {
      throw topicExists(topic);
    }
    LiveTopic contents = new LiveTopic(admin, live);
    if (earlier.isPresent() && contents.continuesRestore(earlier.get(), topic.backedUpTopic())) {
      continueEarlierRestore(topic, earlier.get(), live.partitions().size());
      return Optional.of(Outcome.RESTORED);
    }
    if (restoresAll && id.equals(topic.backedUpTopic().id()) && contents.continuesBackup(topic)) {
      report.log("Topic " + topic.name() + " still exists and is left unchanged.");
      return Optional.of(Outcome.KEPT);
    }
    if (settings.isAutomaticRestore() && contents.hasNeverHadRecords()) {
      return Optional.empty();
    }
    throw topicExists(topic);
  }

  private void continueEarlierRestore(
      TopicToRestore topic, RestoredTopic earlier, int partitionCount)
      throws BackupException, ExecutionException, InterruptedException {
    EarlierRestore relation = EarlierRestore.compare(earlier, topic.toLedgerEntry());
    if (relation == EarlierRestore.CONFLICTING) {
      throw restoredFromOtherBackup(earlier);
    }
    if (relation == EarlierRestore.RESUMABLE) {
      toLoad.put(topic, Math.min(partitionCount, topic.partitions().size()));
      return;
    }
    if (relation == EarlierRestore.LATER) {
      acceptLaterMoment(topic, earlier);
    }
    if (retention.isSuspended(topic) && !settings.isAutomaticRestore()) {
      retention.resume(List.of(topic));
    }
    report.log("Topic " + topic.name() + " is already restored.");
    if (!earlier.endOffsets().equals(topic.toLedgerEntry().endOffsets())) {
      report.addWarning(
          "Topic " + topic.name()
              + " also has records from after the restore point, because an earlier restore has loaded them.");
    }
  }

  /**
   * Rewinds the groups of a topic that a failed restore has loaded, so that no input counts as
   * consumed whose output is missing. The topic of a completed restore may be in use.
   */
  private void acceptLaterMoment(TopicToRestore topic, RestoredTopic earlier)
      throws BackupException, ExecutionException, InterruptedException {
    if (ledger.get(BackupLedger.restoreKey(earlier.restoreId())).isPresent()
        || !topic.name().equals(topic.savedName())) {
      if (earlier.moment().isAfter(settings.restoreBefore())) {
        throw restoredFromOtherBackup(earlier);
      }
      warnAboutDifferentTimes(
          topic.backupTime() + ", " + earlier.moment() + " (topic " + topic.name() + ")");
      return;
    }
    Set<String> active = Requests.retry(() -> new Groups(admin).rewind(topic));
    if (!active.isEmpty()) {
      throw new BackupException(
          "Its group offsets must go back to the restore point. Stop the consumers of these groups: "
              + String.join(", ", active) + ".");
    }
    progress.save(Map.of(topic, earlier.withMoment(topic.toLedgerEntry().moment())));
  }

  /** Deletes a topic that has never had a record, and waits until the broker has released it. */
  private void deleteEmptyTopic(TopicDescription topic)
      throws ExecutionException, InterruptedException {
    report.log("Replacing topic " + topic.name() + ", which has never had a record.");
    new TopicRemover(admin).delete(topic.name(), topic.topicId());
    // Compare the id, because a client may create the topic again at once.
    while (admin.listTopics().listings().get().stream()
        .anyMatch(each -> each.topicId().equals(topic.topicId()))) {
      Thread.sleep(Requests.POLL_MILLIS);
    }
  }

  private static BackupException restoredFromOtherBackup(RestoredTopic earlier) {
    return new BackupException(
        FailureKind.TOPIC_EXISTS,
        "An earlier restore has created the topic from another backup, of " + earlier.moment()
            + ", and a restore never overwrites a topic. Delete it first, or set another name in restore.topics with \"as\".");
  }

  private static BackupException topicExists(TopicToRestore topic) {
    return new BackupException(
        FailureKind.TOPIC_EXISTS,
        "A topic " + topic.name() + " exists, and a restore never overwrites a topic. Delete it"
            + " first, or set another name in restore.topics with \"as\".");
  }

  private void fail(TopicToRestore topic, BackupException cause) {
    outcomes.put(topic, Outcome.FAILED);
    failures.put(topic.name(), cause);
  }

  private void compare(RestorePlan plan)
      throws IOException, ExecutionException, InterruptedException {
    ServedRecords served = new ServedRecords(admin, progress, retention, outcomes);
    for (Map.Entry<TopicToRestore, Outcome> each : outcomes.entrySet()) {
      String name = each.getKey().name();
      Row row = served.compare(each.getKey(), each.getValue());
      if (each.getValue() == Outcome.SKIPPED && row.backupRecords > 0) {
        row.messages.add("It is not restored, because kafka.yaml declares it absent.");
      } else if (each.getValue() == Outcome.FAILED) {
        row.messages.add(failures.get(name).getMessage());
      }
      comparison.add(name, row);
    }
    if (restoresAll) {
      plan.laterTopics().forEach((name, topic) -> {
        Optional<Instant> time = Optional.of(plan.newest().restorePoint());
        Row row = new Row(Outcome.SKIPPED, topic.offsetCount(), 0, time);
        row.messages.add("It is not restored, because it was created after the restore point.");
        comparison.add(name, row);
      });
    }
    comparison.publish(report, Instant.now());
  }

  private void warnAboutMoment(RestorePlan plan, RecentBackups backups) {
    backups.describeUnreadable().forEach(report::addWarning);
    Instant point = plan.moment().restorePoint();
    Set<Snapshot> moments = outcomes.keySet().stream()
        .filter(topic -> outcomes.get(topic) == Outcome.RESTORED)
        .flatMap(topic -> topic.moments().stream())
        .collect(Collectors.toSet());
    if (moments.size() > 1) {
      warnAboutDifferentTimes(
          moments.stream().map(Snapshot::toString).sorted().collect(Collectors.joining(", ")));
    }
    if (point.plus(RestorePlan.ROUND).isBefore(plan.newest().restorePoint())) {
      report.addWarning("The topics go back to " + point + ", because the later backups, up to "
          + plan.newest().restorePoint() + ", lack the partitions of a broker.");
    }
    if (restoresAll
        && settings.restoreBefore().plus(RestorePlan.ROUND).isBefore(backups.lastRestorePoint())) {
      report.addWarning("The repository has newer backups than restore.before, up to "
          + backups.lastRestorePoint() + ".");
    }
    if (settings.isAutomaticRestore()
        && point.plus(RecentBackups.MAX_AGE).isBefore(Instant.now())) {
      report.addWarning("The latest backup is more than two days old: " + point + ".");
    }
  }

  private void warnAboutDifferentTimes(String times) {
    report.addWarning("The partitions come from backups of different times: " + times
        + ". Input may count as consumed although its output is missing, and a transaction may be"
        + " missing from a partition. Reset the offsets of groups that write to other topics to"
        + " the earliest of these times.");
  }

  private void requireSuccess(RecentBackups backups) throws BackupException {
    if (!failures.isEmpty()) {
      List<String> lines = new ArrayList<>();
      failures.forEach(
          (name, cause) -> lines.add("Topic " + name + " is not restored. " + cause.getMessage()));
      if (restoresAll
          && ledger.get(BackupLedger.HISTORY_KEY).isPresent()
          && !ledger.hasOwnHistory()) {
        lines.add(
            "To keep the topics as they are and abandon the missing records, set backup.startOver to "
                + backups.lastRestorePoint() + ", and remove restore if kafka.yaml has it.");
      }
      throw new BackupException(
          failures.values().iterator().next().kind(), String.join("\n", lines));
    }
    if (comparison.has(Outcome.RESTORED)) {
      return;
    }
    if (comparison.lacksRecordsOfKeptTopic()) {
      throw new BackupException(
          FailureKind.TOPIC_EXISTS,
          "Nothing was restored, because all topics exist, but some lack records of the backup."
              + " Delete those topics, or restore them under other names with restore.topics.");
    }
    report.addWarning("Nothing was restored, because no topic of the backup is lost.");
  }
}
