package io.github.kafkak3s.program.retention;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The retention settings of a topic that a restore has turned off. */
public final class Suspension {
  /** The suspension of a topic that no restore has changed. */
  public static final Suspension NONE = new Suspension(Map.of(), false);

  private final Map<String, String> originals;
  private final boolean mayEnd;

  /**
   * Creates a suspension.
   *
   * @param originals the values to go back to; an empty string if the topic had no override
   * @param mayEnd whether {@code restore} has been removed from kafka.yaml
   */
  public Suspension(Map<String, String> originals, boolean mayEnd) {
    this.originals = originals;
    this.mayEnd = mayEnd;
  }

  public boolean mayEnd() {
    return mayEnd;
  }

  /** Returns the properties that are still suspended, because they were not changed by hand. */
  Set<String> propertiesIn(Map<String, String> live) {
    return originals.keySet().stream()
        .filter(name -> Objects.equals(Limit.KEEP_EVERYTHING.get(name), live.get(name)))
        .collect(Collectors.toSet());
  }

  /** Returns a new map of the overrides that a topic would have without the suspension. */
  public Map<String, String> undo(Map<String, String> live) {
    Map<String, String> overrides = new TreeMap<>(live);
    for (String name : propertiesIn(live)) {
      overrides.put(name, originals.get(name));
      overrides.remove(name, "");
    }
    return overrides;
  }
}
