package io.github.kafkak3s.core.kafka;

import java.util.List;
import java.util.Locale;

/**
 * The limits beyond which Kafka deletes a topic's records. Each has an amount, and a smaller amount
 * keeps less. The local retention of a tiered topic is not such a limit, because it removes only
 * segments that have been uploaded.
 */
public enum RetentionLimit {
  /** The age of a record, in milliseconds. */
  TIME("retention.ms", "retention time"),
  /** The size of a partition, in bytes. */
  SIZE("retention.bytes", "size limit per partition"),
  /** The time in milliseconds after which compaction may remove an older value of a key. */
  VERSIONS("min.compaction.lag.ms", "retention of a key's older values"),
  /** The time in milliseconds after which compaction removes a tombstone. */
  TOMBSTONES("delete.retention.ms", "retention of tombstones"),
  /** Unlimited with tiered storage, and 0 without. Disabling it deletes the uploaded segments. */
  REMOTE("remote.storage.enable", "tiered storage");

  /** The amount of a limit that deletes nothing. */
  public static final long UNLIMITED = Long.MAX_VALUE;

  private record Unit(long size, String singular, String plural) {}

  private static final List<Unit> TIME_UNITS = List.of(
      new Unit(86_400_000, "day", "days"),
      new Unit(3_600_000, "hour", "hours"),
      new Unit(60_000, "minute", "minutes"),
      new Unit(1_000, "second", "seconds"),
      new Unit(1, "ms", "ms"));
  private static final List<Unit> SIZE_UNITS = List.of(
      new Unit(1L << 40, "TiB", "TiB"),
      new Unit(1L << 30, "GiB", "GiB"),
      new Unit(1_000_000_000, "GB", "GB"),
      new Unit(1L << 20, "MiB", "MiB"),
      new Unit(1_000_000, "MB", "MB"),
      new Unit(1, "byte", "bytes"));

  private final String property;
  private final String label;

  RetentionLimit(String property, String label) {
    this.property = property;
    this.label = label;
  }

  /** Returns the topic config property that sets the amount. */
  public String property() {
    return property;
  }

  /** Returns the topic config properties on which the amount depends. */
  public List<String> properties() {
    return this == REMOTE ? List.of(property) : List.of(property, TopicRetention.CLEANUP_POLICY);
  }

  /** Returns whether the limit has no effect on a topic that is only compacted. */
  public boolean needsDeletePolicy() {
    return this == TIME || this == SIZE;
  }

  /** Returns the limit's name in messages. */
  public String label() {
    return label;
  }

  /** Returns the limit's name in the provisioner's state file. */
  public String token() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns an amount in the largest unit that expresses it exactly, such as "36 hours". */
  public String describe(long amount) {
    if (this == REMOTE) {
      return amount == 0 ? "disabled" : "enabled";
    }
    if (amount == UNLIMITED) {
      return "unlimited";
    }
    for (Unit unit : this == SIZE ? SIZE_UNITS : TIME_UNITS) {
      if (amount > 0 && amount % unit.size() == 0) {
        return amount / unit.size() + " "
            + (amount == unit.size() ? unit.singular() : unit.plural());
      }
    }
    return this == VERSIONS ? "0 (compacted)" : "0";
  }
}
