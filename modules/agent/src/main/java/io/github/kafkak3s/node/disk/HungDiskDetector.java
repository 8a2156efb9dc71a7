package io.github.kafkak3s.node.disk;

import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Decides whether a broker should give up its partitions. Three conditions must hold without a
 * break: its disk does not respond, that blocks one of Kafka's threads, and the other brokers can
 * take over. Not thread-safe.
 */
final class HungDiskDetector {
  /** A disk that takes longer than this for one write counts as stalled. */
  static final long STALL_MILLIS = 5_000;

  /**
   * The most that one check adds, so that a paused VM or a starved JVM does not count as a hang.
   */
  private static final long MAX_STEP_MILLIS = 3_000;

  private final long limitMillis;
  private final LongSupplier diskWaitMillis;
  private final Supplier<Map<Long, Long>> cpuTimeByThread;
  private final BooleanSupplier canOthersTakeOver;

  /** The CPU time of each thread that has not run since the conditions began to hold. */
  private final Map<Long, Long> blockedThreads = new HashMap<>();

  private long lastCheckMillis;
  private long blockedMillis;

  /**
   * Creates a detector.
   *
   * @param limitMillis how long the conditions must hold
   * @param cpuTimeByThread the CPU time of the threads that run regularly unless they are blocked
   */
  HungDiskDetector(
      long limitMillis,
      LongSupplier diskWaitMillis,
      Supplier<Map<Long, Long>> cpuTimeByThread,
      BooleanSupplier canOthersTakeOver) {
    this.limitMillis = limitMillis;
    this.diskWaitMillis = diskWaitMillis;
    this.cpuTimeByThread = cpuTimeByThread;
    this.canOthersTakeOver = canOthersTakeOver;
  }

  /** Checks the conditions, and returns whether they have held for long enough. */
  boolean isHungAt(long nowMillis) {
    long stepMillis = Math.min(nowMillis - lastCheckMillis, MAX_STEP_MILLIS);
    lastCheckMillis = nowMillis;
    if (diskWaitMillis.getAsLong() < STALL_MILLIS || !canOthersTakeOver.getAsBoolean()) {
      blockedThreads.clear();
      return false;
    }
    Map<Long, Long> cpuTimes = cpuTimeByThread.get();
    blockedThreads.entrySet().retainAll(cpuTimes.entrySet());
    if (blockedThreads.isEmpty()) {
      blockedThreads.putAll(cpuTimes);
      blockedMillis = 0;
      return false;
    }
    blockedMillis += stepMillis;
    return blockedMillis >= limitMillis;
  }
}
