package io.github.kafkak3s.program.retention;

import static org.apache.kafka.common.config.TopicConfig.CLEANUP_POLICY_CONFIG;

import java.util.Locale;
import java.util.Map;

/**
 * The limits beyond which Kafka deletes a topic's records. A smaller amount keeps less. In the
 * build, {@code TopicRetention} computes the same amounts.
 */
public enum Limit {
  TIME("retention.ms"),
  SIZE("retention.bytes"),
  VERSIONS("min.compaction.lag.ms"),
  TOMBSTONES("delete.retention.ms"),
  REMOTE("remote.storage.enable");

  private final String property;

  Limit(String property) {
    this.property = property;
  }

  public String property() {
    return property;
  }

  /** Returns the limit's name in the state file. */
  public String token() {
    return name().toLowerCase(Locale.ROOT);
  }

  /**
   * Returns the amount that a topic keeps; {@code Long.MAX_VALUE} if this limit deletes nothing.
   */
  public long amount(Map<String, String> overrides, Map<String, String> defaults) {
    String value =
        overrides.getOrDefault(property, defaults.getOrDefault(property, "")).strip();
    if (this == REMOTE) {
      return Boolean.parseBoolean(value) ? Long.MAX_VALUE : 0;
    }
    String policy =
        overrides.getOrDefault(CLEANUP_POLICY_CONFIG, defaults.get(CLEANUP_POLICY_CONFIG));
    boolean isEnforced = policy.contains(this == TIME || this == SIZE ? "delete" : "compact");
    return isEnforced ? parseAmount(value) : Long.MAX_VALUE;
  }

  /** Parses an amount. A negative number is unlimited. */
  public static long parseAmount(String text) {
    try {
      long amount = Long.parseLong(text);
      return amount < 0 ? Long.MAX_VALUE : amount;
    } catch (NumberFormatException e) {
      return Long.MAX_VALUE; // Kafka rejects such a value, so it deletes nothing.
    }
  }
}
