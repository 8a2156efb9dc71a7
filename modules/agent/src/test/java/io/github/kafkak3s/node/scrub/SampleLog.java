package io.github.kafkak3s.node.scrub;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.SnapshotFooterRecord;
import org.apache.kafka.common.message.SnapshotHeaderRecord;
import org.apache.kafka.common.record.MemoryRecords;
import org.apache.kafka.common.record.SimpleRecord;
import org.apache.kafka.common.utils.Utils;

/** A replica's directory, with batches that Kafka's own classes have written. */
record SampleLog(Path directory) {
  static final long TIME = 1_700_000_000_000L;

  /** Writes a segment with one record for each offset, and its time index. */
  Path segment(long base, long... offsets) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (long offset : offsets) {
      bytes.write(batch(offset, 20));
    }
    Files.createDirectories(directory);
    long last = offsets.length == 0 ? base : offsets[offsets.length - 1];
    Files.write(
        file(base, ".timeindex"),
        ByteBuffer.allocate(12).putLong(TIME + last).putInt((int) (last - base)).array());
    return Files.write(file(base, ".log"), bytes.toByteArray());
  }

  Path snapshot(long endOffset) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.write(Utils.toArray(MemoryRecords.withSnapshotHeaderRecord(
            0, TIME, 1, ByteBuffer.allocate(256), new SnapshotHeaderRecord())
        .buffer()));
    bytes.write(batch(1, 20));
    bytes.write(Utils.toArray(MemoryRecords.withSnapshotFooterRecord(
            2, TIME, 1, ByteBuffer.allocate(256), new SnapshotFooterRecord())
        .buffer()));
    return Files.write(file(endOffset, "-0000000001.checkpoint"), bytes.toByteArray());
  }

  Path file(long base, String suffix) {
    return directory.resolve(String.format(Locale.ROOT, "%020d", base) + suffix);
  }

  static byte[] batch(long offset, int valueBytes) {
    return Utils.toArray(MemoryRecords.withRecords(
            offset, Compression.NONE, new SimpleRecord(TIME + offset, new byte[valueBytes]))
        .buffer());
  }

  static void flipBit(Path file, int bit) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[bit / 8] ^= (byte) (1 << (bit % 8));
    Files.write(file, bytes);
  }
}
