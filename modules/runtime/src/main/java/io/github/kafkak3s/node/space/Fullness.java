package io.github.kafkak3s.node.space;

import io.github.kafkak3s.program.DiskSpace;
import java.util.Collection;

/**
 * How full a broker's fullest disk is, in ascending order. The agents exchange these names, so they
 * must not change.
 */
enum Fullness {
  NORMAL,
  /** The disk will be full soon after another replica's disk. */
  NEARLY_FULL,
  /** The disk has reached its limit for writes. */
  FULL,
  /** The disk is below the kubelet's limit, which rejected writes would have prevented. */
  EXHAUSTED;

  /** The status goal and the alerts warn at the same percentage. */
  private static final int NEARLY_FULL_FREE_PERCENT = 15;

  /** With this much room above its limit, a large disk is not nearly full. */
  private static final long NEARLY_FULL_ROOM_BYTES = 10L << 30;

  /**
   * Classifies a disk.
   *
   * @param wasFull whether the disk was full at the previous reading
   */
  static Fullness of(DiskSpace disk, boolean wasFull) {
    if (disk.free() < disk.evictionLimit()) {
      return EXHAUSTED;
    }
    if (disk.free() < (wasFull ? resumeLimit(disk) : disk.writeLimit())) {
      return FULL;
    }
    long threshold = Math.min(
        disk.total() / 100 * NEARLY_FULL_FREE_PERCENT, disk.writeLimit() + NEARLY_FULL_ROOM_BYTES);
    return disk.free() < threshold ? NEARLY_FULL : NORMAL;
  }

  /** Returns the free bytes that a full disk must regain, so that writes do not resume briefly. */
  static long resumeLimit(DiskSpace disk) {
    return disk.writeLimit() + disk.margin() / 4;
  }

  boolean isFull() {
    return this == FULL || this == EXHAUSTED;
  }

  /**
   * Returns whether writes must stop. Replicas fill together, so a disk that fills alone counts as
   * a failed node, which the cluster survives.
   *
   * @param brokers the readings of this broker and of the other brokers that respond
   */
  static boolean stopsWrites(Collection<Fullness> brokers) {
    long full = brokers.stream().filter(Fullness::isFull).count();
    if (full >= Math.min(2, brokers.size())) {
      return true;
    }
    return brokers.contains(FULL) && brokers.contains(NEARLY_FULL);
  }
}
