package io.github.kafkak3s.backup;

import io.github.kafkak3s.backup.Settings.Waiver;
import io.github.kafkak3s.provision.BackupLedger;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.TopicPartition;

/** The ledger entries with which an interrupted restore resumes. */
final class RestoreProgress {
  /**
   * The state of a topic from just before its creation. Every state other than {@link #DONE} has
   * this meaning, including {@code replicating} of the first release.
   */
  private static final String CREATING = "creating";

  private static final String DONE = "done";

  private final Ledger ledger;
  private final Settings settings;
  private final String restoreKey;

  RestoreProgress(Ledger ledger, Settings settings) {
    this.ledger = ledger;
    this.settings = settings;
    this.restoreKey = BackupLedger.restoreKey(settings.restoreId());
  }

  boolean isComplete() {
    return ledger.get(restoreKey).isPresent();
  }

  /**
   * Records that the restore is complete.
   *
   * @param continuesHistory whether the cluster now has all topics of its predecessor
   */
  void markComplete(boolean continuesHistory) throws ExecutionException, InterruptedException {
    Map<String, String> entries = new LinkedHashMap<>();
    if (continuesHistory) {
      entries.put(BackupLedger.HISTORY_KEY, BackupLedger.OWN_HISTORY);
    }
    entries.put(restoreKey, DONE);
    ledger.write(entries);
  }

  boolean hasStarted(TopicToRestore topic) {
    return ledger.get(keyOf(topic)).isPresent();
  }

  boolean isDone(TopicToRestore topic) {
    return ledger.get(keyOf(topic)).equals(Optional.of(DONE));
  }

  /** Returns the entry that must be written before a topic is created. */
  Map<String, String> startEntry(TopicToRestore topic) {
    return Map.of(keyOf(topic), CREATING);
  }

  /** Records that topics are restored, given their ids. */
  void markDone(Map<TopicToRestore, String> ids) throws ExecutionException, InterruptedException {
    Map<String, String> entries = new LinkedHashMap<>();
    ids.forEach((topic, id) -> {
      long endOffsetSum =
          topic.partitions().stream().mapToLong(topic::endOffset).sum();
      entries.put(Ledger.restoredTopicKey(id), settings.restoreId() + " " + endOffsetSum);
      entries.put(keyOf(topic), DONE);
    });
    ledger.write(entries);
  }

  /**
   * If an earlier restore created a topic and the topic still has those records, assigns it to this
   * restore and returns true. The earlier restore must be unfinished, unless this one is automatic.
   */
  boolean takeOver(String topicId, long endOffsetSum)
      throws ExecutionException, InterruptedException {
    String key = Ledger.restoredTopicKey(topicId);
    Optional<String[]> entry = ledger.get(key).map(value -> value.split(" ", 2));
    if (entry.isEmpty() || endOffsetSum < Long.parseLong(entry.get()[1])) {
      return false;
    }
    if (ledger.get(BackupLedger.restoreKey(entry.get()[0])).isPresent()
        && !settings.isAutomaticRestore()) {
      return false;
    }
    ledger.write(key, settings.restoreId() + " " + entry.get()[1]);
    return true;
  }

  /** Returns the damage that an earlier attempt has found in the same snapshots. */
  Optional<String> findKnownDamage(TopicToRestore topic) {
    return ledger
        .get(failureKey(topic))
        .map(value -> value.split(" ", 2))
        .filter(fields -> fields[0].equals(fingerprint(topic)))
        .filter(fields -> !settings.allows(Waiver.MISSING_PARTITIONS))
        .map(fields -> fields[1]);
  }

  void recordDamage(TopicToRestore topic, String message)
      throws ExecutionException, InterruptedException {
    ledger.write(failureKey(topic), fingerprint(topic) + " " + message);
  }

  /** Identifies the snapshots of a topic. Repairing a snapshot changes its id. */
  private static String fingerprint(TopicToRestore topic) {
    Collection<String> ids = new TreeSet<>();
    for (TopicPartition partition : topic.partitions()) {
      topic.backupOf(partition).ifPresent(backup -> ids.add(backup.snapshot.id()));
    }
    return String.join(",", ids);
  }

  /**
   * Records the offsets that were left out of partitions, and forgets those of other partitions.
   */
  void recordMissingOffsets(
      Collection<TopicPartition> partitions, Map<TopicPartition, RebuiltLog> incomplete)
      throws ExecutionException, InterruptedException {
    Map<String, String> entries = new HashMap<>();
    for (TopicPartition partition : partitions) {
      RebuiltLog log = incomplete.get(partition);
      if (log != null) {
        entries.put(missingKey(partition), log.missingOffsets() + " " + log.missingRange());
      } else if (ledger.get(missingKey(partition)).isPresent()) {
        entries.put(missingKey(partition), null);
      }
    }
    ledger.write(entries);
  }

  long missingOffsets(TopicPartition partition) {
    return ledger
        .get(missingKey(partition))
        .map(value -> Long.parseLong(value.split(" ", 2)[0]))
        .orElse(0L);
  }

  Optional<String> missingRange(TopicPartition partition) {
    return ledger.get(missingKey(partition)).map(value -> value.split(" ", 2)[1]);
  }

  private String keyOf(TopicToRestore topic) {
    return restoreKey + "/" + topic.name();
  }

  private String failureKey(TopicToRestore topic) {
    return "v1/failed/" + settings.restoreId() + "/" + topic.name();
  }

  private String missingKey(TopicPartition partition) {
    return "v1/damaged/" + settings.restoreId() + "/" + partition.topic() + "/"
        + partition.partition();
  }
}
