package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.diagnostics.Digits;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Derives the {@code resources} and {@code heap} fields from a container's resources and JVM
 * options.
 */
final class MemoryFields {

  private static final String REQUESTS = "requests";
  private static final String LIMITS = "limits";
  private static final String MEMORY = "memory";

  private MemoryFields() {}

  /**
   * Fills in missing resource requests and limits. A missing request defaults to the limit, as in
   * Kubernetes. If there is no memory limit either, the memory request is twice the heap size. A
   * missing memory limit defaults to the request.
   */
  static Map<String, Map<String, Object>> fillInMissingResources(
      Map<String, Map<String, String>> resources, String heap) {
    Map<String, String> requests = new LinkedHashMap<>(resources.getOrDefault(REQUESTS, Map.of()));
    Map<String, String> limits = new LinkedHashMap<>(resources.getOrDefault(LIMITS, Map.of()));
    limits.forEach(requests::putIfAbsent);
    if (!requests.containsKey(MEMORY) && !heap.isEmpty()) {
      long twice = 2L * Digits.parseOrMinusOne(heap.substring(0, heap.length() - 1), 9);
      requests.put(MEMORY, twice + (heap.endsWith("g") ? "Gi" : "Mi"));
    }
    if (requests.containsKey(MEMORY)) {
      limits.putIfAbsent(MEMORY, requests.get(MEMORY));
    }
    Map<String, Map<String, Object>> complete = new LinkedHashMap<>();
    complete.put(REQUESTS, parseAmounts(requests));
    complete.put(LIMITS, parseAmounts(limits));
    complete.values().removeIf(Map::isEmpty);
    return complete;
  }

  private static Map<String, Object> parseAmounts(Map<String, String> amounts) {
    Map<String, Object> typed = new LinkedHashMap<>();
    amounts.forEach((name, amount) -> typed.put(name, KafkaYamlComposer.parseScalar(amount)));
    return typed;
  }
}
