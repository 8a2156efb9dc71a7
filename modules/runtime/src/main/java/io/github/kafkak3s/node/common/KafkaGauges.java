package io.github.kafkak3s.node.common;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/**
 * Reads the metrics of the Kafka server in this JVM. A result is empty if Kafka lacks the metric.
 */
public final class KafkaGauges {
  /** A gauge refers to its owner through at most this many wrappers and lambdas. */
  private static final int MAX_DEPTH = 3;

  /** Receives a Yammer metric. */
  public interface MetricListener {
    void accept(Object metric)
        throws IOException, InterruptedException, ReflectiveOperationException;
  }

  private KafkaGauges() {}

  /** Calls a listener once, in the thread that creates the first metric of a type. */
  public static void onFirstMetricOf(String type, MetricListener listener)
      throws ReflectiveOperationException {
    AtomicBoolean hasRun = new AtomicBoolean();
    InvocationHandler handler = (proxy, method, arguments) -> {
      if (method.getDeclaringClass() == Object.class) {
        return method.invoke(listener, arguments);
      }
      if (call(arguments[0], "getType").equals(type) && hasRun.compareAndSet(false, true)) {
        listener.accept(arguments[1]);
      }
      return null;
    };
    Class<?> listenerType = Class.forName("com.yammer.metrics.core.MetricsRegistryListener");
    Object proxy = Proxy.newProxyInstance(
        listenerType.getClassLoader(), new Class<?>[] {listenerType}, handler);
    Object registry = registry();
    registry.getClass().getMethod("addListener", listenerType).invoke(registry, proxy);
  }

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

  public static Optional<Long> producerIds() {
    return readNumber("kafka.server:type=ReplicaManager,name=ProducerIdCount", "Value");
  }

  /** Returns the offset of the last metadata record that the broker has applied, or -1. */
  public static long appliedMetadataOffset() {
    return readNumber("kafka.server:type=broker-metadata-metrics", "last-applied-record-offset")
        .orElse(-1L);
  }

  public static Optional<Long> partitionsUnderMinIsr() {
    return readNumber("kafka.server:type=ReplicaManager,name=UnderMinIsrPartitionCount", "Value");
  }

  public static boolean isQuorumLeader() {
    return read("kafka.server:type=raft-metrics", "current-state").equals(Optional.of("leader"));
  }

  private static Optional<Long> readNumber(String bean, String attribute) {
    return read(bean, attribute).map(value -> ((Number) value).longValue());
  }

  private static Optional<Object> read(String bean, String attribute) {
    try {
      MBeanServer server = ManagementFactory.getPlatformMBeanServer();
      return Optional.ofNullable(server.getAttribute(new ObjectName(bean), attribute));
    } catch (JMException e) {
      return Optional.empty();
    }
  }

  public static Map<String, Long> producerIdsByTopic() {
    Map<String, Long> counts = new HashMap<>();
    try {
      for (Map.Entry<String, List<PartitionLog>> topic : PartitionLog.byTopic().entrySet()) {
        counts.put(topic.getKey(), PartitionLog.countProducerIds(topic.getValue()));
      }
      return counts;
    } catch (ReflectiveOperationException | ClassCastException e) {
      return Map.of();
    }
  }

  /** Returns the Yammer {@code MetricsRegistry} of the Kafka server. */
  private static Object registry() throws ReflectiveOperationException {
    return Class.forName("org.apache.kafka.server.metrics.KafkaYammerMetrics")
        .getMethod("defaultRegistry")
        .invoke(null);
  }

  public static Object call(Object target, String getter) throws ReflectiveOperationException {
    return target.getClass().getMethod(getter).invoke(target);
  }

  /** Returns the {@code BrokerServer}, which one of its gauges refers to. */
  public static Optional<Object> findBrokerServer() throws ReflectiveOperationException {
    for (Map.Entry<?, ?> metric : ((Map<?, ?>) call(registry(), "allMetrics")).entrySet()) {
      if (call(metric.getKey(), "getName").equals("BrokerState")) {
        return findOwner(metric.getValue(), "BrokerServer");
      }
    }
    return Optional.empty();
  }

  /** Returns the object of a class to which a gauge refers. */
  public static Optional<Object> findOwner(Object gauge, String simpleClassName)
      throws IllegalAccessException {
    return findOwner(gauge, "." + simpleClassName, MAX_DEPTH);
  }

  private static Optional<Object> findOwner(Object object, String classSuffix, int depth)
      throws IllegalAccessException {
    if (object == null || depth < 0) {
      return Optional.empty();
    }
    if (object.getClass().getName().endsWith(classSuffix)) {
      return Optional.of(object);
    }
    for (Field field : object.getClass().getDeclaredFields()) {
      if (!Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
        Optional<Object> owner = findOwner(field.get(object), classSuffix, depth - 1);
        if (owner.isPresent()) {
          return owner;
        }
      }
    }
    return Optional.empty();
  }
}
