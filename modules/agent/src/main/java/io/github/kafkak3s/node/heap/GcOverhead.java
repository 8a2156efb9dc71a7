package io.github.kafkak3s.node.heap;

/**
 * Decides from periodic samples whether a JVM does little but collect garbage. That is the case if,
 * for a whole minute, heap usage stays above 90% and collections take half of the time.
 *
 * <p>Slow collections alone are not enough, because a busy Kubernetes node causes them too. This
 * class allocates no memory, and is not thread-safe.
 */
final class GcOverhead {
  private static final long WINDOW_MILLIS = 60_000;
  private static final double FULL_HEAP_SHARE = 0.9;

  /** Prevents a verdict from one long pause, such as that of a suspended virtual machine. */
  private static final int MIN_SAMPLES = 10;

  private int samples;
  private long startMillis;
  private long gcMillisAtStart;

  /**
   * Records a sample, and returns whether the overhead is excessive.
   *
   * @param nowMillis the time of a monotonic clock
   * @param gcMillis the total duration of all collections so far
   * @param heapShare the used share of the heap, from 0 to 1
   */
  boolean isExcessiveAfter(long nowMillis, long gcMillis, double heapShare) {
    if (heapShare <= FULL_HEAP_SHARE) {
      samples = 0;
      return false;
    }
    if (samples == 0) {
      startMillis = nowMillis;
      gcMillisAtStart = gcMillis;
    }
    samples++;
    long elapsedMillis = nowMillis - startMillis;
    if (elapsedMillis < WINDOW_MILLIS || samples < MIN_SAMPLES) {
      return false;
    }
    samples = 0;
    return gcMillis - gcMillisAtStart >= elapsedMillis / 2;
  }
}
