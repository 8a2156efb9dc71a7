package io.github.kafkak3s.node.scrub;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.node.common.Hold;
import io.github.kafkak3s.node.common.LogFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class DamageGuardTest {
  @TempDir
  private Path disk;

  private SampleLog orders;
  private SampleLog metadata;
  private Hold hold;
  private DamageGuard guard;

  @BeforeEach
  void writeLogs() throws IOException {
    orders = new SampleLog(disk.resolve("orders-0"));
    metadata = new SampleLog(disk.resolve(LogFiles.METADATA_PARTITION));
    for (SampleLog log : List.of(orders, metadata)) {
      log.segment(0, 0, 1);
      log.segment(2, 2, 3);
      log.segment(4, 4);
    }
    Files.writeString(
        disk.resolve("recovery-point-offset-checkpoint"), "0\n2\norders 0 3\ndeleted 0 9\n");
    hold = new Hold(Hold.Reason.DAMAGE, disk);
    guard = new DamageGuard(List.of(disk), new DamagedReplicas(), hold);
  }

  private FutureTask<Boolean> start() {
    FutureTask<Boolean> start = new FutureTask<>(() -> {
      guard.awaitIntactSnapshot();
      guard.ensureIntactTimeIndexes();
      return true;
    });
    new Thread(start).start();
    return start;
  }

  private void assertStartsOnlyAfterRepairOf(String partition) throws Exception {
    FutureTask<Boolean> start = start();
    Polling.until("the start is blocked", () -> guard.isBlockedBy(partition));
    assertFalse(start.isDone());
    guard.repair(partition);
    assertTrue(start.get());
    assertTrue(start().get());
  }

  @Test
  void ignoresIndexesThatKafkaRebuildsAfterCrash() throws Exception {
    metadata.snapshot(3);
    Files.write(orders.file(0, ".timeindex"), new byte[0]);
    Files.write(orders.file(2, ".timeindex"), new byte[120]);
    Files.write(orders.file(4, ".timeindex"), new byte[120]);
    assertTrue(start().get());
    assertEquals(120, Files.size(orders.file(2, ".timeindex")));
  }

  /** A power cut leaves zeros in place of the last entry, or of the preallocated rest. */
  @ParameterizedTest
  @CsvSource({"0, 12, false", "0, 1200, false", "4, 12, true"})
  void rebuildsZeroedIndexThatKafkaWouldTrust(long segment, int size, boolean wasShutDown)
      throws Exception {
    if (wasShutDown) {
      Files.createFile(disk.resolve(".kafka_cleanshutdown"));
    }
    Path index = orders.file(segment, ".timeindex");
    byte[] original = Files.readAllBytes(index);
    Files.write(index, new byte[size]);

    assertTrue(start().get());
    assertArrayEquals(original, Files.readAllBytes(index));
  }

  @Test
  void holdsBackIndexThatCannotBeWritten() throws Exception {
    Files.write(orders.file(0, ".timeindex"), new byte[12]);
    Path obstacle = Files.createDirectory(orders.directory().resolve("timeindex.next"));
    FutureTask<Boolean> start = start();
    Polling.until("the start is blocked", () -> guard.isBlockedBy("orders-0"));

    Files.delete(obstacle);
    guard.repair("orders-0");
    assertTrue(start.get());
  }

  @Test
  void startsWithUnwritableIndexOnOverride() throws Exception {
    Files.write(orders.file(0, ".timeindex"), new byte[12]);
    Files.createDirectory(orders.directory().resolve("timeindex.next"));
    FutureTask<Boolean> start = start();
    Polling.until("the start is held", hold::isActive);

    Files.createFile(disk.resolve("ignore-damage"));

    assertTrue(start.get());
    assertFalse(hold.isActive());
  }

  @Test
  void fallsBackToEarlierSnapshot() throws Exception {
    Files.delete(metadata.file(0, ".log"));
    metadata.snapshot(2);
    Files.write(metadata.snapshot(4), new byte[0]);
    assertStartsOnlyAfterRepairOf(LogFiles.METADATA_PARTITION);
    assertEquals(Set.of(2L), LogFiles.snapshots(metadata.directory()).keySet());
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 2})
  void keepsDamagedSnapshotIfLogCannotReplaceIt(long missingSegment) throws IOException {
    Files.delete(metadata.file(missingSegment, ".log"));
    Path snapshot = metadata.snapshot(4);
    SampleLog.flipBit(snapshot, 1_000);
    assertThrows(CommandException.class, new MetadataFiles(disk)::discardNewestSnapshot);
    assertTrue(Files.exists(snapshot));
  }
}
