package io.github.kafkak3s.backup.segments;

import io.github.kafkak3s.backup.job.BackupException;
import io.github.kafkak3s.backup.job.FailureKind;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * A cursor over the record batches of a segment file. It verifies each batch, and never decodes
 * records. The layout is in the section "Record Batch" of Kafka's documentation.
 */
public final class BatchReader implements Closeable {
  // The byte offsets of the fields in a record batch header.
  private static final int LENGTH_POSITION = 8;
  private static final int LEADER_EPOCH_POSITION = 12;
  private static final int MAGIC_POSITION = 16;
  private static final int CRC_POSITION = 17;
  private static final int ATTRIBUTES_POSITION = 21;
  private static final int LAST_OFFSET_DELTA_POSITION = 23;
  private static final int MAX_TIMESTAMP_POSITION = 35;
  private static final int PRODUCER_ID_POSITION = 43;
  private static final int RECORD_COUNT_POSITION = 57;
  private static final int HEADER_SIZE = 61;

  // Bit masks for the attributes field of a record batch header.
  private static final int TRANSACTIONAL_FLAG_MASK = 0x10;
  private static final int CONTROL_FLAG_MASK = 0x20;

  /**
   * The largest accepted batch size, which is the default of {@code socket.request.max.bytes}. A
   * batch that claims to be larger is treated as corrupt.
   */
  private static final int MAX_BATCH_SIZE = 100 << 20;

  private final Path file;
  private final long endOffset;
  private final InputStream in;
  private ByteBuffer batch = ByteBuffer.allocate(1 << 16);
  private long nextOffset;
  private int size;

  /**
   * Opens a segment file. Data at or after the end offset is never read, because it may be
   * incomplete.
   */
  public BatchReader(Path file, long endOffset) throws IOException {
    this.file = file;
    this.endOffset = endOffset;
    this.nextOffset = baseOffsetOf(file);
    this.in = new BufferedInputStream(Files.newInputStream(file), 1 << 16);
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
    int read = nextOffset < endOffset ? in.readNBytes(batch.array(), 0, ATTRIBUTES_POSITION) : 0;
    if (read == 0) {
      return false;
    }
    requireIntact(read == ATTRIBUTES_POSITION);
    if (batch.get(MAGIC_POSITION) == 0 || batch.get(MAGIC_POSITION) == 1) {
      throw damagedSegmentException("is damaged, or has the message format of Kafka before 0.11,");
    }
    size = LEADER_EPOCH_POSITION + batch.getInt(LENGTH_POSITION);
    requireIntact(batch.get(MAGIC_POSITION) == 2 && size >= HEADER_SIZE);
    if (size > MAX_BATCH_SIZE && size <= Files.size(file)) {
      throw damagedSegmentException("has a batch above the supported 100 MiB, or is damaged,");
    }
    requireIntact(size <= MAX_BATCH_SIZE);
    if (size > batch.capacity()) {
      batch = ByteBuffer.wrap(Arrays.copyOf(batch.array(), size));
    }
    requireIntact(in.readNBytes(batch.array(), ATTRIBUTES_POSITION, size - ATTRIBUTES_POSITION)
        == size - ATTRIBUTES_POSITION);
    requireIntact(
        batch.getInt(CRC_POSITION) == checksum(batch, size) && batch.getLong(0) >= nextOffset);
    long next = baseOffset() + batch.getInt(LAST_OFFSET_DELTA_POSITION) + 1;
    requireIntact(next <= endOffset);
    nextOffset = next;
    return true;
  }

  /** Returns the offset after the current batch, or the base offset before the first batch. */
  long nextOffset() {
    return nextOffset;
  }

  long baseOffset() {
    return batch.getLong(0);
  }

  int size() {
    return size;
  }

  long producerId() {
    return batch.getLong(PRODUCER_ID_POSITION);
  }

  long maxTimestamp() {
    return batch.getLong(MAX_TIMESTAMP_POSITION);
  }

  boolean isEmpty() {
    return batch.getInt(RECORD_COUNT_POSITION) == 0;
  }

  boolean isTransactional() {
    return (batch.getShort(ATTRIBUTES_POSITION) & TRANSACTIONAL_FLAG_MASK) != 0;
  }

  boolean isControl() {
    return (batch.getShort(ATTRIBUTES_POSITION) & CONTROL_FLAG_MASK) != 0;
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
    size = HEADER_SIZE;
    batch.putInt(LENGTH_POSITION, size - LEADER_EPOCH_POSITION);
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
    batch.putInt(CRC_POSITION, checksum(batch, size));
    out.write(batch.array(), 0, size);
  }

  private static int checksum(ByteBuffer batch, int size) {
    CRC32C crc = new CRC32C();
    crc.update(batch.array(), ATTRIBUTES_POSITION, size - ATTRIBUTES_POSITION);
    return (int) crc.getValue();
  }

  private void requireIntact(boolean condition) throws BackupException {
    if (!condition) {
      throw damagedSegmentException("is damaged");
    }
  }

  private BackupException damagedSegmentException(String problem) {
    return new BackupException(
        FailureKind.DAMAGE,
        "Segment " + file.getFileName() + " of partition " + file.getParent().getFileName() + " "
            + problem + " near offset " + nextOffset + ".");
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
