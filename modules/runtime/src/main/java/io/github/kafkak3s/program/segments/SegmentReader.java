package io.github.kafkak3s.program.segments;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * A cursor over the record batches of a segment file. It verifies each batch, and never decodes
 * records. The layout is in the section "Record Batch" of Kafka's documentation.
 */
public final class SegmentReader implements Closeable {

  // The byte offsets of the fields in a record batch header.
  public static final int LENGTH_POSITION = 8;
  public static final int LEADER_EPOCH_POSITION = 12;
  public static final int MAGIC_POSITION = 16;
  public static final int CRC_POSITION = 17;
  public static final int ATTRIBUTES_POSITION = 21;
  public static final int LAST_OFFSET_DELTA_POSITION = 23;
  public static final int MAX_TIMESTAMP_POSITION = 35;
  public static final int PRODUCER_ID_POSITION = 43;
  public static final int RECORD_COUNT_POSITION = 57;
  public static final int HEADER_SIZE = 61;

  private static final int CONTROL_FLAG_MASK = 0x20;
  private static final int BUFFER_SIZE = 1 << 16;

  /**
   * The largest batch that is kept in memory, which is the default of
   * {@code socket.request.max.bytes}.
   */
  private static final int MAX_KEPT_SIZE = 100 << 20;

  private final Path file;
  private final long endOffset;
  private final InputStream in;
  private ByteBuffer batch = ByteBuffer.allocate(BUFFER_SIZE);
  private long nextOffset;

  /** Opens a file. Data at or after the end offset is never read, because it may be incomplete. */
  public SegmentReader(Path file, long baseOffset, long endOffset) throws IOException {
    this.file = file;
    this.endOffset = endOffset;
    this.nextOffset = baseOffset;
    this.in = new BufferedInputStream(Files.newInputStream(file), BUFFER_SIZE);
  }

  /** Reads the next batch into the {@link #buffer}, and returns false if there is none. */
  public boolean next() throws IOException {
    if (!readHeader()) {
      return false;
    }
    if (size() > MAX_KEPT_SIZE) {
      requireIntact(size() <= Files.size(file));
      throw new DamagedSegmentException(
          file, "has a batch above the supported 100 MiB, or is damaged,", nextOffset);
    }
    if (size() > batch.capacity()) {
      batch = ByteBuffer.wrap(Arrays.copyOf(batch.array(), size()));
    }
    readRecords();
    return true;
  }

  /**
   * Like {@link #next}, but keeps only the header, so that a damaged length cannot fill the heap.
   */
  public boolean nextHeader() throws IOException {
    if (!readHeader()) {
      return false;
    }
    readRecords();
    return true;
  }

  private boolean readHeader() throws IOException {
    int read = nextOffset < endOffset ? in.readNBytes(batch.array(), 0, HEADER_SIZE) : 0;
    if (read == 0) {
      return false;
    }
    requireIntact(read >= ATTRIBUTES_POSITION);
    if (batch.get(MAGIC_POSITION) == 0 || batch.get(MAGIC_POSITION) == 1) {
      throw new DamagedSegmentException(
          file, "is damaged, or has the message format of Kafka before 0.11,", nextOffset);
    }
    requireIntact(read == HEADER_SIZE && batch.get(MAGIC_POSITION) == 2 && size() >= HEADER_SIZE);
    return true;
  }

  private void readRecords() throws IOException {
    CRC32C crc = new CRC32C();
    crc.update(batch.array(), ATTRIBUTES_POSITION, HEADER_SIZE - ATTRIBUTES_POSITION);
    int remaining = size() - HEADER_SIZE;
    while (remaining > 0) {
      int length = Math.min(remaining, batch.capacity() - HEADER_SIZE);
      requireIntact(in.readNBytes(batch.array(), HEADER_SIZE, length) == length);
      crc.update(batch.array(), HEADER_SIZE, length);
      remaining -= length;
    }
    requireIntact(batch.getInt(CRC_POSITION) == (int) crc.getValue() && baseOffset() >= nextOffset);
    long next = baseOffset() + batch.getInt(LAST_OFFSET_DELTA_POSITION) + 1;
    requireIntact(next <= endOffset);
    nextOffset = next;
  }

  private void requireIntact(boolean condition) throws DamagedSegmentException {
    if (!condition) {
      throw new DamagedSegmentException(file, "is damaged", nextOffset);
    }
  }

  /** Returns the buffer that starts with the current batch. The caller may change the batch. */
  public ByteBuffer buffer() {
    return batch;
  }

  /** Returns the offset after the last intact batch, or the base offset before the first batch. */
  public long nextOffset() {
    return nextOffset;
  }

  public long baseOffset() {
    return batch.getLong(0);
  }

  public int size() {
    return LEADER_EPOCH_POSITION + batch.getInt(LENGTH_POSITION);
  }

  public long maxTimestamp() {
    return batch.getLong(MAX_TIMESTAMP_POSITION);
  }

  public boolean isEmpty() {
    return batch.getInt(RECORD_COUNT_POSITION) == 0;
  }

  public boolean isControl() {
    return (batch.getShort(ATTRIBUTES_POSITION) & CONTROL_FLAG_MASK) != 0;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
