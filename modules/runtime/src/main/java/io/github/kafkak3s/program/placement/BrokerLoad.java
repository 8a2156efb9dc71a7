package io.github.kafkak3s.program.placement;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/** Counts replicas, or preferred leaders, per broker: for each topic and in total. */
final class BrokerLoad {
  private final Map<String, Map<Integer, Integer>> byTopic = new HashMap<>();
  private final Map<Integer, Integer> total = new HashMap<>();

  void add(String topic, int broker, int count) {
    byTopic.computeIfAbsent(topic, name -> new HashMap<>()).merge(broker, count, Integer::sum);
    total.merge(broker, count, Integer::sum);
  }

  int countFor(String topic, int broker) {
    return byTopic.getOrDefault(topic, Map.of()).getOrDefault(broker, 0);
  }

  int total(int broker) {
    return total.getOrDefault(broker, 0);
  }

  /**
   * Returns a comparator that puts the least loaded broker first. It compares the brokers' counts
   * for the given topic, then their totals.
   */
  Comparator<Integer> leastLoadedFirst(String topic) {
    return Comparator.<Integer>comparingInt(broker -> countFor(topic, broker))
        .thenComparingInt(this::total);
  }
}
