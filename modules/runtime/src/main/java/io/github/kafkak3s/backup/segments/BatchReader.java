package io.github.kafkak3s.backup.segments;

import static io.github.kafkak3s.program.segments.SegmentReader.ATTRIBUTES_POSITION;
import static io.github.kafkak3s.program.segments.SegmentReader.CRC_POSITION;
import static io.github.kafkak3s.program.segments.SegmentReader.HEADER_SIZE;
import static io.github.kafkak3s.program.segments.SegmentReader.LEADER_EPOCH_POSITION;
import static io.github.kafkak3s.program.segments.SegmentReader.LENGTH_POSITION;
import static io.github.kafkak3s.program.segments.SegmentReader.MAGIC_POSITION;
import static io.github.kafkak3s.program.segments.SegmentReader.MAX_TIMESTAMP_POSITION;
import static io.github.kafkak3s.program.segments.SegmentReader.PRODUCER_ID_POSITION;
import static io.github.kafkak3s.program.segments.SegmentReader.RECORD_COUNT_POSITION;

import io.github.kafkak3s.backup.job.BackupException;
import io.github.kafkak3s.backup.job.FailureKind;
import io.github.kafkak3s.program.segments.DamagedSegmentException;
import io.github.kafkak3s.program.segments.SegmentReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * A {@link SegmentReader} that also understands transactions, and rewrites batches for a restore.
 */
public final class BatchReader implements Closeable {
  private static final int TRANSACTIONAL_FLAG_MASK = 0x10;

  private final SegmentReader segment;
  private ByteBuffer batch;

  /**
   * Opens a segment file. Data at or after the end offset is never read, because it may be
   * incomplete.
   */
  public BatchReader(Path file, long endOffset) throws IOException {
    this.segment = new SegmentReader(file, baseOffsetOf(file), endOffset);
  }

  /** Returns the base offset of a segment, parsed from its file name. */
  public static long baseOffsetOf(Path segment) {
    return Long.parseLong(segment.getFileName().toString().replace(".log", ""));
  }

  /** Returns the name of the segment with the given base offset, without its file extension. */
  static String segmentName(long baseOffset) {
    String digits = Long.toString(baseOffset);
    return "0".repeat(20 - digits.length()) + digits;
  }

  /** Writes a segment that has only an empty batch at the given offset, and returns its path. */
  static Path writeEmptyBatch(Path directory, long offset) throws IOException {
    ByteBuffer empty = ByteBuffer.allocate(HEADER_SIZE);
    empty.putLong(0, offset);
    empty.putInt(LENGTH_POSITION, HEADER_SIZE - LEADER_EPOCH_POSITION);
    empty.put(MAGIC_POSITION, (byte) 2);
    empty.putInt(CRC_POSITION, checksum(empty, HEADER_SIZE));
    return Files.write(directory.resolve(segmentName(offset) + ".log"), empty.array());
  }

  /** Moves to the next batch, and returns false if there is none. */
  public boolean next() throws IOException {
    try {
      boolean hasNext = segment.next();
      batch = segment.buffer();
      return hasNext;
    } catch (DamagedSegmentException e) {
      throw new BackupException(FailureKind.DAMAGE, e.getMessage());
    }
  }

  /** Returns the offset after the current batch, or the base offset before the first batch. */
  long nextOffset() {
    return segment.nextOffset();
  }

  long baseOffset() {
    return segment.baseOffset();
  }

  int size() {
    return segment.size();
  }

  long producerId() {
    return batch.getLong(PRODUCER_ID_POSITION);
  }

  long maxTimestamp() {
    return segment.maxTimestamp();
  }

  boolean isEmpty() {
    return segment.isEmpty();
  }

  boolean isTransactional() {
    return (batch.getShort(ATTRIBUTES_POSITION) & TRANSACTIONAL_FLAG_MASK) != 0;
  }

  boolean isControl() {
    return segment.isControl();
  }

  /** Returns whether this control batch commits a transaction, as opposed to aborting it. */
  boolean isCommitMarker() {
    // Skip the five varints before the control record's key. The key consists of a version and the
    // marker type.
    int position = HEADER_SIZE;
    for (int varints = 0; varints < 5; position++) {
      if (batch.get(position) >= 0) {
        varints++;
      }
    }
    return batch.getShort(position + Short.BYTES) == 1;
  }

  /**
   * Turns the current batch into an empty batch with the same offset range, as log compaction does.
   */
  void removeRecords(long newMaxTimestamp) {
    batch.putInt(LENGTH_POSITION, HEADER_SIZE - LEADER_EPOCH_POSITION);
    batch.putShort(ATTRIBUTES_POSITION, (short) 0);
    batch.putLong(MAX_TIMESTAMP_POSITION, newMaxTimestamp);
    batch.putInt(RECORD_COUNT_POSITION, 0);
  }

  /**
   * Writes the current batch with its leader epoch set to 0, and with its producer fields and
   * transactional flag cleared.
   */
  void writeWithoutProducer(OutputStream out) throws IOException {
    batch.putInt(LEADER_EPOCH_POSITION, 0);
    batch.putShort(ATTRIBUTES_POSITION, (short)
        (batch.getShort(ATTRIBUTES_POSITION) & ~TRANSACTIONAL_FLAG_MASK));
    // Set the producer id, producer epoch and base sequence to -1, which means "no producer".
    Arrays.fill(batch.array(), PRODUCER_ID_POSITION, RECORD_COUNT_POSITION, (byte) -1);
    batch.putInt(CRC_POSITION, checksum(batch, size()));
    out.write(batch.array(), 0, size());
  }

  private static int checksum(ByteBuffer batch, int size) {
    CRC32C crc = new CRC32C();
    crc.update(batch.array(), ATTRIBUTES_POSITION, size - ATTRIBUTES_POSITION);
    return (int) crc.getValue();
  }

  @Override
  public void close() throws IOException {
    segment.close();
  }
}
