package io.github.kafkak3s.node.heap;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Halts a JVM with excessive {@link GcOverhead}, so that the kubelet restarts it. G1 throws no
 * {@link OutOfMemoryError} as long as each collection frees a little memory. The exit code and the
 * form of the message are those of {@code -XX:+ExitOnOutOfMemoryError}.
 */
public final class HeapWatchdog {
  private static final int EXIT_CODE = 3;
  public static final long PAUSE_MILLIS = 1_000;

  /** The message is encoded in advance, because there may be no memory left to do so. */
  private static final byte[] MESSAGE =
      "Terminating due to java.lang.OutOfMemoryError: GC overhead limit exceeded\n".getBytes(UTF_8);

  private final GcOverhead overhead = new GcOverhead();
  private final GarbageCollectorMXBean[] collectors =
      ManagementFactory.getGarbageCollectorMXBeans().toArray(new GarbageCollectorMXBean[0]);

  /** Returns false if the JVM is configured to survive a lack of memory. */
  public static boolean jvmExitsOnOutOfMemory() {
    List<String> options = ManagementFactory.getRuntimeMXBean().getInputArguments();
    return options.lastIndexOf("-XX:+ExitOnOutOfMemoryError")
        > options.lastIndexOf("-XX:-ExitOnOutOfMemoryError");
  }

  /** Checks once without allocating memory, and returns the milliseconds until the next run. */
  public long run() {
    if (isOverheadExcessive()) {
      System.out.write(MESSAGE, 0, MESSAGE.length);
      System.out.flush();
      // Skip Kafka's shutdown hook, which would need memory.
      Runtime.getRuntime().halt(EXIT_CODE);
    }
    return PAUSE_MILLIS;
  }

  private boolean isOverheadExcessive() {
    long gcMillis = 0;
    for (GarbageCollectorMXBean collector : collectors) {
      gcMillis += collector.getCollectionTime();
    }
    Runtime jvm = Runtime.getRuntime();
    double usedBytes = jvm.totalMemory() - jvm.freeMemory();
    long nowMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    return overhead.isExcessiveAfter(nowMillis, gcMillis, usedBytes / jvm.maxMemory());
  }
}
