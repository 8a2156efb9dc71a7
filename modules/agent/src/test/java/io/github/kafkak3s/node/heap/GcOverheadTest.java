package io.github.kafkak3s.node.heap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;

class GcOverheadTest {
  private static final int NEVER = -1;

  @Test
  void isExcessiveAfterMinuteOfCollectionsThatFreeNothing() {
    assertEquals(60, firstExcessiveSecond(second -> 0.9, second -> 0.99));
  }

  @Test
  void earlierQuietTimeDoesNotHideOverhead() {
    assertEquals(670, firstExcessiveSecond(second -> second < 600 ? 0 : 0.9, second -> 0.99));
  }

  @Test
  void toleratesSlowCollectionsOnBusyNode() {
    assertEquals(NEVER, firstExcessiveSecond(second -> 0.95, second -> 0.6));
  }

  @Test
  void toleratesFullHeapWithCheapCollections() {
    assertEquals(NEVER, firstExcessiveSecond(second -> 0.2, second -> 0.95));
  }

  @Test
  void toleratesRepeatedBursts() {
    assertEquals(
        NEVER, firstExcessiveSecond(second -> 0.9, second -> second % 50 == 0 ? 0.5 : 0.99));
  }

  @Test
  void toleratesSuspensionDuringOneCollection() {
    GcOverhead overhead = new GcOverhead();
    overhead.isExcessiveAfter(0, 0, 0.95);

    assertFalse(overhead.isExcessiveAfter(600_000, 599_000, 0.95));
  }

  private static int firstExcessiveSecond(
      IntToDoubleFunction gcShare, IntToDoubleFunction heapShare) {
    GcOverhead overhead = new GcOverhead();
    long gcMillis = 0;
    for (int second = 0; second < 3_600; second++) {
      gcMillis += Math.round(gcShare.applyAsDouble(second) * 1_000);
      if (overhead.isExcessiveAfter(second * 1_000L, gcMillis, heapShare.applyAsDouble(second))) {
        return second;
      }
    }
    return NEVER;
  }
}
