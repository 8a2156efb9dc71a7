package io.github.kafkak3s.backup.segments;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.backup.job.BackupException;
import io.github.kafkak3s.backup.job.Disk;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.ControlRecordType;
import org.apache.kafka.common.record.EndTransactionMarker;
import org.apache.kafka.common.record.MemoryRecords;
import org.apache.kafka.common.record.RecordBatch;
import org.apache.kafka.common.record.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests {@link RebuiltLog}, using Kafka's own record classes to write the input segments and to
 * read the rebuilt segments.
 */
class RebuiltLogTest {
  private static final long DAY_MILLIS = 86_400_000;

  @TempDir
  Path directory;

  @Test
  void keepsOnlyCommittedRecordsAtTheirOffsets() throws IOException {
    writeSegment(
        0,
        transactionalBatch(0, 1, "committed"),
        transactionalBatch(1, 2, "aborted"),
        plainBatch(2, "plain"));
    writeSegment(
        3,
        markerBatch(3, 2, ControlRecordType.ABORT),
        transactionalBatch(4, 2, "retried"),
        markerBatch(5, 1, ControlRecordType.COMMIT),
        markerBatch(6, 2, ControlRecordType.COMMIT),
        transactionalBatch(7, 1, "open"));
    rebuildLog(8);
    assertEquals(List.of("0 committed", "2 plain", "4 retried"), readRebuiltRecords());
  }

  @Test
  void dropsTransactionThatCommitsAfterTheEndOffset() throws IOException {
    writeSegment(
        0,
        plainBatch(0, "a"),
        transactionalBatch(1, 1, "late"),
        markerBatch(2, 1, ControlRecordType.COMMIT));
    rebuildLog(2);
    assertEquals(List.of("0 a"), readRebuiltRecords());
  }

  @Test
  void ignoresTornBatchAfterTheEndOffset() throws IOException {
    writeSegment(0, plainBatch(0, "a"), Arrays.copyOf(plainBatch(1, "torn"), 30));
    rebuildLog(1);
    assertEquals(List.of("0 a"), readRebuiltRecords());
  }

  @Test
  void keepsCompactionGapsAndEndsWithEmptySegment() throws IOException {
    writeSegment(0, plainBatch(5, "a"), plainBatch(9, "b"));
    writeSegment(20);
    rebuildLog(20);
    assertEquals(List.of("5 a", "9 b"), readRebuiltRecords());
    assertEquals(0, Files.size(directory.resolve("rebuilt/00000000000000000020.log")));
  }

  @Test
  void rejectsSegmentsThatEndTooEarly() throws IOException {
    writeSegment(0, plainBatch(0, "a"));
    assertRefused("end at offset 1 instead of 2", () -> rebuildLog(2));
  }

  @Test
  void rejectsEveryDamagedByteAndEveryTruncation() throws IOException {
    byte[] intact = plainBatch(1, "value");
    for (int position = 0; position < intact.length; position++) {
      byte[] flipped = intact.clone();
      flipped[position] ^= 0x41;
      writeSegment(0, plainBatch(0, "a"), Arrays.copyOf(intact, position));
      assertThrows(BackupException.class, () -> rebuildLog(2), "truncated at " + position);
      // Skip bytes 12 to 15, the leader epoch: the checksum does not cover them, and the rebuild
      // overwrites them anyway.
      if (position < 12 || position >= 16) {
        writeSegment(0, plainBatch(0, "a"), flipped);
        assertThrows(BackupException.class, () -> rebuildLog(2), "damaged at " + position);
      }
    }
    assertFalse(Files.exists(directory.resolve("rebuilt")));
  }

  @Test
  void namesSegmentAndOffsetOfDamagedBatch() throws IOException {
    writeSegment(7, plainBatch(7, "a"), damaged(plainBatch(8, "b")));
    assertRefused(
        "Segment 00000000000000000007.log of partition 0 is damaged near offset 8.",
        () -> rebuildLog(9));
  }

  @Test
  void rejectsIntactBatchWhoseOffsetGoesBackwards() throws IOException {
    writeSegment(0, plainBatch(0, "a"), plainBatch(0, "again"), plainBatch(1, "b"));
    assertRefused("is damaged near offset 1.", () -> rebuildLog(2));
  }

  @ParameterizedTest
  @ValueSource(bytes = {RecordBatch.MAGIC_VALUE_V0, RecordBatch.MAGIC_VALUE_V1})
  void rejectsOldMessageFormat(byte magic) throws IOException {
    writeSegment(0, bytes(MemoryRecords.withRecords(magic, Compression.NONE, record("old"))));
    assertRefused("has the message format of Kafka before 0.11", () -> rebuildLog(1));
  }

  @Test
  void skipsOnlyTheRestOfDamagedSegmentIfAllowed() throws IOException {
    writeSegment(0, plainBatch(0, "a"), damaged(plainBatch(1, "b")), plainBatch(2, "c"));
    writeSegment(3, plainBatch(3, "d"));
    RebuiltLog log = rebuildSkippingDamage(4);
    assertEquals(List.of("0 a", "3 d"), readRebuiltRecords());
    assertEquals(2, log.missingOffsets());
    assertEquals("1 to 2", log.missingRange());
  }

  @Test
  void neverCommitsTransactionWhoseAbortMarkerIsDamaged() throws IOException {
    writeSegment(
        0,
        transactionalBatch(0, 1, "aborted"),
        damaged(markerBatch(1, 1, ControlRecordType.ABORT)));
    writeSegment(
        2, transactionalBatch(2, 1, "retried"), markerBatch(3, 1, ControlRecordType.COMMIT));
    rebuildSkippingDamage(4);
    assertEquals(List.of("2 retried"), readRebuiltRecords());
  }

  @Test
  void endsWithBatchIfTheLastRecordsAreDamaged() throws IOException {
    writeSegment(0, plainBatch(0, "a"), damaged(plainBatch(1, "b")), plainBatch(2, "c"));
    assertEquals(2, rebuildSkippingDamage(3).missingOffsets());
    assertEquals(List.of("0 a"), readRebuiltRecords());
    byte[] last = Files.readAllBytes(directory.resolve("rebuilt/00000000000000000002.log"));
    assertEquals(
        3, MemoryRecords.readableRecords(ByteBuffer.wrap(last)).firstBatch().nextOffset());
  }

  private static byte[] damaged(byte[] batch) {
    batch[batch.length - 2] ^= 1;
    return batch;
  }

  private RebuiltLog rebuildSkippingDamage(long endOffset) throws IOException {
    return RebuiltLog.build(
        directory.resolve("0"), 0, endOffset, true, directory.resolve("rebuilt"));
  }

  private static void assertRefused(String expected, Executable action) {
    String message = assertThrows(BackupException.class, action).getMessage();
    assertTrue(message.contains(expected), message);
  }

  private RebuiltLog rebuildLog(long endOffset) throws IOException {
    return RebuiltLog.build(
        directory.resolve("0"), 0, endOffset, false, directory.resolve("rebuilt"));
  }

  /**
   * Returns the offset and value of each rebuilt record, and asserts that no batch has a producer
   * id.
   */
  private List<String> readRebuiltRecords() throws IOException {
    List<String> records = new ArrayList<>();
    for (Path file : Disk.list(directory.resolve("rebuilt"))) {
      if (file.toString().endsWith(".log")) {
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
        for (RecordBatch batch : MemoryRecords.readableRecords(bytes).batches()) {
          batch.ensureValid();
          assertFalse(batch.hasProducerId() || batch.isTransactional() || batch.isControlBatch());
          assertEquals(0, batch.partitionLeaderEpoch());
          batch.forEach(each -> records.add(each.offset() + " " + UTF_8.decode(each.value())));
        }
      }
    }
    return records;
  }

  private void writeSegment(long baseOffset, byte[]... batches) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (byte[] batch : batches) {
      bytes.write(batch);
    }
    String digits = Long.toString(baseOffset);
    Path partition = Files.createDirectories(directory.resolve("0"));
    Files.write(
        partition.resolve("0".repeat(20 - digits.length()) + digits + ".log"), bytes.toByteArray());
  }

  private static byte[] plainBatch(long offset, String value) {
    return bytes(MemoryRecords.withIdempotentRecords(
        offset, Compression.NONE, 9, (short) 0, 0, 3, record(value)));
  }

  private static byte[] transactionalBatch(long offset, long producer, String value) {
    return bytes(MemoryRecords.withTransactionalRecords(
        offset, Compression.gzip().build(), producer, (short) 0, 0, 3, record(value)));
  }

  private static byte[] markerBatch(long offset, long producer, ControlRecordType type) {
    return bytes(MemoryRecords.withEndTransactionMarker(
        offset, DAY_MILLIS, 3, producer, (short) 0, new EndTransactionMarker(type, 0)));
  }

  private static SimpleRecord record(String value) {
    return new SimpleRecord(DAY_MILLIS, value.getBytes(UTF_8));
  }

  private static byte[] bytes(MemoryRecords records) {
    byte[] bytes = new byte[records.sizeInBytes()];
    records.buffer().get(bytes);
    return bytes;
  }
}
