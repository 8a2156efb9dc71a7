package io.github.kafkak3s.core.kafka;

import java.util.Map;

/**
 * A broker's config with the defaults of its Kafka release. Invalid numbers are reported elsewhere
 * and treated as unset here.
 */
public record BrokerConfig(Map<String, String> written, OptionCatalogue catalogue) {
  /** Returns a property's value or default, or an empty string if it has neither. */
  public String text(String name) {
    return written.containsKey(name) ? written.get(name).strip() : catalogue.defaultOf(name);
  }

  /** Returns the value of a numeric property that has a default. */
  public long number(String name) {
    return number(written, name, Long.parseLong(catalogue.defaultOf(name)));
  }

  /** Returns a topic's value of a numeric property, falling back to the broker's. */
  public long number(Map<String, String> topic, String name) {
    KafkaOption option = catalogue.option(OptionKind.TOPIC, name).orElseThrow();
    return number(
        topic,
        name,
        name.equals("retention.ms")
            ? retentionMillis()
            : number(option.brokerName().orElseThrow()));
  }

  private static long number(Map<String, String> options, String name, long fallback) {
    try {
      return options.containsKey(name) ? Long.parseLong(options.get(name).strip()) : fallback;
    } catch (NumberFormatException e) {
      return fallback;
    }
  }

  /**
   * Returns the retention time from the most precise property that is set; negative means
   * unlimited.
   */
  public long retentionMillis() {
    long hours = number("log.retention.hours");
    long minutes = number(written, "log.retention.minutes", hours < 0 ? -1 : hours * 60);
    return number(written, "log.retention.ms", minutes < 0 ? -1 : minutes * 60_000);
  }

  /** Returns whether a retention time is longer than Kafka's default. */
  public boolean isLongerThanDefault(long millis) {
    return millis < 0 || millis > new BrokerConfig(Map.of(), catalogue).retentionMillis();
  }
}
