package io.github.kafkak3s.node.heap;

/**
 * Bounds the segments that {@link ProducerIdLimit} starts early. Until retention deletes it, each
 * segment keeps an open file, two memory mappings and a snapshot of the producers.
 */
final class EarlySegments {
  /** Bounds the snapshots of a topic to about four times the size of the heap. */
  static final long MAX_PER_PARTITION = 100;

  /** Stays far below Linux's default limit of 65,530 memory mappings. */
  static final long MAX_PER_BROKER = 5_000;

  private long total;

  /**
   * Creates a budget, given the surplus segments of all topics that have expired producers early.
   */
  EarlySegments(long total) {
    this.total = total;
  }

  /** Takes one segment from the budget for a partition, or returns false if that is too many. */
  boolean tryToAdd(long surplusOfPartition) {
    if (surplusOfPartition >= MAX_PER_PARTITION || total >= MAX_PER_BROKER) {
      return false;
    }
    total++;
    return true;
  }
}
