package io.github.kafkak3s.backup.restore;

import io.github.kafkak3s.backup.cluster.RestoreProgress;
import io.github.kafkak3s.backup.cluster.Retention;
import io.github.kafkak3s.backup.job.Requests;
import io.github.kafkak3s.backup.repository.TopicToRestore;
import io.github.kafkak3s.backup.restore.Comparison.Outcome;
import io.github.kafkak3s.backup.restore.Comparison.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;

/**
 * Compares the offsets that Kafka serves with those in the backup, and explains each difference.
 */
final class ServedRecords {
  private final RestoreProgress progress;
  private final Retention retention;
  private final Map<TopicPartition, Long> starts;
  private final Map<TopicPartition, Long> ends;
  private final Map<TopicPartition, Long> firstRetained;

  /** Queries the offsets of the topics that were restored or kept. */
  ServedRecords(
      Admin admin,
      RestoreProgress progress,
      Retention retention,
      Map<TopicToRestore, Outcome> outcomes)
      throws ExecutionException, InterruptedException {
    this.progress = progress;
    this.retention = retention;
    List<TopicPartition> partitions = new ArrayList<>();
    List<TopicToRestore> restored = new ArrayList<>();
    outcomes.forEach((topic, outcome) -> {
      if (outcome == Outcome.RESTORED || outcome == Outcome.KEPT) {
        partitions.addAll(topic.partitions());
      }
      if (outcome == Outcome.RESTORED) {
        restored.add(topic);
      }
    });
    starts = Requests.retry(() -> Requests.startOffsets(admin, partitions));
    ends = Requests.retry(() -> Requests.endOffsets(admin, partitions));
    firstRetained = retention.findFirstRetainedOffsets(restored);
  }

  Row compare(TopicToRestore topic, Outcome outcome)
      throws ExecutionException, InterruptedException {
    long inBackup = 0;
    long served = 0;
    long expired = 0;
    boolean isSuspended = retention.isSuspended(topic);
    for (TopicPartition partition : topic.partitions()) {
      long start = topic.startOffset(partition);
      long retained = Math.max(start, firstRetained.getOrDefault(partition, 0L));
      inBackup += topic.offsetCount(partition);
      served += countServed(topic, partition, isSuspended ? start : retained);
      expired += retained - start;
    }
    Row row = new Row(outcome, inBackup, served, Optional.of(topic.backupTime()));
    if (outcome == Outcome.RESTORED) {
      explainRestored(topic, row, expired, isSuspended);
    } else if (outcome == Outcome.KEPT && served < inBackup) {
      row.messages.add("It still exists and is left unchanged, but no longer has "
          + (inBackup - served) + " of the " + inBackup + " records in the backup. To get them"
          + " back, restore the topic under another name with restore.topics and \"as\".");
    }
    return row;
  }

  private long countServed(TopicToRestore topic, TopicPartition partition, long from) {
    if (!starts.containsKey(partition)) {
      return 0;
    }
    long end = topic.endOffset(partition);
    long inRange = Math.min(end, ends.get(partition)) - Math.max(from, starts.get(partition));
    long intact = end - topic.startOffset(partition) - progress.missingOffsets(partition);
    return Math.max(0, Math.min(inRange, intact));
  }

  private void explainRestored(TopicToRestore topic, Row row, long expired, boolean isSuspended)
      throws ExecutionException, InterruptedException {
    if (row.servedRecords < row.backupRecords) {
      row.messages.add((row.backupRecords - row.servedRecords) + " of " + row.backupRecords
          + " records are missing.");
    }
    row.messages.addAll(topic.warnings());
    for (TopicPartition partition : topic.partitions()) {
      progress
          .missingRange(partition)
          .ifPresent(range -> row.messages.add("The backup of"
              + " partition " + partition.partition() + " is damaged within the offsets " + range
              + "."));
    }
    if (expired > 0) {
      row.messages.add(expired + " records are older than retention.ms.");
    }
    boolean exceedsSize = retention.exceedsSizeLimit(topic);
    if (exceedsSize) {
      row.messages.add("Its partitions exceed retention.bytes.");
    }
    if (isSuspended) {
      row.messages.add("Its retention is suspended, and Kafka deletes the old records when you"
          + " remove restore from kafka.yaml. To keep them, raise the limit in the same commit.");
    } else if (expired > 0 || exceedsSize) {
      row.messages.add("Kafka deletes the old records at its next retention check.");
    }
    Map<String, String> held = retention.heldSettings(topic);
    if (!held.isEmpty()) {
      row.messages.add(
          "It has " + held + " instead of the declared retention, which differs from the"
              + " backup. The status goal shows how to keep or delete the additional records.");
    }
  }
}
