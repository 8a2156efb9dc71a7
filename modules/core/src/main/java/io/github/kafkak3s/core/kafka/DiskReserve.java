package io.github.kafkak3s.core.kafka;

/**
 * The free space that Kafka must keep on a disk, in bytes. In the cluster,
 * {@code program.DiskSpace} computes the same amounts.
 */
public record DiskReserve(long totalBytes) {
  private static final int EVICTION_PERCENT = 5;
  private static final long MAX_MARGIN_BYTES = 1L << 30;

  /** Returns the space between the rejection of writes and the kubelet's evictions. */
  public long margin() {
    return Math.min(MAX_MARGIN_BYTES, evictionLimit());
  }

  /** Returns the space that a move or a restore leaves free. */
  public long keptByMoves() {
    return Math.max(totalBytes / 10, evictionLimit() + margin() + margin() / 2);
  }

  private long evictionLimit() {
    return totalBytes / 100 * EVICTION_PERCENT;
  }
}
