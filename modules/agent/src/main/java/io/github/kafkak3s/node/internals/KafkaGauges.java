package io.github.kafkak3s.node.internals;

import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/** Reads the gauges of the Kafka server in this JVM. A result is empty if Kafka lacks the gauge. */
public final class KafkaGauges {

  private KafkaGauges() {}

  public static Optional<Long> producerIds() {
    return YammerRegistry.readGauge("kafka.server:type=ReplicaManager,name=ProducerIdCount");
  }

  public static Optional<Long> partitionsUnderMinIsr() {
    return YammerRegistry.readGauge(
        "kafka.server:type=ReplicaManager,name=UnderMinIsrPartitionCount");
  }

  public static Optional<Long> offlineLogDirectories() {
    return YammerRegistry.readGauge("kafka.log:type=LogManager,name=OfflineLogDirectoryCount");
  }

  public static boolean isActiveController() {
    return YammerRegistry.readGauge(
            "kafka.controller:type=KafkaController,name=ActiveControllerCount")
        .equals(Optional.of(1L));
  }

  /**
   * Returns the open connections. They come from JMX, which {@code metric.reporters} can turn off,
   * so they must only be reported, and never decide anything.
   */
  public static Map<String, Long> connectionsByListener() {
    MBeanServer server = ManagementFactory.getPlatformMBeanServer();
    Map<String, Long> counts = new HashMap<>();
    try {
      ObjectName processors =
          new ObjectName("kafka.server:type=socket-server-metrics,listener=*,networkProcessor=*");
      for (ObjectName name : server.queryNames(processors, null)) {
        Number count = (Number) server.getAttribute(name, "connection-count");
        counts.merge(name.getKeyProperty("listener"), count.longValue(), Long::sum);
      }
      return counts;
    } catch (JMException e) {
      return Map.of();
    }
  }
}
