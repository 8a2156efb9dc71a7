package io.github.kafkak3s.backup.repository;

import io.github.kafkak3s.backup.job.BackupException;
import io.github.kafkak3s.backup.job.FailureKind;
import io.github.kafkak3s.backup.job.Settings;
import io.github.kafkak3s.backup.job.Settings.Waiver;
import io.github.kafkak3s.backup.repository.PartitionBackup.Fit;
import io.github.kafkak3s.program.ledger.RestoredTopic;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Describes the topic that a restore will create, combining the backed-up topic with the settings
 * in kafka.yaml.
 */
public final class TopicToRestore {
  private final String savedName;
  private final String name;
  private final Manifest.Topic saved;
  private final Map<Integer, PartitionBackup> sources;
  private final RestorePlan plan;
  private final Settings settings;

  public TopicToRestore(String savedName, String name, RestorePlan plan, Settings settings)
      throws IOException, InterruptedException {
    this.savedName = savedName;
    this.name = name;
    this.saved = plan.topic(savedName);
    this.sources = plan.findPartitionBackups(savedName);
    this.plan = plan;
    this.settings = settings;
  }

  /** Describes the partitions that have no backup or only an outdated one, by the needed waiver. */
  Map<Waiver, String> gaps() {
    Map<Waiver, String> gaps = new EnumMap<>(Waiver.class);
    if (sources.size() < saved.partitionCount()) {
      gaps.put(
          Waiver.MISSING_PARTITIONS,
          "Only the partitions " + sources.keySet() + " of " + saved.partitionCount()
              + " have a backup.");
    }
    List<Integer> outdated = numbersWhere(plan::isOutdated);
    if (!outdated.isEmpty()) {
      gaps.put(
          Waiver.OUTDATED_BACKUPS,
          "The last backup of the partitions " + outdated + " is outdated: " + backupTime() + ".");
    }
    return gaps;
  }

  /** Fails if the topic has a gap that kafka.yaml does not allow. */
  public void requireWaivers() throws BackupException {
    Map<Waiver, String> gaps = gaps();
    gaps.keySet().removeIf(settings::allows);
    if (!gaps.isEmpty()) {
      throw new BackupException(
          FailureKind.INCOMPLETE,
          String.join(" ", gaps.values()) + " To restore it anyway, "
              + settings.describeHowToAllow(gaps.keySet()));
    }
  }

  /** Describes everything in which the restored topic differs from the expected topic. */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>(gaps().values());
    List<Integer> purged = numbersWhere(each -> each.fit == Fit.PURGED);
    if (!purged.isEmpty()) {
      warnings.add("Kafka deleted records of the partitions " + purged + " before their broker's"
          + " backup started, and a consumer group had not yet read them at the restore point.");
    }
    List<Integer> ahead = numbersWhere(each -> each.fit == Fit.AHEAD);
    if (!ahead.isEmpty()) {
      warnings.add("The partitions " + ahead + " also have records from after the restore point,"
          + " because compaction may have removed the earlier records with the same keys.");
    }
    saved.lastIntactRestorePoint().map(TopicContinuity::describe).ifPresent(warnings::add);
    return warnings;
  }

  private List<Integer> numbersWhere(Predicate<PartitionBackup> condition) {
    return sources.keySet().stream()
        .filter(number -> condition.test(sources.get(number)))
        .collect(Collectors.toList());
  }

  /** Returns the moments to which the partitions go back. There is usually only one. */
  public List<Snapshot> moments() {
    return sources.values().stream()
        .map(each -> each.fit == Fit.OTHER_MOMENT ? each.snapshot : plan.moment())
        .distinct()
        .collect(Collectors.toList());
  }

  /** Returns the restore point of the partition with the oldest backup. */
  public Instant backupTime() {
    return moments().stream()
        .map(Snapshot::restorePoint)
        .min(Comparator.naturalOrder())
        .orElse(plan.moment().restorePoint());
  }

  public String name() {
    return name;
  }

  public String savedName() {
    return savedName;
  }

  public Manifest.Topic backedUpTopic() {
    return saved;
  }

  public Optional<PartitionBackup> backupOf(TopicPartition partition) {
    return Optional.ofNullable(sources.get(partition.partition()));
  }

  /** Returns the other backups that can replace the damaged backup of a partition. */
  public List<PartitionBackup> replacementsOf(TopicPartition partition)
      throws IOException, InterruptedException {
    return plan.findReplacements(
        savedName, partition.partition(), backupOf(partition).orElseThrow());
  }

  public List<TopicPartition> partitions() {
    return IntStream.range(0, saved.partitionCount())
        .mapToObj(number -> new TopicPartition(name, number))
        .collect(Collectors.toList());
  }

  /**
   * Returns the topic config declared in kafka.yaml, which the provisioner would apply anyway. If
   * the topic is not declared, returns the config from the backup.
   */
  public Map<String, String> config() {
    return settings.declaredConfig(name).orElseGet(saved::config);
  }

  public int replicationFactor() {
    return Math.min(
        settings.replicationFactor(name, saved.replicationFactor()), settings.brokerCount());
  }

  /** Returns the ledger entry that describes the records to restore. */
  public RestoredTopic toLedgerEntry() {
    List<Long> ends = partitions().stream().map(this::endOffset).collect(Collectors.toList());
    return RestoredTopic.planned(
        settings.restoreId(), saved.id(), plan.moment().restorePoint(), ends);
  }

  public long startOffset(TopicPartition partition) {
    return backupOf(partition).map(each -> each.startOffset).orElse(0L);
  }

  public long endOffset(TopicPartition partition) {
    return backupOf(partition).map(each -> each.endOffset).orElse(0L);
  }

  /** Returns the number of offsets in the backup, including those of partitions that it lacks. */
  public long offsetCount(TopicPartition partition) {
    long recorded = saved
        .position(partition.partition())
        .map(each -> each.endOffset - each.startOffset)
        .orElse(0L);
    return backupOf(partition)
        .filter(each -> each.fit == Fit.EXACT || each.fit == Fit.AHEAD || recorded == 0)
        .map(each -> each.endOffset - each.startOffset)
        .orElse(Math.max(recorded, endOffset(partition) - startOffset(partition)));
  }

  public long sizeInBytes(TopicPartition partition) {
    return backupOf(partition).map(PartitionBackup::sizeInBytes).orElse(0L);
  }

  /** Returns the offsets to commit, by group. A topic that gets another name has none. */
  public Map<String, OffsetAndMetadata> groupOffsets(TopicPartition partition) {
    return backupOf(partition)
        .filter(each -> name.equals(savedName))
        .map(each -> each.position.groupOffsets)
        .orElse(Map.of());
  }
}
