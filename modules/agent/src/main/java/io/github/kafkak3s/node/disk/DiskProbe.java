package io.github.kafkak3s.node.disk;

import io.github.kafkak3s.program.DiskSpace;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * Measures how long a log directory takes to write and sync one byte. One thread calls
 * {@link #run}, and any thread may read the results.
 */
public final class DiskProbe {
  public static final long PAUSE_MILLIS = 2_000;
  static final String FILE_NAME = "disk-probe";

  private static final long MIN_FREE_BYTES = 16L << 20;

  private final Path file;
  private final long[] recentMillis = new long[9];
  private int next;
  private volatile long medianMillis;

  /** The start of the running probe, or null between two probes. */
  private volatile Long startNanos;

  private volatile boolean isFailing;

  DiskProbe(Path logDirectory) {
    this.file = logDirectory.resolve(FILE_NAME);
  }

  /** Runs one probe, and returns the milliseconds until the next. A failed write is not a hang. */
  public long run() throws IOException {
    startNanos = System.nanoTime();
    try {
      write();
    } finally {
      recordDuration(waitMillis());
      startNanos = null;
    }
    return PAUSE_MILLIS;
  }

  /** Writes without recording the duration, so any thread may call it. */
  void write() throws IOException {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      channel.write(ByteBuffer.allocate(1));
      channel.force(false);
      isFailing = false;
    } catch (AccessDeniedException | NoSuchFileException e) {
      throw e;
    } catch (IOException e) {
      // Java has no exception type for a full disk.
      DiskSpace space = DiskSpace.of(file.getParent());
      isFailing = space.total() == 0 || space.free() > MIN_FREE_BYTES;
      throw e;
    }
  }

  /** Returns whether the last write has failed, although the disk is accessible and has room. */
  boolean isFailing() {
    return isFailing;
  }

  private void recordDuration(long millis) {
    recentMillis[next] = millis;
    next = (next + 1) % recentMillis.length;
    long[] sorted = recentMillis.clone();
    Arrays.sort(sorted);
    medianMillis = sorted[sorted.length / 2];
  }

  /** Returns how long the running probe has waited for the disk, or 0 if none is running. */
  long waitMillis() {
    Long start = startNanos;
    return start == null ? 0 : TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
  }

  /** Returns the median duration of the last nine probes. */
  long medianMillis() {
    return medianMillis;
  }
}
