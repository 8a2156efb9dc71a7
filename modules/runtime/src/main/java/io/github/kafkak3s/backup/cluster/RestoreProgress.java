package io.github.kafkak3s.backup.cluster;

import io.github.kafkak3s.backup.job.Settings;
import io.github.kafkak3s.backup.job.Settings.Waiver;
import io.github.kafkak3s.backup.repository.TopicToRestore;
import io.github.kafkak3s.backup.segments.RebuiltLog;
import io.github.kafkak3s.program.ledger.BackupLedger;
import io.github.kafkak3s.program.ledger.RestoredTopic;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.TopicPartition;

/**
 * The ledger entries with which a restore resumes. Besides a {@link RestoredTopic} for each topic,
 * these are:
 *
 * <ul>
 *   <li>{@code v1/failed/<id>/<name>}: a failure that another download would only repeat
 *   <li>{@code v1/damaged/<name>/<partition>}: the offsets that a restore had to leave out
 * </ul>
 */
public final class RestoreProgress {
  /** Earlier releases stored {@code <restore id> <sum of end offsets>} under each topic's id. */
  public static final String RELEASED_TOPIC_PREFIX = "v1/restored/";

  private static final String DONE = "done";

  private final BackupLedger ledger;
  private final Settings settings;
  private final String restoreKey;

  public RestoreProgress(BackupLedger ledger, Settings settings) {
    this.ledger = ledger;
    this.settings = settings;
    this.restoreKey = BackupLedger.restoreKey(settings.restoreId());
  }

  /** An automatic restore is never complete in this sense, because the verdict starts it. */
  public boolean isComplete() {
    return completedRestores().contains(settings.restoreId());
  }

  public void markComplete() throws ExecutionException, InterruptedException {
    ledger.write(restoreKey, DONE);
  }

  /** Returns the ids of the restores from kafka.yaml that must not run again. */
  public Set<String> completedRestores() {
    Set<String> ids = ledger.entriesBelow(BackupLedger.restoreKey("")).keySet();
    ids.removeIf(id -> id.contains("/") || id.equals(Settings.RECOVERY_ID));
    return ids;
  }

  /** Records that restores of a lost cluster must not run again. */
  void skip(Set<String> restoreIds) throws ExecutionException, InterruptedException {
    Map<String, String> entries = new HashMap<>();
    restoreIds.forEach(id -> entries.put(BackupLedger.restoreKey(id), DONE));
    entries.keySet().removeIf(key -> ledger.get(key).isPresent());
    ledger.write(entries);
  }

  /**
   * Returns the entry of an existing topic, if a restore has created the topic with this id.
   *
   * @param isMarked whether the first partition has a restore's marker file, which is the evidence
   *     until the id is recorded
   */
  public Optional<RestoredTopic> find(TopicToRestore topic, String topicId, boolean isMarked) {
    return RestoredTopic.find(ledger, topic.name())
        .or(() -> findEntryOfEarlierRelease(topic, topicId))
        .filter(entry -> entry.topicId().map(topicId::equals).orElse(isMarked));
  }

  private Optional<RestoredTopic> findEntryOfEarlierRelease(TopicToRestore topic, String topicId) {
    RestoredTopic entry = topic.toLedgerEntry().withTopicId(topicId);
    long sum = entry.endOffsets().stream().mapToLong(Long::longValue).sum();
    if (ledger
        .get(RELEASED_TOPIC_PREFIX + topicId)
        .filter(value -> value.endsWith(" " + sum))
        .isPresent()) {
      return Optional.of(entry.asDone());
    }
    return ledger
        .get(restoreKey + "/" + topic.name())
        .filter(state -> !state.equals(DONE))
        .map(state -> entry);
  }

  public void save(Map<TopicToRestore, RestoredTopic> topics)
      throws ExecutionException, InterruptedException {
    Map<String, String> entries = new HashMap<>();
    topics.forEach(
        (topic, entry) -> entries.put(RestoredTopic.key(topic.name()), entry.toLedgerValue()));
    ledger.write(entries);
  }

  /** Returns the damage that an earlier attempt has found in the same snapshots. */
  public Optional<String> findKnownDamage(TopicToRestore topic) {
    return ledger
        .get(failureKey(topic))
        .map(value -> value.split(" ", 2))
        .filter(fields -> fields[0].equals(fingerprint(topic)))
        .filter(fields -> !settings.allows(Waiver.MISSING_PARTITIONS))
        .map(fields -> fields[1]);
  }

  public void recordDamage(TopicToRestore topic, String message)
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
  public void recordMissingOffsets(
      Collection<TopicPartition> partitions, Map<TopicPartition, RebuiltLog> incomplete)
      throws ExecutionException, InterruptedException {
    Map<String, String> entries = new HashMap<>();
    for (TopicPartition partition : partitions) {
      RebuiltLog log = incomplete.get(partition);
      if (log != null) {
        entries.put(missingKey(partition), log.missingOffsets() + " " + log.missingRange());
      } else if (findMissing(partition).isPresent()) {
        entries.put(releasedMissingKey(partition), null);
        entries.put(missingKey(partition), null);
      }
    }
    ledger.write(entries);
  }

  public long missingOffsets(TopicPartition partition) {
    return findMissing(partition)
        .map(value -> Long.parseLong(value.split(" ", 2)[0]))
        .orElse(0L);
  }

  public Optional<String> missingRange(TopicPartition partition) {
    return findMissing(partition).map(value -> value.split(" ", 2)[1]);
  }

  private Optional<String> findMissing(TopicPartition partition) {
    return ledger.get(missingKey(partition)).or(() -> ledger.get(releasedMissingKey(partition)));
  }

  private String failureKey(TopicToRestore topic) {
    return "v1/failed/" + settings.restoreId() + "/" + topic.name();
  }

  private static String missingKey(TopicPartition partition) {
    return "v1/damaged/" + partition.topic() + "/" + partition.partition();
  }

  private String releasedMissingKey(TopicPartition partition) {
    return "v1/damaged/" + settings.restoreId() + "/" + partition.topic() + "/"
        + partition.partition();
  }
}
