package io.github.kafkak3s.node.space;

import io.github.kafkak3s.program.DiskSpace;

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

  /** Classifies a disk, which must regain some extra space to leave its previous state. */
  static Fullness of(DiskSpace disk, Fullness previous) {
    if (disk.free() < disk.evictionLimit()) {
      return EXHAUSTED;
    }
    if (disk.free() < (previous.isFull() ? disk.resumeLimit() : disk.writeLimit())) {
      return FULL;
    }
    long threshold = Math.min(
        disk.total() / 100 * NEARLY_FULL_FREE_PERCENT, disk.writeLimit() + NEARLY_FULL_ROOM_BYTES);
    long extra = previous == NORMAL ? 0 : disk.hysteresis();
    return disk.free() < threshold + extra ? NEARLY_FULL : NORMAL;
  }

  boolean isFull() {
    return this == FULL || this == EXHAUSTED;
  }
}
