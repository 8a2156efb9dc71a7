package io.github.kafkak3s.node.internals;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** The broker's threads, which are recognized by their names and stack frames. */
public final class BrokerThreads {
  /** The threads that write records. Even when idle, they wake up at least once a second. */
  private static final Pattern WRITER_THREAD =
      Pattern.compile("kafka-request-handler|ReplicaFetcherThread|coordinator-event-processor");

  private static final Pattern RECOVERY_THREAD = Pattern.compile("^log-recovery-");

  /** The request handlers and the fetchers, as Linux abbreviates their names. */
  private static final Pattern WRITER_TASK = Pattern.compile("data-plane-kafk|ReplicaFetcherT");

  private BrokerThreads() {}

  /** Returns the CPU time of each thread that writes records, by thread id. */
  public static Map<Long, Long> cpuTimeOfWriters() {
    return cpuTimeOf(WRITER_THREAD);
  }

  /** Returns the CPU time of the threads that load the logs, which exist only until they finish. */
  public static long cpuTimeOfLogRecovery() {
    return cpuTimeOf(RECOVERY_THREAD).values().stream()
        .mapToLong(nanos -> Math.max(0, nanos))
        .sum();
  }

  /** Returns how long the threads that write records have waited for a CPU, if Linux reports it. */
  static Optional<Long> cpuWaitMillisOfWriters() {
    File[] tasks = new File("/proc/self/task").listFiles();
    long nanos = 0;
    for (File task : tasks == null ? new File[0] : tasks) {
      try {
        if (WRITER_TASK.matcher(Files.readString(task.toPath().resolve("comm"))).lookingAt()) {
          nanos += Long.parseLong(
              Files.readString(task.toPath().resolve("schedstat")).split(" ", 3)[1]);
        }
      } catch (IOException e) {
        // The thread has ended, or the kernel has no scheduler statistics.
      }
    }
    return Optional.of(nanos).filter(total -> total > 0).map(TimeUnit.NANOSECONDS::toMillis);
  }

  private static Map<Long, Long> cpuTimeOf(Pattern name) {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    Map<Long, Long> cpuTimes = new HashMap<>();
    for (ThreadInfo thread : threads.getThreadInfo(threads.getAllThreadIds())) {
      if (thread != null && name.matcher(thread.getThreadName()).find()) {
        cpuTimes.put(thread.getThreadId(), threads.getThreadCpuTime(thread.getThreadId()));
      }
    }
    return cpuTimes;
  }

  /** Ends the broker's wait for the controller to approve its shutdown. */
  public static void interruptControlledShutdown() {
    Thread.getAllStackTraces().forEach((thread, frames) -> {
      for (int i = 1; i < frames.length; i++) {
        if (frames[i].getClassName().endsWith(".BrokerServer")
            && frames[i].getMethodName().equals("shutdown")
            && frames[i - 1].getClassName().endsWith(".CompletableFuture")) {
          thread.interrupt();
        }
      }
    });
  }
}
