package io.github.kafkak3s.backup.segments;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes a segment together with its offset index and time index. Kafka can rebuild missing
 * indexes, but the broker would not apply metadata updates, such as leader changes, until it had
 * read every record.
 */
final class SegmentWriter implements Closeable {
  static final long NO_TIMESTAMP = -1;

  /** The default of {@code index.interval.bytes}. */
  private static final int INDEX_INTERVAL = 4096;

  private final List<FileOutputStream> files = new ArrayList<>();
  private final long baseOffset;
  private final DataOutputStream log;
  private final DataOutputStream offsetIndex;
  private final DataOutputStream timeIndex;
  private int indexedPosition;
  private long indexedTimestamp = NO_TIMESTAMP;
  private long maxTimestamp = NO_TIMESTAMP;
  private int relativeOffsetOfMaxTimestamp;

  SegmentWriter(Path directory, long baseOffset) throws IOException {
    this.baseOffset = baseOffset;
    String name = BatchReader.segmentName(baseOffset);
    log = open(directory.resolve(name + ".log"));
    offsetIndex = open(directory.resolve(name + ".index"));
    timeIndex = open(directory.resolve(name + ".timeindex"));
  }

  private DataOutputStream open(Path path) throws IOException {
    FileOutputStream file = new FileOutputStream(path.toFile());
    files.add(file);
    return new DataOutputStream(new BufferedOutputStream(file, 1 << 16));
  }

  /** Appends the reader's current batch. Index entries refer to the last offset of a batch. */
  void append(BatchReader batch) throws IOException {
    int relativeOffset = Math.toIntExact(batch.nextOffset() - 1 - baseOffset);
    if (batch.maxTimestamp() > maxTimestamp) {
      maxTimestamp = batch.maxTimestamp();
      relativeOffsetOfMaxTimestamp = relativeOffset;
    }
    if (log.size() - indexedPosition > INDEX_INTERVAL) {
      indexedPosition = log.size();
      offsetIndex.writeInt(relativeOffset);
      offsetIndex.writeInt(indexedPosition);
      indexMaxTimestamp();
    }
    batch.writeWithoutProducer(log);
  }

  private void indexMaxTimestamp() throws IOException {
    if (maxTimestamp > indexedTimestamp) {
      indexedTimestamp = maxTimestamp;
      timeIndex.writeLong(maxTimestamp);
      timeIndex.writeInt(relativeOffsetOfMaxTimestamp);
    }
  }

  @Override
  public void close() throws IOException {
    // Write a final time index entry, because Kafka's retention reads the age of a segment from the
    // last entry.
    indexMaxTimestamp();
    log.flush();
    offsetIndex.flush();
    timeIndex.flush();
    for (FileOutputStream file : files) {
      file.getFD().sync();
      file.close();
    }
  }
}
