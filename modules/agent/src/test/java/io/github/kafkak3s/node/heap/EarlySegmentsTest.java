package io.github.kafkak3s.node.heap;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EarlySegmentsTest {
  /** A day of 500 new producers a second has 400 rounds, with 256 MiB of heap. */
  @ParameterizedTest
  @CsvSource({"1, 100", "50, 5000", "700, 5000"})
  void longFloodCreatesLimitedNumberOfSegments(int partitions, long expected) {
    long[] surplus = new long[partitions];
    for (int round = 0; round < 400; round++) {
      EarlySegments budget = new EarlySegments(LongStream.of(surplus).sum());
      for (int i = 0; i < partitions; i++) {
        surplus[i] += budget.tryToAdd(surplus[i]) ? 1 : 0;
      }
    }

    assertEquals(expected, LongStream.of(surplus).sum());
  }
}
