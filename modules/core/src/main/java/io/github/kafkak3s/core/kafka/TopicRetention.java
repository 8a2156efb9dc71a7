package io.github.kafkak3s.core.kafka;

import static io.github.kafkak3s.core.kafka.RetentionLimit.REMOTE;
import static io.github.kafkak3s.core.kafka.RetentionLimit.SIZE;
import static io.github.kafkak3s.core.kafka.RetentionLimit.TIME;
import static io.github.kafkak3s.core.kafka.RetentionLimit.TOMBSTONES;
import static io.github.kafkak3s.core.kafka.RetentionLimit.UNLIMITED;
import static io.github.kafkak3s.core.kafka.RetentionLimit.VERSIONS;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The effective retention of a topic: its own settings on top of the brokers' defaults. In the
 * cluster, {@code provision.Limit} computes the same amounts.
 *
 * @param values the value of each of the {@link #PROPERTIES}, sorted by name
 */
public record TopicRetention(Map<String, String> values) {
  public static final String CLEANUP_POLICY = "cleanup.policy";

  /** Kafka's defaults, which are the same in all supported releases. */
  public static final TopicRetention KAFKA_DEFAULTS = new TopicRetention(Map.of(
      CLEANUP_POLICY,
      "delete",
      TIME.property(),
      "604800000",
      SIZE.property(),
      "-1",
      VERSIONS.property(),
      "0",
      TOMBSTONES.property(),
      "86400000",
      REMOTE.property(),
      "false"));

  /** The topic config properties that decide which records are kept. */
  public static final Set<String> PROPERTIES = KAFKA_DEFAULTS.values().keySet();

  /** The broker property that supplies the default of each topic property. */
  public static final Map<String, String> BROKER_PROPERTIES = Map.of(
      CLEANUP_POLICY,
      "log.cleanup.policy",
      TIME.property(),
      "log.retention.ms",
      SIZE.property(),
      "log.retention.bytes",
      VERSIONS.property(),
      "log.cleaner.min.compaction.lag.ms",
      TOMBSTONES.property(),
      "log.cleaner.delete.retention.ms");

  /** A change of a limit's amount. */
  public record Change(RetentionLimit limit, long before, long after) {
    public boolean keepsLess() {
      return after < before;
    }

    public String describeBefore() {
      return limit.describe(before);
    }

    public String describeAfter() {
      return limit.describe(after);
    }
  }

  public TopicRetention {
    values = Collections.unmodifiableMap(new TreeMap<>(values));
  }

  /** Returns a broker's defaults, given a lookup of its explicitly set properties. */
  public static TopicRetention ofBroker(Function<String, Optional<String>> config) {
    Map<String, String> values = new TreeMap<>();
    config
        .apply("log.retention.minutes")
        .map(time -> toMillis(time, TimeUnit.MINUTES))
        .or(() -> config.apply("log.retention.hours").map(time -> toMillis(time, TimeUnit.HOURS)))
        .ifPresent(millis -> values.put(TIME.property(), millis));
    BROKER_PROPERTIES.forEach((property, brokerProperty) -> config
        .apply(brokerProperty)
        .ifPresent(value -> values.put(property, value.replaceAll("\\s", ""))));
    return KAFKA_DEFAULTS.with(values);
  }

  private static String toMillis(String time, TimeUnit unit) {
    return formatAmount(unit.toMillis(parseAmount(time)));
  }

  /**
   * Combines the defaults of several brokers. The strictest value of each property counts, because
   * any broker can become a partition's leader, and followers delete what their leader has deleted.
   */
  public static TopicRetention strictestOf(Collection<TopicRetention> brokers) {
    return brokers.stream().distinct().reduce(TopicRetention::strictest).orElse(KAFKA_DEFAULTS);
  }

  private TopicRetention strictest(TopicRetention other) {
    Map<String, String> strictest = new TreeMap<>();
    for (RetentionLimit limit : List.of(TIME, SIZE, VERSIONS, TOMBSTONES)) {
      strictest.put(limit.property(), formatAmount(Math.min(setting(limit), other.setting(limit))));
    }
    strictest.put(
        CLEANUP_POLICY,
        Stream.of("compact", "delete")
            .filter(policy -> hasPolicy(policy) || other.hasPolicy(policy))
            .collect(Collectors.joining(",")));
    return with(strictest);
  }

  /**
   * Returns a copy with a topic's overrides. Properties that are not about retention are ignored.
   */
  public TopicRetention with(Map<String, String> overrides) {
    Map<String, String> merged = new TreeMap<>(values);
    merged.replaceAll(overrides::getOrDefault);
    return new TopicRetention(merged);
  }

  /**
   * Returns the amount of a limit, which is unlimited if the cleanup policy does not enforce it.
   */
  public long amount(RetentionLimit limit) {
    return switch (limit) {
      case TIME, SIZE -> hasPolicy("delete") ? setting(limit) : UNLIMITED;
      case VERSIONS, TOMBSTONES -> isCompacted() ? setting(limit) : UNLIMITED;
      case REMOTE -> Boolean.parseBoolean(values.get(limit.property())) ? UNLIMITED : 0;
    };
  }

  public boolean isCompacted() {
    return hasPolicy("compact");
  }

  /** Returns whether the cleanup policy enforces the limits of time and size. */
  public boolean enforcesRetention() {
    return hasPolicy("delete");
  }

  public boolean isOnlyCompacted() {
    return isCompacted() && !hasPolicy("delete");
  }

  /**
   * Returns the changed limits. Turning compaction on or off is one change, of {@code VERSIONS}.
   */
  public List<Change> changesTo(TopicRetention next) {
    boolean togglesCompaction =
        isCompacted() != next.isCompacted() && amount(VERSIONS) != next.amount(VERSIONS);
    return Stream.of(RetentionLimit.values())
        .filter(limit -> limit != TOMBSTONES || !togglesCompaction)
        .map(limit -> new Change(limit, amount(limit), next.amount(limit)))
        .filter(change -> change.before() != change.after())
        .toList();
  }

  /** Returns the changes that make Kafka delete records. */
  public List<Change> lossesTo(TopicRetention next) {
    return changesTo(next).stream().filter(Change::keepsLess).toList();
  }

  /** Returns the current values that must stay for {@code next} to keep as much, sorted by name. */
  public Map<String, String> valuesThatPreventLossesTo(TopicRetention next) {
    Map<String, String> kept = new TreeMap<>(values);
    for (String property : PROPERTIES) {
      String value = kept.remove(property);
      if (!lossesTo(next.with(kept)).isEmpty()) {
        kept.put(property, value);
      }
    }
    return kept;
  }

  /** Returns a phrase such as "kept for 7 days or up to 3 GiB per partition". */
  public String describe() {
    List<String> limits = new ArrayList<>();
    if (amount(TIME) != UNLIMITED) {
      limits.add("for " + TIME.describe(amount(TIME)));
    }
    if (amount(SIZE) != UNLIMITED) {
      limits.add("up to " + SIZE.describe(amount(SIZE)) + " per partition");
    }
    if (limits.isEmpty()) {
      return isCompacted() ? "compacted" : "kept forever";
    }
    return (isCompacted() ? "compacted and kept " : "kept ") + String.join(" or ", limits);
  }

  private boolean hasPolicy(String policy) {
    return values.get(CLEANUP_POLICY).contains(policy);
  }

  private long setting(RetentionLimit limit) {
    return parseAmount(values.get(limit.property()));
  }

  /**
   * Parses an amount. A negative number is unlimited. So is a value that the build cannot know,
   * such as a variable.
   */
  public static long parseAmount(String text) {
    try {
      long amount = Long.parseLong(text.strip());
      return amount < 0 ? UNLIMITED : amount;
    } catch (NumberFormatException e) {
      return UNLIMITED;
    }
  }

  /** Returns an amount as Kafka writes it, with -1 for unlimited. */
  public static String formatAmount(long amount) {
    return amount == UNLIMITED ? "-1" : Long.toString(amount);
  }
}
