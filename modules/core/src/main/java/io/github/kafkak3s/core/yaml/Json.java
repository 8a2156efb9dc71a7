package io.github.kafkak3s.core.yaml;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Builds JSON or YAML objects that preserve field order. */
public final class Json {
  private Json() {}

  /** Returns an ordered map from alternating names and values. */
  public static Map<String, Object> object(Object... fields) {
    Map<String, Object> object = new LinkedHashMap<>();
    for (int i = 0; i < fields.length; i += 2) {
      object.put((String) fields[i], fields[i + 1]);
    }
    return object;
  }

  /**
   * Returns a map whose order is the same in every JVM: an ordered map as it is, and any other map
   * sorted by key.
   */
  public static <K, V> Map<K, V> inStableOrder(Map<K, V> map) {
    boolean isOrdered = map instanceof LinkedHashMap || map instanceof SortedMap;
    return isOrdered || map.size() < 2 ? map : new TreeMap<>(map);
  }
}
