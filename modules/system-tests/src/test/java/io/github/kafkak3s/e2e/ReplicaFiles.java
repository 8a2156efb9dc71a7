package io.github.kafkak3s.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.faults.history.LogRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.record.MemoryRecords;
import org.apache.kafka.common.record.RecordBatch;

/** Reads the segments of a running broker's replica, without the product's own reader. */
record ReplicaFiles(Path directory) {
  /** Returns the segments, oldest first. A missing replica has none. */
  List<Path> segments() {
    return Lab.list(directory, "*.log");
  }

  /**
   * Returns the readable records. It reads them again if compaction has replaced a segment
   * meanwhile.
   */
  List<LogRecord> records() {
    return Wait.forResult("the segments in " + directory + " are stable", () -> {
      List<Path> files = Lab.list(directory, "*");
      assertEquals(List.of(), Lab.list(directory, "*.swap"));
      List<LogRecord> records = new ArrayList<>();
      segments().forEach(segment -> records.addAll(recordsOf(segment)));
      assertEquals(files, Lab.list(directory, "*"));
      return records;
    });
  }

  /** Returns the position of a segment's second batch. */
  static int positionOfSecondBatch(Path segment) {
    return read(segment).batches().iterator().next().sizeInBytes();
  }

  private static List<LogRecord> recordsOf(Path segment) {
    List<LogRecord> records = new ArrayList<>();
    try {
      for (RecordBatch batch : read(segment).batches()) {
        if (batch.isValid() && !batch.isControlBatch()) {
          batch.forEach(record -> records.add(LogRecord.of(
              record.offset(),
              UTF_8.decode(record.key()).toString(),
              UTF_8.decode(record.value()).toString())));
        }
      }
    } catch (KafkaException e) {
      // The checker reports the remaining records as lost.
      System.out.println("Cannot read the rest of " + segment + ": " + e);
    }
    return records;
  }

  private static MemoryRecords read(Path segment) {
    try {
      return MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(segment)));
    } catch (IOException e) {
      throw new AssertionError("Cannot read " + segment, e);
    }
  }
}
