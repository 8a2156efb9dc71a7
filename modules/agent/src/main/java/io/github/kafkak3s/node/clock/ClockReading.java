package io.github.kafkak3s.node.clock;

import java.util.concurrent.TimeUnit;

/** The wall clock and the monotonic clock at the same moment. */
final class ClockReading {
  private static final long PRECISION_MILLIS = 100;
  private static final long MIN_STEP_MILLIS = 1_000;

  final long wallMillis;
  final long monotonicMillis;

  ClockReading(long wallMillis, long monotonicMillis) {
    this.wallMillis = wallMillis;
    this.monotonicMillis = monotonicMillis;
  }

  /** Reads both clocks. A pause between the reads would look like a step, so it causes a retry. */
  static ClockReading now() {
    while (true) {
      long before = System.nanoTime();
      long wall = System.currentTimeMillis();
      if (TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - before) < PRECISION_MILLIS) {
        return new ClockReading(wall, TimeUnit.NANOSECONDS.toMillis(before));
      }
    }
  }

  long millisSince(ClockReading earlier) {
    return monotonicMillis - earlier.monotonicMillis;
  }

  /** Returns the sum of the wall clock's steps, which is positive if it has jumped forward. */
  long jumpSince(ClockReading earlier) {
    return wallMillis - earlier.wallMillis - millisSince(earlier);
  }

  boolean hasSteppedSince(ClockReading earlier) {
    return Math.abs(jumpSince(earlier)) > MIN_STEP_MILLIS;
  }
}
