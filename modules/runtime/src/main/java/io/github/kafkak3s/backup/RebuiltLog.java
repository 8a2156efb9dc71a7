package io.github.kafkak3s.backup;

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
final class RebuiltLog {
  private long bytes;
  private long firstSegmentBytes;
  private long firstSegmentTimestamp = SegmentWriter.NO_TIMESTAMP;
  private long maxTimestamp = SegmentWriter.NO_TIMESTAMP;

  private RebuiltLog() {}

  /**
   * Verifies the backed-up segments and rewrites them into a new directory. Each input segment is
   * deleted as soon as it has been rewritten, so only one segment's worth of extra disk space is
   * needed.
   */
  static RebuiltLog build(Path sourceDirectory, long endOffset, Path target) throws IOException {
    List<Path> segments = Disk.list(sourceDirectory);
    TransactionTracker transactions = new TransactionTracker();
    long reached = 0;
    for (Path segment : segments) {
      try (BatchReader batch = new BatchReader(segment, endOffset)) {
        while (batch.next()) {
          transactions.trackAndCheckCommitted(batch);
        }
        reached = batch.nextOffset();
      }
    }
    if (reached < endOffset) {
      throw new BackupException("The segments of partition " + sourceDirectory.getFileName()
          + " end at offset " + reached + " instead of " + endOffset
          + ". Set restore.before to an earlier restore point.");
    }
    transactions.startSecondPass();
    Files.createDirectories(target);
    RebuiltLog log = new RebuiltLog();
    for (Path segment : segments) {
      if (BatchReader.baseOffsetOf(segment) < endOffset) {
        log.rewrite(segment, endOffset, transactions, target);
      }
      Files.delete(segment);
    }
    // Create an empty active segment, so that Kafka never appends to a rebuilt segment.
    new SegmentWriter(target, endOffset).close();
    // Write a leader epoch checkpoint file (format version 0) with a single entry: epoch 0 starts
    // at the base offset of the first segment.
    long first = segments.isEmpty() ? 0 : BatchReader.baseOffsetOf(segments.get(0));
    Files.writeString(target.resolve("leader-epoch-checkpoint"), "0\n1\n0 " + first + "\n");
    return log;
  }

  private void rewrite(Path segment, long endOffset, TransactionTracker transactions, Path target)
      throws IOException {
    try (BatchReader batch = new BatchReader(segment, endOffset);
        SegmentWriter writer = new SegmentWriter(target, BatchReader.baseOffsetOf(segment))) {
      while (batch.next()) {
        if (transactions.trackAndCheckCommitted(batch)) {
          maxTimestamp = Math.max(maxTimestamp, batch.maxTimestamp());
        } else {
          // Give the emptied batch the highest timestamp seen so far. If it were newer than all
          // earlier records, an offset lookup by timestamp would stop at it.
          batch.removeRecords(maxTimestamp);
        }
        writer.append(batch);
      }
      if (firstSegmentTimestamp == SegmentWriter.NO_TIMESTAMP) {
        firstSegmentTimestamp = writer.maxTimestamp();
        firstSegmentBytes += writer.size();
      }
      bytes += writer.size();
    }
  }

  /**
   * Returns the age, in milliseconds, of the oldest segment that has records. Kafka compares this
   * age with {@code retention.ms}.
   */
  long firstSegmentAge(long nowMillis) {
    return firstSegmentTimestamp < 0 ? 0 : nowMillis - firstSegmentTimestamp;
  }

  /**
   * Returns the number of bytes that would remain if retention deleted the oldest non-empty
   * segment.
   */
  long bytesAfterFirstSegment() {
    return bytes - firstSegmentBytes;
  }

  long sizeInBytes() {
    return bytes;
  }
}
