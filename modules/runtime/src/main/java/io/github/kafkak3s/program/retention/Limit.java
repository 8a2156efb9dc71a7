package io.github.kafkak3s.program.retention;

import static org.apache.kafka.common.config.TopicConfig.CLEANUP_POLICY_CONFIG;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The limits beyond which Kafka deletes a topic's records. A smaller amount keeps less. In the
 * build, {@code TopicRetention} computes the same amounts.
 */
public enum Limit {
  TIME("retention.ms", "the records older than the declared retention"),
  SIZE("retention.bytes", "the records beyond the declared size"),
  VERSIONS("min.compaction.lag.ms", "older values of each key"),
  TOMBSTONES("delete.retention.ms", "old tombstones"),
  REMOTE("remote.storage.enable", "the records in tiered storage");

  /** The amount of a limit that deletes nothing. */
  public static final long UNLIMITED = Long.MAX_VALUE;

  /** The config properties on which the amounts depend, with the cleanup policy last. */
  public static final List<String> PROPERTIES = Stream.concat(
          Stream.of(values()).map(Limit::property), Stream.of(CLEANUP_POLICY_CONFIG))
      .collect(Collectors.toUnmodifiableList());

  /** The overrides with which nothing expires or is compacted. */
  public static final Map<String, String> KEEP_EVERYTHING =
      Map.of(CLEANUP_POLICY_CONFIG, "delete", TIME.property, "-1", SIZE.property, "-1");

  private final String property;
  private final String deletedRecords;

  Limit(String property, String deletedRecords) {
    this.property = property;
    this.deletedRecords = deletedRecords;
  }

  /** Returns a new sorted map of the overrides that are among the {@link #PROPERTIES}. */
  public static Map<String, String> settingsIn(Map<String, String> overrides) {
    Map<String, String> settings = new TreeMap<>(overrides);
    settings.keySet().retainAll(PROPERTIES);
    return settings;
  }

  /** Returns whether nothing in a topic expires or is compacted. */
  public static boolean keepsEverything(
      Map<String, String> overrides, Map<String, String> defaults) {
    return Stream.of(TIME, SIZE, VERSIONS)
        .allMatch(limit -> limit.amount(overrides, defaults) == UNLIMITED);
  }

  /** Describes the records that a lower amount deletes. */
  public String deletedRecords() {
    return deletedRecords;
  }

  public String property() {
    return property;
  }

  /** Returns the limit's name in the state file. */
  public String token() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the amount that a topic keeps; {@link #UNLIMITED} if this limit deletes nothing. */
  public long amount(Map<String, String> overrides, Map<String, String> defaults) {
    String value =
        overrides.getOrDefault(property, defaults.getOrDefault(property, "")).strip();
    if (this == REMOTE) {
      return Boolean.parseBoolean(value) ? UNLIMITED : 0;
    }
    return isEnforced(overrides, defaults) ? parseAmount(value) : UNLIMITED;
  }

  /** Returns whether a topic's cleanup policy uses this limit. */
  public boolean isEnforced(Map<String, String> overrides, Map<String, String> defaults) {
    return overrides
        .getOrDefault(CLEANUP_POLICY_CONFIG, defaults.get(CLEANUP_POLICY_CONFIG))
        .contains(isCompaction() ? "compact" : "delete");
  }

  boolean isCompaction() {
    return this == VERSIONS || this == TOMBSTONES;
  }

  /** Returns an amount as Kafka and the state file write it. */
  public static String formatAmount(long amount) {
    return amount == UNLIMITED ? "-1" : Long.toString(amount);
  }

  /** Parses an amount. A negative number is unlimited. */
  public static long parseAmount(String text) {
    try {
      long amount = Long.parseLong(text);
      return amount < 0 ? UNLIMITED : amount;
    } catch (NumberFormatException e) {
      return UNLIMITED; // Kafka rejects such a value, so it deletes nothing.
    }
  }
}
