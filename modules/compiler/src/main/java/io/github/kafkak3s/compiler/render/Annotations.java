package io.github.kafkak3s.compiler.render;

import io.github.kafkak3s.compiler.cluster.Metrics;
import java.util.LinkedHashMap;
import java.util.Map;

/** Helpers for adding annotations to rendered objects. */
public final class Annotations {
  private Annotations() {}

  /**
   * Returns the {@code prometheus.io} scrape annotations for a port; none if the cluster has a
   * PodMonitor.
   */
  static Map<String, String> prometheusScrapeAnnotations(Metrics metrics, int port) {
    Map<String, String> annotations = new LinkedHashMap<>();
    if (!metrics.hasPodMonitor()) {
      annotations.put("prometheus.io/scrape", "true");
      annotations.put("prometheus.io/port", Integer.toString(port));
    }
    return annotations;
  }

  /** Adds an annotation unless it is already set or the object has no metadata. */
  public static void addIfAbsent(Map<String, Object> object, String key, String value) {
    if (object.get("metadata") instanceof Map<?, ?> old) {
      Map<String, Object> metadata = copyOf(old);
      Map<String, Object> annotations =
          old.get("annotations") instanceof Map<?, ?> some ? copyOf(some) : new LinkedHashMap<>();
      annotations.putIfAbsent(key, value);
      metadata.put("annotations", annotations);
      object.put("metadata", metadata);
    }
  }

  /** Returns a shallow copy of a map with string keys. */
  static Map<String, Object> copyOf(Map<?, ?> map) {
    Map<String, Object> copy = new LinkedHashMap<>();
    for (Map.Entry<?, ?> entry : map.entrySet()) {
      copy.put((String) entry.getKey(), entry.getValue());
    }
    return copy;
  }
}
