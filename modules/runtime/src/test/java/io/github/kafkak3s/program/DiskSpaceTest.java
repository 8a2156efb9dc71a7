package io.github.kafkak3s.program;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiskSpaceTest {
  @ParameterizedTest
  @ValueSource(longs = {1, 10, 20, 25, 100, 4096})
  void movesAndRestoresStopBeforeWritesAreRejected(long gibibytes) {
    DiskSpace empty = new DiskSpace(gibibytes << 30, gibibytes << 30);
    long remaining = empty.free() - empty.spareBytes();

    assertTrue(remaining > empty.resumeLimit());
    assertTrue(remaining >= empty.total() / 10);
    // The default retention, the metadata and ext4's reserve take 87%, which must still fit.
    assertTrue(remaining < empty.total() / 100 * 13);
  }
}
