package io.github.kafkak3s.space;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.core.kafka.DiskReserve;
import io.github.kafkak3s.program.DiskSpace;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The build cannot load the runtime's classes, so each has its own copy of the limits. */
class DiskReserveTest {
  @ParameterizedTest
  @ValueSource(longs = {0, 1, 10, 20, 25, 100, 4096})
  void buildAndClusterAgree(long gibibytes) {
    DiskReserve reserve = new DiskReserve(gibibytes << 30);
    DiskSpace full = new DiskSpace(gibibytes << 30, 0);

    assertEquals(full.margin(), reserve.margin());
    assertEquals(-full.spareBytes(), reserve.keptByMoves());
  }
}
