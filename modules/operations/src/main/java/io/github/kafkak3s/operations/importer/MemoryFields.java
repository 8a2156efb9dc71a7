package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.kafka.HeapSize;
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

  /** Returns the {@code heap} field for JVM options, or an empty string if they set no size. */
  static String heapOf(String jvmOptions) {
    long mebibytes = HeapSize.explicitMaxMebibytes(jvmOptions).orElse(0);
    if (mebibytes <= 0) {
      return "";
    }
    return mebibytes % 1024 == 0 ? mebibytes / 1024 + "g" : mebibytes + "m";
  }

  /** Returns whether JVM options set the heap size and nothing else. */
  static boolean setsOnlyHeap(String jvmOptions) {
    return !heapOf(jvmOptions).isEmpty()
        && jvmOptions.replaceAll("-Xm[sx]\\w+", "").isBlank();
  }
}
