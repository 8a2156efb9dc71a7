package io.github.kafkak3s.node.evidence;

import static io.github.kafkak3s.node.evidence.ClusterHistory.NEVER;
import static io.github.kafkak3s.node.evidence.RecordedMetadata.PARTITION;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.github.kafkak3s.node.evidence.ReplicaReport.State;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.MemoryRecords;
import org.apache.kafka.common.record.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads segments that Kafka's own classes have written. */
class MetadataLogTest {
  private static final Durability DEFAULTS = new Durability(true, 2);

  private final RecordedMetadata metadata = new RecordedMetadata();
  private Path directory;
  private MetadataLog log;
  private long applied;

  /** Offsets 3 and 5 have reports. Offset 4 changes a setting. */
  @BeforeEach
  void createRecords(@TempDir Path disk) throws IOException {
    directory = Files.createDirectory(disk.resolve("__cluster_metadata-0"));
    log = new MetadataLog(disk, () -> applied);
    metadata.register(0);
    metadata.createPartition(List.of(0));
    metadata.report(0, DEFAULTS, State.IN_SYNC);
    metadata.changeConfig(ConfigResource.Type.TOPIC, "orders", "flush.messages");
    metadata.report(0, DEFAULTS, State.IN_SYNC);
  }

  private Path appendBatch(int segment, int from, int to) throws IOException {
    SimpleRecord[] records = metadata.records().subList(from, to + 1).stream()
        .map(record -> new SimpleRecord(serialize(record)))
        .toArray(SimpleRecord[]::new);
    ByteBuffer batch =
        MemoryRecords.withRecords(from, Compression.NONE, records).buffer();
    Path file = directory.resolve("0".repeat(19) + segment + ".log");
    return Files.write(file, Utils.toArray(batch), CREATE, APPEND);
  }

  private static byte[] serialize(ApiMessage record) {
    short version = record.highestSupportedVersion();
    ByteBuffer fields = MessageUtil.toByteBuffer(record, version);
    return ByteBuffer.allocate(3 + fields.remaining())
        .put(new byte[] {1, (byte) record.apiKey(), (byte) version})
        .put(fields)
        .array();
  }

  private long lastInSyncAfterApplying(long offset) throws IOException {
    applied = offset;
    return log.read().broker(0).lastInSync(PARTITION.topicPartition());
  }

  @Test
  void readsOnlyAppliedRecordsAndContinuesInNextSegment() throws IOException {
    appendBatch(0, 0, 2);
    appendBatch(0, 3, 3);
    appendBatch(4, 4, 5);

    assertEquals(NEVER, lastInSyncAfterApplying(2));
    assertEquals(2, lastInSyncAfterApplying(3));
    assertEquals(2, log.read().unchangedSince(PARTITION));
    assertEquals(4, lastInSyncAfterApplying(5));
    assertEquals(4, log.read().unchangedSince(PARTITION));
  }

  /** The last report is about offset 4, so it does not cover the gap. */
  @Test
  void forgetsEverythingWhenSnapshotHasReplacedTheLog() throws IOException {
    Path first = appendBatch(0, 0, 3);
    assertEquals(2, lastInSyncAfterApplying(3));

    Files.delete(first);
    appendBatch(5, 5, 5);

    assertEquals(NEVER, lastInSyncAfterApplying(5));
    assertEquals(5, log.read().unchangedSince(PARTITION));
  }

  @Test
  void failsIfAppliedRecordIsMissingOrDamaged() throws IOException {
    Path segment = appendBatch(0, 0, 3);
    assertThrows(IOException.class, () -> lastInSyncAfterApplying(5));

    Files.write(segment, new byte[100], APPEND);
    assertThrows(IOException.class, () -> lastInSyncAfterApplying(5));
  }
}
