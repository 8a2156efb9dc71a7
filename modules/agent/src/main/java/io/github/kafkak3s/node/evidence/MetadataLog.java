package io.github.kafkak3s.node.evidence;

import io.github.kafkak3s.node.common.LogFiles;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Follows the copy of the metadata log on this node's disk, and builds a {@link ClusterHistory}
 * from its committed records. Not thread-safe.
 */
public final class MetadataLog {
  private static final long CATCH_UP_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final long CATCH_UP_PAUSE_MILLIS = 100;

  private final Path directory;
  private final LongSupplier committedOffset;

  private ClusterHistory history = new ClusterHistory(0);
  private long nextOffset;
  private Path segment;
  private long position;

  /**
   * Creates a reader.
   *
   * @param committedOffset the offset of the last record on this disk that is known to be
   *     committed, or -1
   */
  public MetadataLog(Path logDirectory, LongSupplier committedOffset) {
    this.directory = logDirectory.resolve(LogFiles.METADATA_PARTITION);
    this.committedOffset = committedOffset;
  }

  /** Returns the offset of the last record that has been read. */
  long lastOffset() {
    return nextOffset - 1;
  }

  /** Returns the history up to at least a committed offset, and waits briefly for that offset. */
  public ClusterHistory readUpTo(long offset) throws IOException, InterruptedException {
    long start = System.nanoTime();
    while (committedOffset.getAsLong() < offset) {
      if (System.nanoTime() - start > CATCH_UP_NANOS) {
        throw new IOException("This node has not caught up with the metadata log");
      }
      Thread.sleep(CATCH_UP_PAUSE_MILLIS);
    }
    return read();
  }

  /** Returns the history up to the last record that is known to be committed. */
  public ClusterHistory read() throws IOException {
    long last = committedOffset.getAsLong();
    while (nextOffset <= last) {
      long before = nextOffset;
      NavigableMap<Long, Path> segments = listSegments();
      if (segments.firstKey() > nextOffset) {
        restartAt(segments.firstKey());
      }
      readSegment(segments.floorEntry(nextOffset).getValue(), last);
      if (nextOffset == before) {
        throw new IOException("The metadata log lacks offset " + nextOffset);
      }
    }
    return history;
  }

  /** Drops the history after a gap, as when Kafka has replaced the log with a snapshot. */
  private void restartAt(long offset) {
    history = new ClusterHistory(offset);
    nextOffset = offset;
  }

  private void readSegment(Path file, long last) throws IOException {
    if (!file.equals(segment)) {
      segment = file;
      position = 0;
    }
    try (FileChannel channel = FileChannel.open(file)) {
      long size = channel.size();
      DataInputStream batches = new DataInputStream(
          new BufferedInputStream(Channels.newInputStream(channel.position(position))));
      while (nextOffset <= last && position < size) {
        MetadataBatch batch = MetadataBatch.read(batches);
        if (batch.baseOffset() != nextOffset) {
          restartAt(batch.baseOffset());
        }
        batch.records().forEach(history::apply);
        nextOffset = batch.lastOffset() + 1;
        position += batch.sizeInBytes();
      }
    }
  }

  private NavigableMap<Long, Path> listSegments() throws IOException {
    NavigableMap<Long, Path> segments = LogFiles.segments(directory);
    if (segments.isEmpty()) {
      throw new IOException(directory + " has no segment");
    }
    return segments;
  }
}
