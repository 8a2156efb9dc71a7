package io.github.kafkak3s.node.internals;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** The broker's threads, which are recognized by their names and stack frames. */
public final class BrokerThreads {
  /** The threads that write records. Even when idle, they wake up at least once a second. */
  private static final Pattern WRITER_THREAD =
      Pattern.compile("kafka-request-handler|ReplicaFetcherThread|coordinator-event-processor");

  private BrokerThreads() {}

  /** Returns the CPU time of each thread that writes records, by thread id. */
  public static Map<Long, Long> cpuTimeOfWriters() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    Map<Long, Long> cpuTimes = new HashMap<>();
    for (ThreadInfo thread : threads.getThreadInfo(threads.getAllThreadIds())) {
      if (thread != null && WRITER_THREAD.matcher(thread.getThreadName()).find()) {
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
