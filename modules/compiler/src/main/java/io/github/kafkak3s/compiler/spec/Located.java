package io.github.kafkak3s.compiler.spec;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A value with its source location.
 *
 * @param <T> the value's type
 * @param value the value
 * @param location the value's location or, for a default, the location of the enclosing map
 * @param isExplicit true if the value is in the file, false for a default
 */
public record Located<T>(T value, SourceLocation location, boolean isExplicit) {
  /** Returns a value that is written in the file at the given location. */
  public static <T> Located<T> at(SourceLocation location, T value) {
    return new Located<>(value, location, true);
  }

  /** Strips the source locations from a list. */
  public static <T> List<T> withoutLocations(List<Located<T>> located) {
    List<T> values = new ArrayList<>(located.size());
    for (Located<T> each : located) {
      values.add(each.value());
    }
    return List.copyOf(values);
  }

  /**
   * Strips the source locations from a map and sorts it by key, since file order is not
   * significant.
   */
  public static <T> Map<String, T> withoutLocations(Map<String, Located<T>> located) {
    Map<String, T> values = new TreeMap<>();
    for (Map.Entry<String, Located<T>> entry : located.entrySet()) {
      values.put(entry.getKey(), entry.getValue().value());
    }
    return values;
  }
}
