package io.github.kafkak3s.backup.job;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.program.DiskSpace;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskTest {
  private static final long GIBIBYTE = 1L << 30;

  /** K3s evicts the broker when 5% of the node's disk are free. */
  @ParameterizedTest
  @CsvSource({"6, -4", "10, 0", "60, 50"})
  void reservesMoreSpaceThanTheEvictionThresholdOfK3s(long free, long spare) {
    assertEquals(spare * GIBIBYTE, Disk.spareBytes(free * GIBIBYTE, 100 * GIBIBYTE));
  }

  /** On this disk, the brokers reject writes below 6,144 MiB, and the kubelet evicts at 5,120. */
  @ParameterizedTest
  @CsvSource({"9000, true", "6000, true", "5400, true", "5300, false", "0, false"})
  void backupRunsWhileWritesAreRejected(long freeMebibytes, boolean hasRoom) {
    assertEquals(
        hasRoom, Disk.hasRoomForBackup(new DiskSpace(100 * GIBIBYTE, freeMebibytes << 20)));
  }
}
