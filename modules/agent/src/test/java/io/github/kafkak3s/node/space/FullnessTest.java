package io.github.kafkak3s.node.space;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.program.DiskSpace;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FullnessTest {

  @ParameterizedTest(name = "{1}% of {0} GiB free")
  @CsvSource({
    "50, 20, NORMAL, NORMAL",
    "50, 14, NORMAL, NEARLY_FULL",
    "50, 7.1, NORMAL, NEARLY_FULL",
    "50, 6.9, NORMAL, FULL",
    "50, 4.9, NORMAL, EXHAUSTED",
    "50, 7.4, FULL, FULL",
    "50, 7.6, FULL, NEARLY_FULL",
    // The default retention plans for 80%, to which the metadata and ext4's reserve add 7%.
    "10, 13, NORMAL, NEARLY_FULL",
    "10, 9.9, NORMAL, FULL",
    "1024, 7, NORMAL, NORMAL",
    "1024, 5.5, NORMAL, NEARLY_FULL",
    "1024, 5.05, NORMAL, FULL",
    // A directory that cannot be measured.
    "0, 0, NORMAL, NORMAL"
  })
  void classifiesDisk(long gibibytes, double freePercent, Fullness previous, Fullness expected) {
    long total = gibibytes << 30;
    assertEquals(
        expected, Fullness.of(new DiskSpace(total, (long) (total * freePercent / 100)), previous));
  }

  /** Free space that swings by less than the hysteresis changes the state at most once. */
  @ParameterizedTest
  @ValueSource(longs = {1, 10, 50, 1024})
  void smallSwingsDoNotToggleState(long gibibytes) {
    long total = gibibytes << 30;
    DiskSpace limits = new DiskSpace(total, 0);
    long swing = limits.hysteresis() - 1;
    for (long free = limits.evictionLimit(); free < total / 5; free += swing / 8) {
      for (Fullness previous : Fullness.values()) {
        DiskSpace low = new DiskSpace(total, free);
        DiskSpace high = new DiskSpace(total, free + swing);
        Fullness settled = Fullness.of(high, Fullness.of(low, previous));
        assertEquals(settled, Fullness.of(low, settled), free + " bytes free");
        assertEquals(settled, Fullness.of(high, settled), free + " bytes free");
      }
    }
  }
}
