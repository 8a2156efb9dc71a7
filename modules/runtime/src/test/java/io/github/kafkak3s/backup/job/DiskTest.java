package io.github.kafkak3s.backup.job;

import static org.junit.jupiter.api.Assertions.assertEquals;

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
}
