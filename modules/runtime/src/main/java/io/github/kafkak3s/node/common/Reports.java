package io.github.kafkak3s.node.common;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The output of the agent's tasks: for the {@code status} goal, for Prometheus and for the other
 * agents. A source must return at once, without waiting for a disk or the network. Thread-safe.
 */
public final class Reports {

  private final NodeProperties node;
  private final List<Consumer<Map<String, Long>>> usage = new CopyOnWriteArrayList<>();
  private final Map<String, Supplier<Number>> gauges = new ConcurrentSkipListMap<>();
  private final Map<String, Supplier<List<String>>> labeledGauges = new ConcurrentSkipListMap<>();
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
    gauges.put(name, value);
  }

  /** Adds the metric {@code kafka_node_<name>}, with the value 1 for each value of a label. */
  public void addLabeledGauge(String name, String label, Supplier<Set<String>> values) {
    labeledGauges.put(
        name,
        () -> values.get().stream()
            .map(value -> label + "=\"" + value + "\"")
            .collect(Collectors.toList()));
  }

  /** Publishes ASCII text on the {@link AgentPort}, which has no authentication. */
  public void addPage(String name, Supplier<String> text) {
    pages.put(name, text);
  }

  public void putUsage(Map<String, Long> values) {
    usage.forEach(source -> source.accept(values));
  }

  public void forEachGauge(BiConsumer<String, Number> action) {
    gauges.forEach((name, value) -> action.accept(name, value.get()));
  }

  /** Passes each gauge's name, and the labels of its series, such as {@code partition="a-0"}. */
  public void forEachLabeledGauge(BiConsumer<String, List<String>> action) {
    labeledGauges.forEach((name, series) -> action.accept(name, series.get()));
  }

  public Optional<String> findPage(String name) {
    return Optional.ofNullable(pages.get(name))
        .map(text -> AgentPort.header(node.host(), name) + text.get());
  }
}
