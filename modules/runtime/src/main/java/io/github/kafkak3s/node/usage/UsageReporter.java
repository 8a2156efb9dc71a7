package io.github.kafkak3s.node.usage;

import com.sun.management.GarbageCollectorMXBean;
import com.sun.management.GcInfo;
import io.github.kafkak3s.node.common.NodeProperties;
import io.github.kafkak3s.node.common.Reports;
import io.github.kafkak3s.node.internals.KafkaGauges;
import io.github.kafkak3s.node.internals.KafkaInternalsException;
import io.github.kafkak3s.node.internals.PartitionLog;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Measures the resources that a Kafka node uses. It writes them to a file for the {@code status}
 * goal, as lines of {@code key=number}, and keeps those of heap and disk for Prometheus. A value
 * that cannot be measured is left out.
 */
public final class UsageReporter {
  /** The name of the file, which is next to the readiness status. */
  public static final String FILE_NAME = "usage";

  public static final long PAUSE_MILLIS = 15_000;

  /** The number of addresses and of topics in a report. */
  private static final int MAX_NAMES = 5;

  /** Fewer producer ids are harmless, and not worth a visit to every partition. */
  private static final long MIN_PRODUCER_IDS_FOR_TOPICS = 100;

  private final NodeProperties node;
  private final Reports reports;
  private volatile Map<String, Long> latest = Map.of();

  public UsageReporter(NodeProperties node, Reports reports) {
    this.node = node;
    this.reports = reports;
  }

  /** Measures again, and returns the content of the file. */
  public String measure() {
    Map<String, Long> values = new TreeMap<>();
    values.put("time", Instant.now().getEpochSecond());
    values.put("heap.total", Runtime.getRuntime().maxMemory());
    heapAfterLastCollection().ifPresent(bytes -> values.put("heap.used", bytes));
    putFullestDisk(values);
    KafkaGauges.connectionsByListener()
        .forEach((listener, count) -> values.put("connections.listener." + listener, count));
    putLargest(
        values,
        "connections.address.",
        TcpConnections.countByAddress(Path.of("/proc/net"), node.listenerPorts()));
    try {
      putProducerIds(values);
    } catch (KafkaInternalsException e) {
      // The report must survive a change of Kafka's internals, because it lists the failing tasks.
    }
    reports.putUsage(values);
    latest = values;
    return values.entrySet().stream()
        .map(each -> each.getKey() + "=" + each.getValue())
        .collect(Collectors.joining("\n"));
  }

  private static void putProducerIds(Map<String, Long> values) {
    KafkaGauges.producerIds().ifPresent(count -> values.put("producerIds", count));
    if (values.getOrDefault("producerIds", 0L) >= MIN_PRODUCER_IDS_FOR_TOPICS) {
      Map<String, Long> counts = new HashMap<>();
      PartitionLog.byTopic()
          .forEach((topic, logs) -> counts.put(topic, PartitionLog.countProducerIds(logs)));
      putLargest(values, "producerIds.topic.", counts);
    }
  }

  /** Returns a page for another agent, or the metrics for any other name. */
  public String page(String name) {
    return reports.findPage(name).orElseGet(this::prometheusText);
  }

  /** Returns the last measurement in the text format of Prometheus. */
  private String prometheusText() {
    Map<String, Long> current = new TreeMap<>();
    reports.putUsage(current);
    StringBuilder gauges = new StringBuilder();
    reports.forEachGauge((name, value) -> gauges.append(gauge(name, value)));
    reports.forEachLabeledGauge((name, series) -> gauges.append(labeledGauge(name, series)));
    return gauges
        + gauge("heap_used_bytes", latest.get("heap.used"))
        + gauge("heap_size_bytes", latest.get("heap.total"))
        + gauge("disk_used_bytes", latest.get("disk.used"))
        + gauge("disk_size_bytes", latest.get("disk.total"))
        + secondsGauge("disk_wait_seconds", current.get("disk.waitMillis"))
        + secondsGauge("disk_sync_seconds", current.get("disk.syncMillis"))
        + secondsGauge(
            "producer_id_expiration_seconds", current.get("producerIds.expirationMillis"));
  }

  private static String labeledGauge(String name, List<String> series) {
    StringBuilder text = new StringBuilder("# TYPE kafka_node_" + name + " gauge\n");
    series.forEach(labels -> text.append("kafka_node_" + name + "{" + labels + "} 1\n"));
    return text.toString();
  }

  private static String secondsGauge(String name, Long millis) {
    return millis == null ? "" : gauge(name, millis / 1_000.0);
  }

  private static String gauge(String name, Number value) {
    return value == null
        ? ""
        : String.format("# TYPE kafka_node_%1$s gauge\nkafka_node_%1$s %2$s\n", name, value);
  }

  private static Optional<Long> heapAfterLastCollection() {
    return ManagementFactory.getPlatformMXBeans(GarbageCollectorMXBean.class).stream()
        .map(GarbageCollectorMXBean::getLastGcInfo)
        // Concurrent collectors also report their pauses, without any sizes.
        .filter(collection -> collection != null && heapAfter(collection) > 0)
        .max(Comparator.comparingLong(GcInfo::getEndTime))
        .map(UsageReporter::heapAfter);
  }

  private static long heapAfter(GcInfo collection) {
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP)
        .map(pool -> collection.getMemoryUsageAfterGc().get(pool.getName()))
        .filter(Objects::nonNull)
        .mapToLong(MemoryUsage::getUsed)
        .sum();
  }

  /** Like the kubelet, counts the blocks that are reserved for root as used. */
  private void putFullestDisk(Map<String, Long> values) {
    double fullest = -1;
    for (Path directory : node.logDirectories()) {
      long total = directory.toFile().getTotalSpace();
      long used = total - directory.toFile().getUsableSpace();
      if (total > 0 && (double) used / total > fullest) {
        fullest = (double) used / total;
        values.put("disk.total", total);
        values.put("disk.used", used);
      }
    }
  }

  private static void putLargest(
      Map<String, Long> values, String prefix, Map<String, Long> counts) {
    counts.entrySet().stream()
        .filter(each -> each.getValue() > 0)
        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
        .limit(MAX_NAMES)
        .forEach(each -> values.put(prefix + each.getKey(), each.getValue()));
  }
}
