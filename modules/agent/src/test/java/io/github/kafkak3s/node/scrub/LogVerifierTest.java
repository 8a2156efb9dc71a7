package io.github.kafkak3s.node.scrub;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.program.segments.DamagedSegmentException;
import io.github.kafkak3s.program.segments.SegmentReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogVerifierTest {
  private static final int BATCH_BYTES = SampleLog.batch(0, 20).length;

  private SampleLog log;

  @BeforeEach
  void writeLog(@TempDir Path disk) throws IOException {
    log = new SampleLog(disk.resolve("orders-0"));
    log.segment(0, 0, 1, 2);
    log.segment(3, 3, 4, 5);
    log.segment(6, 6, 7);
  }

  private String verify(boolean doOthersHaveAllOffsets) throws Exception {
    return new LogVerifier(
            log.directory(), 8, (from, to) -> doOthersHaveAllOffsets, Pace.unlimited())
        .findDamage(0, offset -> {})
        .map(Damage::toString)
        .orElse("intact");
  }

  /** Kafka's checksum does not cover the leader epoch, and no other field restricts it. */
  @Test
  void readerRejectsEveryFlippedBitOutsideLeaderEpoch() throws IOException {
    Path segment = log.file(3, ".log");
    for (int bit = 0; bit < 3 * BATCH_BYTES * 8; bit++) {
      int position = bit / 8 % BATCH_BYTES;
      if (position < SegmentReader.LEADER_EPOCH_POSITION
          || position >= SegmentReader.MAGIC_POSITION) {
        SampleLog.flipBit(segment, bit);
        assertNotEquals(List.of(3L, 4L, 5L), readOffsets(segment), "bit " + bit);
        SampleLog.flipBit(segment, bit);
      }
    }
    assertEquals(List.of(3L, 4L, 5L), readOffsets(segment));
  }

  private static List<Long> readOffsets(Path segment) throws IOException {
    List<Long> offsets = new ArrayList<>();
    try (SegmentReader batch = new SegmentReader(segment, 3, 6)) {
      while (batch.nextHeader()) {
        offsets.add(batch.baseOffset());
      }
      return offsets;
    } catch (DamagedSegmentException e) {
      return List.of();
    }
  }

  @Test
  void namesOffsetOfDamagedBatch() throws Exception {
    SampleLog.flipBit(log.file(3, ".log"), (BATCH_BYTES + SegmentReader.LENGTH_POSITION) * 8);
    assertEquals("BATCH 4", verify(true));
  }

  @Test
  void acceptsLargeBatchAndUnfinishedAppend() throws Exception {
    Path active = log.segment(6, 6);
    Files.write(active, SampleLog.batch(7, 1_000_000), StandardOpenOption.APPEND);
    Files.write(active, Arrays.copyOf(SampleLog.batch(8, 20), 30), StandardOpenOption.APPEND);
    Files.write(log.file(6, ".timeindex"), new byte[120]);
    assertEquals("intact", verify(true));
  }

  @ParameterizedTest
  @CsvSource({"4, 5, GAP 3", "3, 5, GAP 4", "3, 4, GAP 5"})
  void reportsGapOnlyIfAnotherReplicaHasItsRecords(long first, long second, String damage)
      throws Exception {
    log.segment(3, first, second);
    assertEquals("intact", verify(false));
    assertEquals(damage, verify(true));
  }

  @Test
  void findsAndRebuildsZeroedTimeIndex() throws Exception {
    Path index = log.file(3, ".timeindex");
    byte[] original = Files.readAllBytes(index);
    Files.write(index, new byte[24]);
    assertEquals("TIME_INDEX 3", verify(true));

    new TimeIndex(log.file(3, ".log"), 3).rebuild();
    assertArrayEquals(original, Files.readAllBytes(index));
  }

  @Test
  void resumesAtSegmentAndSkipsSegmentThatRetentionDeletes() throws Exception {
    List<Long> visited = new ArrayList<>();
    Optional<Damage> damage = new LogVerifier(
            log.directory(), 8, (from, to) -> true, Pace.unlimited())
        .findDamage(3, offset -> {
          visited.add(offset);
          assertTrue(log.file(offset, ".log").toFile().delete());
        });
    assertEquals(Optional.empty(), damage);
    assertEquals(List.of(3L, 6L), visited);
  }

  @Test
  void stopsReadingSegmentOnceRetentionDeletesIt() throws Exception {
    Path segment = log.file(6, ".log");
    for (long offset : List.of(8L, 10L, 12L)) {
      Files.write(segment, SampleLog.batch(offset, 1 << 18), StandardOpenOption.APPEND);
    }
    List<Long> gaps = new ArrayList<>();
    LogVerifier.Gaps deleteAtGap = (from, to) -> {
      gaps.add(from);
      assertTrue(segment.toFile().delete());
      return false;
    };
    LogVerifier verifier = new LogVerifier(log.directory(), 13, deleteAtGap, new Pace(1 << 20));

    assertEquals(Optional.empty(), verifier.findDamage(6, offset -> {}));
    assertEquals(List.of(9L), gaps);
  }

  @Test
  void damageSurvivesRestartButNotItsSegment() throws IOException {
    new DamagedReplicas().put(log.directory(), Damage.parse("BATCH 1"));
    DamagedReplicas restarted = new DamagedReplicas();
    restarted.load(log.directory());
    restarted.removeObsolete();
    Map<String, Long> usage = new HashMap<>();
    restarted.report(usage);
    assertEquals(Map.of("damage.BATCH.orders-0", 1L), usage);

    Files.delete(log.file(0, ".log"));
    restarted.removeObsolete();
    assertEquals(Map.of(), restarted.byPartition());
  }
}
