package io.github.kafkak3s.node.scrub;

import io.github.kafkak3s.program.segments.DamagedSegmentException;
import io.github.kafkak3s.program.segments.SegmentReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** The time index of a closed segment. Retention reads the segment's age from the last entry. */
final class TimeIndex {

  private static final int ENTRY_BYTES = Long.BYTES + Integer.BYTES;

  private final Path segment;
  private final long baseOffset;
  private final Path file;

  TimeIndex(Path segment, long baseOffset) {
    this.segment = segment;
    this.baseOffset = baseOffset;
    this.file =
        segment.resolveSibling(segment.getFileName().toString().replace(".log", ".timeindex"));
  }

  /** Returns the timestamp of a batch that the index must cover, or -1. */
  static long timestampOf(SegmentReader batch) {
    return batch.isEmpty() || batch.isControl() ? -1 : batch.maxTimestamp();
  }

  /** Returns whether the index ends too early. Without a timestamp, Kafka uses the file's time. */
  boolean endsBefore(long timestamp) throws IOException {
    try (FileChannel index = FileChannel.open(file)) {
      long entries = index.size() / ENTRY_BYTES;
      if (entries == 0) {
        return false;
      }
      ByteBuffer last = ByteBuffer.allocate(Long.BYTES);
      index.read(last, (entries - 1) * ENTRY_BYTES);
      return last.getLong(0) >= 0 && last.getLong(0) < timestamp;
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  /** A quick check, which finds a zeroed index without reading the whole segment. */
  boolean endsBeforeFirstRecord() throws IOException {
    try (SegmentReader batch = new SegmentReader(segment, baseOffset, Long.MAX_VALUE)) {
      while (batch.nextHeader()) {
        if (!batch.isEmpty() && !batch.isControl()) {
          return endsBefore(batch.maxTimestamp());
        }
      }
      return false;
    } catch (DamagedSegmentException e) {
      return endsBefore(1);
    }
  }

  /** Replaces the index with a single entry, for the newest record. An index may be that sparse. */
  void rebuild() throws IOException {
    long newest = -1;
    long offset = baseOffset;
    try (SegmentReader batch = new SegmentReader(segment, baseOffset, Long.MAX_VALUE)) {
      while (batch.nextHeader()) {
        if (batch.maxTimestamp() > newest) {
          newest = batch.maxTimestamp();
          offset = batch.nextOffset() - 1;
        }
      }
    } catch (DamagedSegmentException e) {
      // The records after the damage were written by the time of the file's last change.
      newest = Math.max(newest, Files.getLastModifiedTime(segment).toMillis());
    }
    byte[] entry = ByteBuffer.allocate(ENTRY_BYTES)
        .putLong(newest)
        .putInt((int) (offset - baseOffset))
        .array();
    Path next = file.resolveSibling("timeindex.next");
    Files.write(next, entry, StandardOpenOption.CREATE, StandardOpenOption.SYNC);
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
  }
}
