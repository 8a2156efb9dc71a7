package io.github.kafkak3s.core.kafka;

import java.util.Map;

/**
 * A broker's config with the defaults of its Kafka release. Invalid numbers are reported elsewhere
 * and treated as unset here.
 */
public record BrokerConfig(Map<String, String> explicitValues, OptionCatalogue catalogue) {
  /** Returns a property's value or default, or an empty string if it has neither. */
  public String stringValue(String name) {
    return explicitValues.containsKey(name)
        ? explicitValues.get(name).strip()
        : catalogue.defaultOf(name);
  }

  /** Returns the value of a numeric property that has a default. */
  public long longValue(String name) {
    return longValue(explicitValues, name, Long.parseLong(catalogue.defaultOf(name)));
  }

  /** Returns a topic's value of a numeric property, falling back to the broker's. */
  public long longValue(Map<String, String> topic, String name) {
    KafkaOption option = catalogue.findProperty(OptionScope.TOPIC, name).orElseThrow();
    return longValue(
        topic,
        name,
        name.equals("retention.ms")
            ? retentionMillis()
            : longValue(option.brokerPropertyName().orElseThrow()));
  }

  private static long longValue(Map<String, String> options, String name, long fallback) {
    try {
      return options.containsKey(name) ? Long.parseLong(options.get(name).strip()) : fallback;
    } catch (NumberFormatException e) {
      return fallback;
    }
  }

  /**
   * Returns the retention time in milliseconds, from the most precise property that is set. A
   * negative value means unlimited.
   */
  public long retentionMillis() {
    long hours = longValue("log.retention.hours");
    long minutes = longValue(explicitValues, "log.retention.minutes", hours < 0 ? -1 : hours * 60);
    return longValue(explicitValues, "log.retention.ms", minutes < 0 ? -1 : minutes * 60_000);
  }

  /** Returns whether a retention time is longer than Kafka's default. */
  public boolean exceedsDefaultRetention(long millis) {
    return millis < 0 || millis > new BrokerConfig(Map.of(), catalogue).retentionMillis();
  }
}
