package io.github.kafkak3s.program;

import java.io.File;
import java.nio.file.Path;

/** The size and the free space of a file system, and the limits that follow from its size. */
public final class DiskSpace {
  /** Below this free percentage, the kubelet of K3s evicts pods. */
  private static final int EVICTION_PERCENT = 5;

  /**
   * Covers the writes that arrive before the brokers react, and the files that Kafka needs for
   * offset commits, metadata, compaction and a start.
   */
  private static final long MAX_MARGIN_BYTES = 1L << 30;

  private final long total;
  private final long free;

  public DiskSpace(long total, long free) {
    this.total = total;
    this.free = free;
  }

  /**
   * Measures the file system of a directory. Like the kubelet, it counts the blocks that are
   * reserved for root as used. The total is 0 if the directory cannot be read.
   */
  public static DiskSpace of(Path directory) {
    File file = directory.toFile();
    return new DiskSpace(file.getTotalSpace(), file.getUsableSpace());
  }

  public long total() {
    return total;
  }

  public long free() {
    return free;
  }

  /** Returns the free bytes below which the kubelet evicts pods. */
  public long evictionLimit() {
    return total / 100 * EVICTION_PERCENT;
  }

  /** Returns the distance between the {@link #evictionLimit} and the {@link #writeLimit}. */
  public long margin() {
    return Math.min(MAX_MARGIN_BYTES, evictionLimit());
  }

  /** Returns the free bytes below which a disk is too full for producers. */
  public long writeLimit() {
    return evictionLimit() + margin();
  }

  /** Returns the bytes by which a disk must clear a limit, so that writes do not resume briefly. */
  public long hysteresis() {
    return margin() / 4;
  }

  /** Returns the free bytes from which a full disk takes writes again. */
  public long resumeLimit() {
    return writeLimit() + hysteresis();
  }

  /**
   * Returns the bytes that a move or a restore may use, which is negative on a disk that is too
   * full. They leave a tenth of the disk free, and stay half a margin above the write limit.
   */
  public long spareBytes() {
    return free - Math.max(total / 10, writeLimit() + margin() / 2);
  }
}
