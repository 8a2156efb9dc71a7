package io.github.kafkak3s.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Compares the output of {@link BackupWorkload} before a backup and after a restore.
 *
 * @param acknowledgedRecords the number of records that were acknowledged before the backup started
 * @param matchingRecords the number of acknowledged records read back with the same offset, key and
 *     value
 * @param supersededRecords the number of acknowledged records that compaction replaced with a newer
 *     record
 * @param abortedRecords the number of records in aborted and open transactions before the backup
 * @param visibleAbortedRecords the number of records from aborted and open transactions that were
 *     read back
 * @param committedOffsets the number of partitions in which the group had committed an offset
 * @param matchingCommittedOffsets the number of partitions whose committed offset and metadata were
 *     restored
 */
public record RestoreAudit(
    long acknowledgedRecords,
    long matchingRecords,
    long supersededRecords,
    long abortedRecords,
    long visibleAbortedRecords,
    long committedOffsets,
    long matchingCommittedOffsets) {

  /**
   * Audits the given topics by comparing the writer's output from before the backup with the
   * reader's output from after the restore.
   */
  public static RestoreAudit of(String writerOutput, String readerOutput, List<String> topics) {
    // Drop an incomplete last line, because the writer may have been in the middle of printing it.
    String complete = writerOutput.substring(0, writerOutput.lastIndexOf('\n') + 1);
    Set<List<String>> acknowledged = parseLines(complete, "acked", topics);
    Set<List<String>> records = parseLines(readerOutput, "read", topics);
    Map<List<String>, Long> newestOffsets = new HashMap<>();
    records.forEach(
        record -> newestOffsets.merge(partitionAndKeyOf(record), offset(record), Math::max));
    Set<List<String>> positions = parseLines(complete, "position", topics);
    return new RestoreAudit(
        acknowledged.size(),
        acknowledged.stream().filter(records::contains).count(),
        acknowledged.stream()
            .filter(record -> record.get(0).equals(BackupWorkload.COMPACTED_TOPIC)
                && !records.contains(record)
                && newestOffsets.getOrDefault(partitionAndKeyOf(record), -1L) > offset(record))
            .count(),
        parseLines(complete, "aborted", topics).size(),
        records.stream().filter(record -> record.get(4).startsWith("aborted")).count(),
        positions.size(),
        parseLines(readerOutput, "position", topics).stream()
            .filter(positions::contains)
            .count());
  }

  /**
   * Splits each output line that starts with {@code kind} into its fields. The first three fields
   * are the topic, partition and offset.
   */
  private static Set<List<String>> parseLines(String output, String kind, List<String> topics) {
    return output
        .lines()
        .filter(line -> line.startsWith(kind + " "))
        .map(line -> List.of(line.substring(kind.length() + 1).split(" ", -1)))
        .filter(fields -> topics.contains(fields.get(0)))
        .collect(Collectors.toSet());
  }

  private static List<String> partitionAndKeyOf(List<String> record) {
    return List.of(record.get(0), record.get(1), record.get(3));
  }

  private static long offset(List<String> record) {
    return Long.parseLong(record.get(2));
  }

  public long lostRecordCount() {
    return acknowledgedRecords - matchingRecords - supersededRecords;
  }

  public void assertNothingLost() {
    assertTrue(acknowledgedRecords > 0 && committedOffsets > 0, this::toString);
    assertEquals(0, lostRecordCount(), this::toString);
    assertEquals(0, visibleAbortedRecords, this::toString);
    assertEquals(committedOffsets, matchingCommittedOffsets, this::toString);
  }
}
