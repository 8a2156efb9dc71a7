package io.github.kafkak3s.core.yaml;

import java.util.LinkedHashMap;
import java.util.Map;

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
}
