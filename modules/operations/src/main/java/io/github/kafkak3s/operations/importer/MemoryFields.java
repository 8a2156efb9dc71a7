package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.diagnostics.Digits;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Derives the {@code resources} and {@code heap} fields from a container's resources and JVM
 * options.
 */
final class MemoryFields {
  /** The variable from which Kafka's start script takes the heap options. */
  static final String HEAP_VARIABLE = "KAFKA_HEAP_OPTS";

  private static final String REQUESTS = "requests";
  private static final String LIMITS = "limits";
  private static final String MEMORY = "memory";
  private static final Pattern HEAP_SIZE_OPTION =
      Pattern.compile("(?:^|\\s)-Xmx([0-9]{1,9})([kKmMgG])(?=\\s|$)");

  private MemoryFields() {}

  /**
   * Returns the maximum heap size in the given JVM options, in the format of the {@code heap}
   * field, or an empty string if it is not set.
   */
  static String parseMaxHeap(String jvmOptions) {
    Matcher matcher = HEAP_SIZE_OPTION.matcher(jvmOptions);
    String heap = "";
    while (matcher.find()) {
      boolean isKibi = matcher.group(2).equalsIgnoreCase("k");
      heap = isKibi
          ? Digits.parseOrMinusOne(matcher.group(1), 9) / 1024 + "m"
          : matcher.group(1) + matcher.group(2).toLowerCase(Locale.ROOT);
    }
    return heap;
  }

  /** Returns whether JVM options set the heap size and nothing else. */
  static boolean setsOnlyHeap(String jvmOptions) {
    return !parseMaxHeap(jvmOptions).isEmpty()
        && jvmOptions.replaceAll("-Xm[sx]\\w+", "").isBlank();
  }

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
