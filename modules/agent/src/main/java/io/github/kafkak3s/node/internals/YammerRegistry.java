package io.github.kafkak3s.node.internals;

import static io.github.kafkak3s.node.internals.Reflection.access;
import static io.github.kafkak3s.node.internals.Reflection.call;
import static io.github.kafkak3s.node.internals.Reflection.load;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** The Kafka server's registry of metrics. Unlike JMX, it does not depend on any setting. */
final class YammerRegistry {
  private static final String PACKAGE = "com.yammer.metrics.core.";

  interface MetricListener {
    void accept(Object metric) throws IOException, InterruptedException;
  }

  private YammerRegistry() {}

  private static Object registry() {
    return access(() -> load("org.apache.kafka.server.metrics.KafkaYammerMetrics")
        .getMethod("defaultRegistry")
        .invoke(null));
  }

  private static Map<?, ?> allMetrics() {
    return (Map<?, ?>) call(registry(), "allMetrics");
  }

  /** Looks up a metric by its name in JMX, which is the only part of a key that is compared. */
  private static Optional<Object> find(String beanName) {
    Object key = access(() -> load(PACKAGE + "MetricName")
        .getConstructor(String.class, String.class, String.class, String.class, String.class)
        .newInstance("", "", "", null, beanName));
    return Optional.ofNullable(allMetrics().get(key));
  }

  static Optional<Long> readGauge(String beanName) {
    return find(beanName).map(YammerRegistry::valueOf);
  }

  private static long valueOf(Object gauge) {
    return ((Number) access(() -> load(PACKAGE + "Gauge").getMethod("value").invoke(gauge)))
        .longValue();
  }

  /** Returns the sum of the gauges that have a name, with any tags. */
  static Optional<Long> sumGauges(String beanName) {
    return allMetrics().entrySet().stream()
        .filter(metric -> metric.getKey().toString().startsWith(beanName))
        .map(metric -> valueOf(metric.getValue()))
        .reduce(Long::sum);
  }

  /** Returns the events of a meter, a histogram or a timer, if Kafka has created it. */
  static Optional<Long> readCount(String beanName) {
    return find(beanName).map(metric -> (Long) call(metric, "count"));
  }

  /** Returns the total of a histogram or a timer, if Kafka has created it. */
  static Optional<Long> readSum(String beanName) {
    return find(beanName).map(metric -> Math.round((Double) call(metric, "sum")));
  }

  /** Calls a listener once, in the thread that creates the first metric of a type. */
  static void onFirstMetricOf(String type, MetricListener listener) {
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
    Class<?> listenerType = load(PACKAGE + "MetricsRegistryListener");
    Object proxy = Proxy.newProxyInstance(
        listenerType.getClassLoader(), new Class<?>[] {listenerType}, handler);
    call(registry(), "addListener", listenerType, proxy);
  }

  /** Returns the {@code BrokerServer}, or empty if this JVM has not created one. */
  static Optional<Object> findBrokerServer() {
    return find("kafka.server:type=KafkaServer,name=BrokerState")
        .map(gauge -> Reflection.findOwner(gauge, "BrokerServer"));
  }
}
