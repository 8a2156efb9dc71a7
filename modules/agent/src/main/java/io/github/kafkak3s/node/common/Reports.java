package io.github.kafkak3s.node.common;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The output of the agent's tasks: for the {@code status} goal, for Prometheus and for the other
 * agents. A source must return at once, without waiting for a disk or the network. Thread-safe.
 */
public final class Reports {

  private final NodeProperties node;
  private final List<Consumer<Map<String, Long>>> usage = new CopyOnWriteArrayList<>();
  private final Map<String, Supplier<String>> gauges = new ConcurrentSkipListMap<>();
  private final Map<String, Supplier<String>> pages = new ConcurrentHashMap<>();

  public Reports(NodeProperties node) {
    this.node = node;
  }

  /** Adds a source of values for the usage report, which the {@code status} goal reads. */
  public void addUsage(Consumer<Map<String, Long>> source) {
    usage.add(source);
  }

  /** Adds the metric {@code kafka_node_<name>}. It is left out while its value is null. */
  public void addGauge(String name, Supplier<Number> value) {
    gauges.put(name, () -> {
      Number current = value.get();
      return current == null ? "" : formatGauge(name, Stream.of(" " + current));
    });
  }

  /** Adds the metric {@code kafka_node_<name>}, with the value 1 for each value of a label. */
  public void addLabeledGauge(String name, String label, Supplier<Set<String>> values) {
    Function<String, String> toSample = value -> "{" + label + "=\"" + value + "\"} 1";
    gauges.put(name, () -> formatGauge(name, values.get().stream().map(toSample)));
  }

  private static String formatGauge(String name, Stream<String> samples) {
    String metric = "kafka_node_" + name;
    return "# TYPE " + metric + " gauge\n"
        + samples.map(sample -> metric + sample + "\n").collect(Collectors.joining());
  }

  /** Publishes ASCII text on the {@link AgentPort}, which has no authentication. */
  public void addPage(String name, Supplier<String> text) {
    pages.put(name, text);
  }

  public void putUsage(Map<String, Long> values) {
    usage.forEach(source -> source.accept(values));
  }

  /** Returns a published page, or the metrics in Prometheus's text format for any other name. */
  public String page(String name) {
    if (pages.containsKey(name)) {
      return AgentPort.header(node.host(), name) + pages.get(name).get();
    }
    return gauges.values().stream().map(Supplier::get).collect(Collectors.joining());
  }
}
