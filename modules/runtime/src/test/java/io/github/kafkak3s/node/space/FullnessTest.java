package io.github.kafkak3s.node.space;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.program.DiskSpace;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FullnessTest {

  @ParameterizedTest(name = "{1}% of {0} GiB free")
  @CsvSource({
    "50, 20, false, NORMAL",
    "50, 14, false, NEARLY_FULL",
    "50, 7.1, false, NEARLY_FULL",
    "50, 6.9, false, FULL",
    "50, 4.9, false, EXHAUSTED",
    "50, 7.4, true, FULL",
    "50, 7.6, true, NEARLY_FULL",
    // The default retention plans for 80%, to which the metadata and ext4's reserve add 7%.
    "10, 13, false, NEARLY_FULL",
    "10, 9.9, false, FULL",
    "1024, 7, false, NORMAL",
    "1024, 5.5, false, NEARLY_FULL",
    "1024, 5.05, false, FULL",
    // A directory that cannot be measured.
    "0, 0, false, NORMAL"
  })
  void classifiesDisk(long gibibytes, double freePercent, boolean wasFull, Fullness expected) {
    long total = gibibytes << 30;
    assertEquals(
        expected, Fullness.of(new DiskSpace(total, (long) (total * freePercent / 100)), wasFull));
  }

  @ParameterizedTest
  @CsvSource({
    "NEARLY_FULL, false",
    "FULL, true",
    "EXHAUSTED, true",
    "NEARLY_FULL NEARLY_FULL NEARLY_FULL, false",
    "FULL NEARLY_FULL NEARLY_FULL, true",
    "FULL NEARLY_FULL NORMAL, true",
    "FULL FULL NORMAL NORMAL NORMAL, true",
    "EXHAUSTED FULL NORMAL, true",
    "EXHAUSTED EXHAUSTED EXHAUSTED, true",
    "FULL NORMAL, false",
    "FULL NORMAL NORMAL, false",
    "EXHAUSTED NORMAL NORMAL, false",
    "EXHAUSTED NEARLY_FULL NEARLY_FULL, false"
  })
  void stopsWritesUnlessOneDiskFillsAlone(String brokers, boolean stops) {
    assertEquals(
        stops,
        Fullness.stopsWrites(
            Stream.of(brokers.split(" ")).map(Fullness::valueOf).toList()));
  }
}
