package io.github.kafkak3s.backup.capture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.program.DiskSpace;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupRoomTest {
  /** On this disk, writes stop at 6,144 MiB and resume at 6,400. The kubelet evicts at 5,120. */
  @ParameterizedTest(name = "{0} MiB free, {1} MiB kept")
  @CsvSource({
    "9000, 50000, false",
    "7100, 50000, true",
    "7100, 100, false",
    "6200, 100, true",
    "6200, 1, false",
    "6350, 100, true",
    "6000, 0, false",
    "6000, 100, false",
    "6000, 500, true",
    "5400, 0, false",
    "5300, 0, true"
  })
  void stopsOnlyIfLinksMatterOrEvictionIsNear(long freeMib, long keptMib, boolean stops) {
    DiskSpace space = new DiskSpace(100L << 30, freeMib << 20);
    boolean endangersWrites =
        BackupRoom.isNearWriteLimit(space) && BackupRoom.endangersWrites(space, keptMib << 20);

    assertEquals(stops, endangersWrites || BackupRoom.isNearEviction(space));
  }
}
