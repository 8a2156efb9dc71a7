package io.github.kafkak3s.sequences;

import io.github.kafkak3s.sequences.Clients.StoredRecord;
import io.github.kafkak3s.sequences.Declaration.Access;
import io.github.kafkak3s.sequences.Declaration.Retention;
import io.github.kafkak3s.sequences.Violation.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** Tracks where each record should be, and compares that with Kafka and the repository. */
final class Invariants {
  /** The contents of the cluster when a snapshot was made. */
  private record Backup(Set<StoredRecord> records, Map<TopicPartition, Long> groupOffsets) {}

  private final LocalDeployment cluster;
  private final BackupStorage storage;
  private final Map<Instant, Backup> backups = new HashMap<>();

  /** The restore points of the real repository, whether or not it is hidden. */
  private final TreeSet<Instant> restorePoints = new TreeSet<>();

  /** The lost records that have a backup, and that the user has neither restored nor abandoned. */
  private final Set<StoredRecord> lost = new HashSet<>();

  /** The lost records that must come back without a commit, because all disks were lost. */
  private final Set<StoredRecord> awaitingRecovery = new HashSet<>();

  /** The records that a manual change has protected after the deployed commit had its effect. */
  private final Set<StoredRecord> keptByHand = new HashSet<>();

  private Set<StoredRecord> served = new HashSet<>();

  Invariants(LocalDeployment cluster, BackupStorage storage) {
    this.cluster = cluster;
    this.storage = storage;
  }

  void recordWrites(Set<StoredRecord> records) {
    served.addAll(records);
  }

  void recordKeptByHand(Set<StoredRecord> records) {
    keptByHand.addAll(records);
  }

  /** Records that a commit has changed the topic orders, and may delete its records again. */
  void recordNewDeclaration() {
    keptByHand.clear();
  }

  /** Accepts the records that a failure has just destroyed as lost. */
  void recordLoss() throws Exception {
    Set<StoredRecord> remaining = cluster.records();
    served.removeAll(remaining);
    served.stream().filter(this::hasBackup).forEach(lost::add);
    served = remaining;
  }

  void recordLossOfAllDisks() throws Exception {
    served.stream()
        .filter(backups.get(restorePoints.last()).records()::contains)
        .forEach(awaitingRecovery::add);
    recordLoss();
  }

  boolean awaitsRecovery() {
    return !awaitingRecovery.isEmpty();
  }

  /** Records that the user has chosen the contents of a topic, and expects no other records. */
  void abandonLostRecordsOf(String topic) {
    lost.removeIf(record -> record.topic().equals(topic));
    awaitingRecovery.retainAll(lost);
  }

  /** Returns the newest restore point, preferring one that has lost records. */
  Instant bestRestorePoint() {
    return restorePoints.descendingSet().stream()
        .filter(point -> !Collections.disjoint(backups.get(point).records(), lost))
        .findFirst()
        .orElse(restorePoints.last());
  }

  private boolean hasBackup(StoredRecord record) {
    return restorePoints.stream().anyMatch(point -> backups.get(point).records().contains(record));
  }

  /** No record is deleted unless the deployed commit asks for it. */
  void checkRecords(Declaration deployed) throws Exception {
    Set<StoredRecord> missing = served;
    served = cluster.records();
    missing.removeAll(served);
    require(
        Collections.disjoint(missing, keptByHand),
        Kind.RECORDS_DELETED,
        "a deletion was repeated for " + describe(missing));
    // A restored copy is not declared, so its retention resumes when its restore is removed.
    missing.removeIf(record -> deployed.asksToDeleteRecordsOf(record.topic())
        || !deployed.presentTopics().contains(record.topic()));
    require(
        missing.isEmpty(), Kind.RECORDS_DELETED, "no commit asked to delete " + describe(missing));
    lost.removeIf(
        record -> served.contains(record) || deployed.asksToDeleteRecordsOf(record.topic()));
    awaitingRecovery.retainAll(lost);
  }

  /** A backup that succeeds adds a restore point. */
  void checkBackup(JobResult result) throws Exception {
    Set<Instant> added = new HashSet<>(storage.restorePoints());
    added.removeAll(backups.keySet());
    require(
        !result.hasSucceeded() || !added.isEmpty(),
        Kind.FALSE_SUCCESS,
        "the backup made no snapshot");
    for (Instant point : added) {
      backups.put(point, new Backup(Set.copyOf(served), cluster.clients().groupOffsets()));
      Violation.await("the restore point", () -> Instant.now().isAfter(point));
    }
    if (!storage.isHidden()) {
      restorePoints.addAll(added);
    }
  }

  /** The last backup of lost records is never pruned. */
  void checkPruning() throws Exception {
    if (!storage.isHidden()) {
      restorePoints.retainAll(storage.restorePoints());
    }
    List<StoredRecord> gone = lost.stream().filter(record -> !hasBackup(record)).toList();
    require(gone.isEmpty(), Kind.LAST_BACKUP_PRUNED, "no backup is left of " + describe(gone));
  }

  /**
   * After a complete restore, Kafka serves the reported number of records from the backup, and new
   * topics have the group offsets of the backup.
   */
  void checkRestore(JobResult result, Set<String> earlierTopics) throws Exception {
    if (!result.hasSucceeded()) {
      return;
    }
    for (String topic : result.topicsWithOutcome("restored", "kept")) {
      Backup backup = backups.get(Instant.parse(result.field("restoredTo")));
      String source = topic.replace(Sequence.COPY_SUFFIX, "");
      long actual = backup.records().stream()
          .filter(each -> each.topic().equals(topic) || each.topic().equals(source))
          .map(each -> new StoredRecord(topic, each.partition(), each.offset(), each.value()))
          .distinct()
          .filter(served::contains)
          .count();
      long reported = Long.parseLong(result.field("table/" + topic + "/servedRecords"));
      require(
          actual >= reported,
          Kind.FALSE_SUCCESS,
          "the restore reports %s records of %s, but Kafka serves %s"
              .formatted(reported, topic, actual));
      if (!earlierTopics.contains(topic)) {
        checkGroupOffsets(topic, backup);
      }
    }
  }

  private void checkGroupOffsets(String topic, Backup backup) throws Exception {
    Map<TopicPartition, Long> offsets = cluster.clients().groupOffsets();
    for (StoredRecord record : backup.records()) {
      TopicPartition partition = new TopicPartition(record.topic(), record.partition());
      boolean wasConsumed = backup.groupOffsets().getOrDefault(partition, 0L) > record.offset();
      boolean isConsumed = offsets.getOrDefault(partition, 0L) > record.offset();
      require(
          !record.topic().equals(topic) || wasConsumed == isConsumed,
          Kind.FALSE_SUCCESS,
          "the group offsets are " + offsets + " instead of " + backup.groupOffsets());
    }
  }

  /** Revoked access is gone after one pass of the provisioner, whatever else is waiting. */
  void checkRevocations(Declaration deployed) throws Exception {
    Access access = cluster.clients().accessOf(Declaration.USER);
    require(
        access.compareTo(deployed.access()) <= 0,
        Kind.ACCESS_NOT_REVOKED,
        "the user has " + access + " access instead of " + deployed.access());
  }

  /** The cluster matches the commit, as the provisioner has reported. */
  void checkMatch(Declaration deployed) throws Exception {
    Clients clients = cluster.clients();
    String claim = "the provisioner reports a match, but ";
    Access access = clients.accessOf(Declaration.USER);
    require(
        access == deployed.access(), Kind.FALSE_SUCCESS, claim + "the user's access is " + access);
    Set<String> topics = clients.topics();
    topics.retainAll(Declaration.INITIAL.presentTopics());
    require(
        topics.equals(deployed.presentTopics()),
        Kind.FALSE_SUCCESS,
        claim + "the topics are " + topics);
    if (deployed.orders() != Retention.ABSENT) {
      String policy = clients.configValue(Declaration.ORDERS, "cleanup.policy");
      require(
          policy.equals(deployed.orders() == Retention.COMPACTED ? "compact" : "delete"),
          Kind.FALSE_SUCCESS,
          claim + "cleanup.policy is " + policy);
    }
    if (deployed.orders() == Retention.ONE_DAY && deployed.restore().isEmpty()) {
      long millis = Long.parseLong(clients.configValue(Declaration.ORDERS, "retention.ms"));
      require(
          millis == Duration.ofDays(1).toMillis(),
          Kind.FALSE_SUCCESS,
          claim + "retention.ms is " + millis);
    }
  }

  /** If no program reports a problem, the records of a lost cluster are back. */
  void checkRecovered() throws Violation {
    require(
        awaitingRecovery.isEmpty(),
        Kind.NO_CONVERGENCE,
        "all programs succeed, but the recovery left out " + describe(awaitingRecovery));
  }

  private static String describe(Collection<StoredRecord> records) {
    return records.stream()
        .map(record -> record.topic() + "-" + record.partition() + "@" + record.offset())
        .sorted()
        .collect(Collectors.joining(", "));
  }

  private static void require(boolean condition, Kind kind, String message) throws Violation {
    if (!condition) {
      throw new Violation(kind, message);
    }
  }
}
