package io.github.kafkak3s.node.scrub;

/** Limits the rate at which one thread reads the disk. */
final class Pace {

  /** The least that a file counts, so that many small files are read slowly too. */
  static final int BYTES_PER_FILE = 1 << 16;

  private static final int PAUSES_PER_SECOND = 4;

  private final long bytesPerSecond;
  private long bytes;

  Pace(long bytesPerSecond) {
    this.bytesPerSecond = bytesPerSecond;
  }

  static Pace unlimited() {
    return new Pace(Long.MAX_VALUE);
  }

  /** Pauses if enough bytes have been read, and returns whether it has paused. */
  boolean afterReading(int count) throws InterruptedException {
    bytes += count;
    if (bytes >= bytesPerSecond / PAUSES_PER_SECOND) {
      Thread.sleep(bytes * 1_000 / bytesPerSecond);
      bytes = 0;
      return true;
    }
    return false;
  }
}
