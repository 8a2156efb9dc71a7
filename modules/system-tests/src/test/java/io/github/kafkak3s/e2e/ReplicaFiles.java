package io.github.kafkak3s.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.faults.history.LogRecord;
import io.github.kafkak3s.faults.history.Marker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.record.ControlRecordType;
import org.apache.kafka.common.record.MemoryRecords;
import org.apache.kafka.common.record.RecordBatch;

/** Reads the segments of a running broker's replica, without the product's own reader. */
record ReplicaFiles(Path directory) {
  /** The readable records and transaction markers, in the order of the files. */
  record Contents(List<LogRecord> records, List<Marker> markers) {}

  /** Returns the segments, oldest first. A missing replica has none. */
  List<Path> segments() {
    return Lab.list(directory, "*.log");
  }

  /** Reads all segments. It reads them again if compaction has replaced a segment meanwhile. */
  Contents contents() {
    return Wait.forResult("the segments in " + directory + " are stable", () -> {
      List<Path> files = Lab.list(directory, "*");
      assertEquals(List.of(), Lab.list(directory, "*.swap"));
      Contents contents = new Contents(new ArrayList<>(), new ArrayList<>());
      segments().forEach(segment -> addSegment(segment, contents));
      assertEquals(files, Lab.list(directory, "*"));
      return contents;
    });
  }

  /** Returns the position of a segment's second batch. */
  static int positionOfSecondBatch(Path segment) {
    return read(segment).batches().iterator().next().sizeInBytes();
  }

  private static void addSegment(Path segment, Contents contents) {
    try {
      for (RecordBatch batch : read(segment).batches()) {
        if (!batch.isValid()) {
          continue;
        }
        if (batch.isControlBatch()) {
          batch.forEach(record -> contents
              .markers()
              .add(new Marker(
                  record.offset(),
                  ControlRecordType.parse(record.key()) == ControlRecordType.COMMIT)));
        } else {
          batch.forEach(record -> contents
              .records()
              .add(LogRecord.of(
                  record.offset(),
                  UTF_8.decode(record.key()).toString(),
                  UTF_8.decode(record.value()).toString())));
        }
      }
    } catch (KafkaException e) {
      // The checker reports the remaining records as lost.
      System.out.println("Cannot read the rest of " + segment + ": " + e);
    }
  }

  private static MemoryRecords read(Path segment) {
    try {
      return MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(segment)));
    } catch (IOException e) {
      throw new AssertionError("Cannot read " + segment, e);
    }
  }
}
