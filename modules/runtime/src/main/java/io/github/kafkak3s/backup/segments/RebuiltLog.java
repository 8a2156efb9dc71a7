package io.github.kafkak3s.backup.segments;

import io.github.kafkak3s.backup.job.BackupException;
import io.github.kafkak3s.backup.job.Disk;
import io.github.kafkak3s.backup.job.FailureKind;
import io.github.kafkak3s.program.SyncedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A partition directory that is rebuilt from backed-up segments and can be loaded by any cluster.
 * It has the committed records at their original offsets. Transaction markers and uncommitted
 * records are replaced with empty batches, because their transactions are unknown to the
 * transaction coordinator of the target cluster.
 */
public final class RebuiltLog {
  private final long startOffset;
  private final long endOffset;
  private final boolean skipsDamage;
  private final TransactionTracker transactions = new TransactionTracker();
  private long maxTimestamp = SegmentWriter.NO_TIMESTAMP;
  private long writtenUpTo;
  private long missingOffsets;
  private long firstMissingOffset = -1;
  private long lastMissingOffset;

  private RebuiltLog(long startOffset, long endOffset, boolean skipsDamage) {
    this.startOffset = startOffset;
    this.endOffset = endOffset;
    this.skipsDamage = skipsDamage;
  }

  /**
   * Verifies the backed-up segments and rewrites them into a new directory. Each input segment is
   * deleted as soon as it has been rewritten, so only one segment's worth of extra disk space is
   * needed.
   *
   * @param skipsDamage whether to leave out the rest of a damaged segment, instead of failing
   */
  public static RebuiltLog build(
      Path source, long startOffset, long endOffset, boolean skipsDamage, Path target)
      throws IOException {
    RebuiltLog log = new RebuiltLog(startOffset, endOffset, skipsDamage);
    List<Path> segments = Disk.list(source);
    long reached = log.findCommittedTransactions(segments);
    if (reached < endOffset && startOffset < endOffset && !skipsDamage) {
      throw new BackupException(
          FailureKind.DAMAGE,
          "The segments of partition " + source.getFileName() + " end at offset " + reached
              + " instead of " + endOffset + ".");
    }
    log.write(source, segments, Files.createDirectories(target));
    return log;
  }

  /** Reads all batches, and returns the offset at which they end. */
  private long findCommittedTransactions(List<Path> segments) throws IOException {
    long reached = 0;
    for (Path segment : segments) {
      abortTransactionsAtGap(reached, segment);
      try (BatchReader batch = new BatchReader(segment, endOffset)) {
        while (next(batch)) {
          transactions.trackAndCheckCommitted(batch);
          reached = batch.nextOffset();
        }
        reached = skipsDamage ? reached : batch.nextOffset();
      }
    }
    transactions.startSecondPass();
    return reached;
  }

  private void abortTransactionsAtGap(long previousEnd, Path segment) {
    if (skipsDamage && BatchReader.baseOffsetOf(segment) > previousEnd) {
      transactions.abortOpenTransactions();
    }
  }

  private boolean next(BatchReader batch) throws IOException {
    try {
      return batch.next();
    } catch (BackupException damage) {
      if (skipsDamage) {
        return false;
      }
      throw damage;
    }
  }

  private void write(Path source, List<Path> segments, Path target) throws IOException {
    long first = segments.isEmpty() ? endOffset : BatchReader.baseOffsetOf(segments.get(0));
    first = Math.min(first, endOffset);
    for (Path segment : segments) {
      if (BatchReader.baseOffsetOf(segment) < endOffset) {
        rewrite(segment, target);
      }
      Files.delete(segment);
    }
    if (skipsDamage) {
      recordGapBefore(endOffset);
    }
    // End with a batch, because consumers and followers do not advance over a gap at the end.
    if (first < endOffset && writtenUpTo < endOffset) {
      writtenUpTo = endOffset;
      Path padding = BatchReader.writeEmptyBatch(source, endOffset - 1);
      rewrite(padding, target);
      Files.delete(padding);
    }
    // Create an empty active segment, so that Kafka never appends to a rebuilt segment.
    new SegmentWriter(target, endOffset).close();
    // Write a leader epoch checkpoint file (format version 0) with a single entry: epoch 0 starts
    // at the base offset of the first segment.
    SyncedFiles.write(target.resolve("leader-epoch-checkpoint"), "0\n1\n0 " + first + "\n");
  }

  private void rewrite(Path segment, Path target) throws IOException {
    abortTransactionsAtGap(writtenUpTo, segment);
    try (BatchReader batch = new BatchReader(segment, endOffset);
        SegmentWriter writer = new SegmentWriter(target, BatchReader.baseOffsetOf(segment))) {
      while (next(batch)) {
        if (transactions.trackAndCheckCommitted(batch)) {
          maxTimestamp = Math.max(maxTimestamp, batch.maxTimestamp());
        } else {
          // Give the emptied batch the highest timestamp seen so far. If it were newer than all
          // earlier records, an offset lookup by timestamp would stop at it.
          batch.removeRecords(maxTimestamp);
        }
        if (skipsDamage) {
          recordGapBefore(batch.baseOffset());
        }
        writtenUpTo = batch.nextOffset();
        writer.append(batch);
      }
    }
  }

  private void recordGapBefore(long offset) {
    long from = Math.max(startOffset, writtenUpTo);
    if (from < offset) {
      missingOffsets += offset - from;
      firstMissingOffset = firstMissingOffset < 0 ? from : firstMissingOffset;
      lastMissingOffset = offset - 1;
    }
  }

  /**
   * Returns the number of offsets that no batch covers, if damage was skipped. In a compacted
   * topic, this includes the offsets that compaction has removed.
   */
  public long missingOffsets() {
    return missingOffsets;
  }

  /** Returns the range that contains the missing offsets, such as {@code 120 to 499}. */
  public String missingRange() {
    return firstMissingOffset + " to " + lastMissingOffset;
  }
}
