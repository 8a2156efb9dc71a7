package io.github.kafkak3s.node.disk;

import io.github.kafkak3s.node.common.AgentPort;
import io.github.kafkak3s.node.common.BackgroundTask;
import io.github.kafkak3s.node.common.ClusterView;
import io.github.kafkak3s.node.common.HostAndPort;
import io.github.kafkak3s.node.common.NodeConnection;
import io.github.kafkak3s.node.common.NodeProperties;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Probes a Kafka node's disks, and shuts down a broker whose disk hangs. Such a broker keeps
 * sending heartbeats, so Kafka would leave it the leader of partitions that accept no writes.
 *
 * <p>Kafka's controlled shutdown needs no disk to hand over the partitions and to close the
 * listeners. A network thread that waits for the disk keeps its connections open, and their clients
 * time out. The process exits when the disk responds again, and the kubelet restarts it. Halting
 * the JVM instead would leave its sockets open for as long as a thread waits for the disk.
 */
public final class DiskWatchdog {
  /** The code of an I/O error in {@code sysexits.h}. */
  private static final int EXIT_CODE = 74;

  private static final long PAUSE_MILLIS = 1_000;
  private static final long HANDOVER_MILLIS = 10_000;
  private static final int TIMEOUT_MILLIS = 3_000;

  /** The threads that write records. Even when idle, they wake up at least once a second. */
  private static final Pattern WRITER_THREAD =
      Pattern.compile("kafka-request-handler|ReplicaFetcherThread|coordinator-event-processor");

  private static final Pattern WAIT_METRIC =
      Pattern.compile("(?m)^kafka_node_disk_wait_seconds ([0-9]+\\.[0-9]+)$");

  private final NodeProperties node;
  private final List<DiskProbe> probes = new ArrayList<>();

  /** Starts to probe each log directory. */
  public DiskWatchdog(NodeProperties node) {
    this.node = node;
    for (Path directory : new LinkedHashSet<>(node.logDirectories())) {
      DiskProbe probe = new DiskProbe(directory);
      probes.add(probe);
      BackgroundTask.repeat("disk-probe", DiskProbe.PAUSE_MILLIS, probe::run);
    }
  }

  /** Adds the measurements of the slowest disk to a usage report. */
  public void report(Map<String, Long> values) {
    values.put("disk.waitMillis", waitMillis());
    values.put(
        "disk.syncMillis",
        probes.stream().mapToLong(DiskProbe::medianMillis).max().orElse(0));
  }

  private long waitMillis() {
    return probes.stream().mapToLong(DiskProbe::waitMillis).max().orElse(0);
  }

  /**
   * Starts the thread that shuts down this broker.
   *
   * @param view has the brokers that were running when this broker last responded
   * @param usagePort the port on which every broker's agent serves its metrics
   */
  public void shutDownOnHang(ClusterView view, int usagePort) {
    // A leader removes its followers from the ISR after this time, so act well before it.
    long lagMillis = node.longValue("replica.lag.time.max.ms", 30_000);
    HungDiskDetector detector = new HungDiskDetector(
        Math.max(HungDiskDetector.STALL_MILLIS, lagMillis / 2),
        this::waitMillis,
        DiskWatchdog::cpuTimeOfWriterThreads,
        () -> canTakeOver(view.brokers(), usagePort));
    BackgroundTask.repeat("disk-watchdog", PAUSE_MILLIS, () -> {
      if (detector.isHungAt(TimeUnit.NANOSECONDS.toMillis(System.nanoTime()))) {
        System.out.println("Shutting down because the disk of " + node.pod()
            + " has not completed a write for " + waitMillis() / 1_000 + " s.");
        BackgroundTask.repeat("disk-watchdog-exit", HANDOVER_MILLIS, DiskWatchdog::skipHandover);
        System.exit(EXIT_CODE);
      }
      return PAUSE_MILLIS;
    });
  }

  /**
   * Ends Kafka's wait for the controller to approve the shutdown. If the active controller was on
   * the same disk, this broker cannot learn of its successor, and has been fenced by now. It would
   * still serve outdated metadata for five minutes.
   */
  private static long skipHandover() {
    Thread.getAllStackTraces().forEach((thread, frames) -> {
      for (int i = 1; i < frames.length; i++) {
        if (frames[i].getClassName().endsWith(".BrokerServer")
            && frames[i].getMethodName().equals("shutdown")
            && frames[i - 1].getClassName().endsWith(".CompletableFuture")) {
          thread.interrupt();
        }
      }
    });
    return HANDOVER_MILLIS;
  }

  /** Reads the metadata from a broker whose disks respond, and decides with that metadata. */
  private boolean canTakeOver(Map<Integer, String> brokers, int usagePort) {
    Map<String, Boolean> answers = new HashMap<>();
    Predicate<String> responds =
        host -> answers.computeIfAbsent(host, key -> hasRespondingDisks(key, usagePort));
    for (Map.Entry<Integer, String> other : brokers.entrySet()) {
      if (other.getKey() != node.nodeId() && responds.test(HostAndPort.host(other.getValue()))) {
        try (NodeConnection broker =
            new NodeConnection(other.getValue(), node.brokerClientProperties())) {
          return Takeover.helps(node.nodeId(), broker.fetchMetadata(), responds);
        } catch (IOException e) {
          // The agent responds even while its broker is starting, so try the next broker.
        }
      }
    }
    return false;
  }

  static boolean hasRespondingDisks(String host, int port) {
    try {
      Matcher wait = WAIT_METRIC.matcher(AgentPort.get(host, port, "", TIMEOUT_MILLIS));
      return wait.find()
          && Double.parseDouble(wait.group(1)) * 1_000 < HungDiskDetector.STALL_MILLIS;
    } catch (IOException e) {
      return false;
    }
  }

  private static Map<Long, Long> cpuTimeOfWriterThreads() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    Map<Long, Long> cpuTimes = new HashMap<>();
    for (ThreadInfo thread : threads.getThreadInfo(threads.getAllThreadIds())) {
      if (thread != null && WRITER_THREAD.matcher(thread.getThreadName()).find()) {
        cpuTimes.put(thread.getThreadId(), threads.getThreadCpuTime(thread.getThreadId()));
      }
    }
    return cpuTimes;
  }
}
