package io.github.kafkak3s.node.usage;

import com.sun.management.GarbageCollectorMXBean;
import com.sun.management.GcInfo;
import io.github.kafkak3s.node.common.NodeProperties;
import io.github.kafkak3s.node.common.Reports;
import io.github.kafkak3s.node.internals.KafkaGauges;
import io.github.kafkak3s.node.internals.KafkaInternalsException;
import io.github.kafkak3s.node.internals.PartitionLog;
import io.github.kafkak3s.program.DiskSpace;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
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
    reports.addGauge("heap_used_bytes", () -> latest.get("heap.used"));
    reports.addGauge("heap_size_bytes", () -> latest.get("heap.total"));
    reports.addGauge("disk_used_bytes", () -> latest.get("disk.used"));
    reports.addGauge("disk_size_bytes", () -> latest.get("disk.total"));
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

  private void putFullestDisk(Map<String, Long> values) {
    node.logDirectories().stream()
        .map(DiskSpace::of)
        .filter(disk -> disk.total() > 0)
        .min(Comparator.comparingDouble(disk -> (double) disk.free() / disk.total()))
        .ifPresent(disk -> {
          values.put("disk.total", disk.total());
          values.put("disk.used", disk.total() - disk.free());
        });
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
