package io.github.kafkak3s.node;

import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads the metrics of the Kafka server in this JVM. A result is empty if Kafka lacks the metric.
 */
final class KafkaGauges {
  /** A gauge refers to its log through at most this many wrappers and lambdas. */
  private static final int MAX_DEPTH = 3;

  private KafkaGauges() {}

  static Map<String, Long> connectionsByListener() {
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

  static Optional<Long> producerIds() {
    try {
      ObjectName name = new ObjectName("kafka.server:type=ReplicaManager,name=ProducerIdCount");
      Number count =
          (Number) ManagementFactory.getPlatformMBeanServer().getAttribute(name, "Value");
      return Optional.of(count.longValue());
    } catch (JMException e) {
      return Optional.empty();
    }
  }

  /**
   * Returns the producer ids of each topic. Kafka has no such metric, and a DescribeProducers
   * request would copy every id into a heap that may be almost full. So this method reaches each
   * partition's log through one of its gauges, by reflection.
   */
  static Map<String, Long> producerIdsByTopic() {
    Map<String, Long> counts = new HashMap<>();
    try {
      for (Map.Entry<?, ?> metric : ((Map<?, ?>) call(registry(), "allMetrics")).entrySet()) {
        if (call(metric.getKey(), "getName").equals("LogEndOffset")) {
          Optional<Object> log = findLog(metric.getValue(), MAX_DEPTH);
          if (log.isPresent()) {
            TopicPartition partition = (TopicPartition) call(log.get(), "topicPartition");
            Number count = (Number) call(log.get(), "producerIdCount");
            counts.merge(partition.topic(), count.longValue(), Long::sum);
          }
        }
      }
      return counts;
    } catch (ReflectiveOperationException | ClassCastException e) {
      return Map.of();
    }
  }

  private static Optional<Object> findLog(Object object, int depth) throws IllegalAccessException {
    if (object == null || depth < 0) {
      return Optional.empty();
    }
    if (object.getClass().getName().endsWith(".UnifiedLog")) {
      return Optional.of(object);
    }
    for (Field field : object.getClass().getDeclaredFields()) {
      if (!Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
        Optional<Object> log = findLog(field.get(object), depth - 1);
        if (log.isPresent()) {
          return log;
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the Yammer {@code MetricsRegistry} of the Kafka server. */
  static Object registry() throws ReflectiveOperationException {
    return Class.forName("org.apache.kafka.server.metrics.KafkaYammerMetrics")
        .getMethod("defaultRegistry")
        .invoke(null);
  }

  static Object call(Object target, String getter) throws ReflectiveOperationException {
    return target.getClass().getMethod(getter).invoke(target);
  }
}
