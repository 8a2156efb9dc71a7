package io.github.kafkak3s.program.retention;

import static org.apache.kafka.common.config.TopicConfig.CLEANUP_POLICY_CONFIG;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Chooses the retention of a restored topic. A restore never makes a topic keep less, because only
 * the provisioner knows whether a commit has requested that.
 */
public final class LongerRetention {
  /** The config properties that {@link #merge} can take from the earlier config. */
  public static final List<String> PROPERTIES = List.of(
      CLEANUP_POLICY_CONFIG,
      Limit.TIME.property(),
      Limit.SIZE.property(),
      Limit.VERSIONS.property(),
      Limit.TOMBSTONES.property());

  private LongerRetention() {}

  /**
   * Returns the declared overrides, with each earlier setting that keeps more.
   *
   * @param defaults the brokers' defaults for the {@link #PROPERTIES}
   */
  public static Map<String, String> merge(
      Map<String, String> declared, Map<String, String> earlier, Map<String, String> defaults) {
    Map<String, String> merged = new TreeMap<>(declared);
    for (String name : PROPERTIES) {
      String inherited = defaults.get(name);
      if (keepsLess(
          name, declared.getOrDefault(name, inherited), earlier.getOrDefault(name, inherited))) {
        merged.compute(name, (key, value) -> earlier.get(key));
      }
    }
    return merged;
  }

  public static boolean keepsLess(String property, String value, String other) {
    if (property.equals(CLEANUP_POLICY_CONFIG)) {
      return Stream.of("delete", "compact")
          .anyMatch(policy -> value.contains(policy) && !other.contains(policy));
    }
    return Limit.parseAmount(value.strip()) < Limit.parseAmount(other.strip());
  }
}
