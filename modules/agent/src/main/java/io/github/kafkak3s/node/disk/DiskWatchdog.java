package io.github.kafkak3s.node.disk;

import io.github.kafkak3s.node.common.AgentPort;
import io.github.kafkak3s.node.common.ClusterView;
import io.github.kafkak3s.node.common.HostAndPort;
import io.github.kafkak3s.node.common.NodeConnection;
import io.github.kafkak3s.node.common.NodeProperties;
import io.github.kafkak3s.node.common.Reports;
import io.github.kafkak3s.node.internals.BrokerThreads;
import io.github.kafkak3s.node.tasks.TaskRunner;
import java.io.IOException;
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

  public static final long PAUSE_MILLIS = 1_000;
  private static final long HANDOVER_MILLIS = 10_000;
  private static final int TIMEOUT_MILLIS = 3_000;

  private static final Pattern WAIT_METRIC =
      Pattern.compile("(?m)^kafka_node_disk_wait_seconds ([0-9]+\\.[0-9]+)$");

  private final NodeProperties node;
  private final List<DiskProbe> probes = new ArrayList<>();
  private final HungDiskDetector detector;

  /**
   * Creates a probe for each log directory.
   *
   * @param view has the brokers that were running when this broker last responded
   */
  public DiskWatchdog(NodeProperties node, ClusterView view) {
    this.node = node;
    new LinkedHashSet<>(node.logDirectories()).forEach(each -> probes.add(new DiskProbe(each)));
    // A leader removes its followers from the ISR after this time, so act well before it.
    long lagMillis = node.longValue("replica.lag.time.max.ms", 30_000);
    this.detector = new HungDiskDetector(
        Math.max(HungDiskDetector.STALL_MILLIS, lagMillis / 2),
        this::waitMillis,
        BrokerThreads::cpuTimeOfWriters,
        () -> canTakeOver(view.brokers(), AgentPort.number().orElseThrow()));
  }

  /** Returns the probes. Each needs its own thread, because a hung disk blocks it. */
  public List<DiskProbe> probes() {
    return List.copyOf(probes);
  }

  /** Adds the measurements of the slowest disk to the usage report and to the metrics. */
  public void publishTo(Reports reports) {
    reports.addUsage(this::report);
    reports.addGauge("disk_wait_seconds", () -> waitMillis() / 1_000.0);
    reports.addGauge("disk_sync_seconds", () -> syncMillis() / 1_000.0);
  }

  private void report(Map<String, Long> values) {
    values.put("disk.waitMillis", waitMillis());
    values.put("disk.syncMillis", syncMillis());
    if (probes.stream().anyMatch(DiskProbe::isFailing)) {
      values.put("disk.failing", 1L);
    }
  }

  /**
   * Logs a disk that fails at the start. Kafka would only report a missing or damaged file, and
   * exit before the first usage report.
   */
  public void logFailingDisks() {
    for (DiskProbe probe : probes) {
      try {
        probe.write();
      } catch (IOException e) {
        if (probe.isFailing()) {
          System.out.println(node.pod() + " cannot write to its disk: " + e);
        }
      }
    }
  }

  private long waitMillis() {
    return probes.stream().mapToLong(DiskProbe::waitMillis).max().orElse(0);
  }

  private long syncMillis() {
    return probes.stream().mapToLong(DiskProbe::medianMillis).max().orElse(0);
  }

  /** Shuts down this broker if its disk hangs, and returns the milliseconds until the next run. */
  public long run() {
    if (detector.isHungAt(TimeUnit.NANOSECONDS.toMillis(System.nanoTime()))) {
      System.out.println("Shutting down because the disk of " + node.pod()
          + " has not completed a write for " + waitMillis() / 1_000 + " s.");
      // If the active controller was on the same disk, this broker cannot learn of its successor,
      // and has been fenced by now. It would still serve outdated metadata for five minutes.
      TaskRunner.repeatUntilExit(
          "disk-watchdog-exit", HANDOVER_MILLIS, BrokerThreads::interruptControlledShutdown);
      System.exit(EXIT_CODE);
    }
    return PAUSE_MILLIS;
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
}
