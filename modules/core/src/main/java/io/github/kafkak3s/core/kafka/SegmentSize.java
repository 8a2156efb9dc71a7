package io.github.kafkak3s.core.kafka;

/**
 * The recommended size of a log segment. Log recovery and backups read the whole active segment of
 * each partition, and retention deletes only whole segments, so Kafka's 1 GiB makes all three slow.
 */
public final class SegmentSize {
  private static final long PREFERRED_MIB = 128;

  /**
   * The number of segments that may fill a broker's volumes. Each needs two memory maps, and Linux
   * allows 65,530 by default ({@code vm.max_map_count}).
   */
  private static final long MAX_SEGMENTS = 4096;

  private SegmentSize() {}

  /** Returns the size in MiB, a power of two, for a broker whose volumes have this total size. */
  public static long recommendedMib(long volumesMib) {
    long mib = PREFERRED_MIB;
    while (mib < volumesMib / MAX_SEGMENTS) {
      mib *= 2;
    }
    return mib;
  }
}
