package io.github.kafkak3s.operations.status.model;

import io.github.kafkak3s.core.kafka.KafkaOption;
import io.github.kafkak3s.core.kafka.OptionScope;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Tells the settings of a live topic from those that it inherits, or that a partition move sets.
 */
public record TopicSettings(StatusContext context) {
  /** Returns the settings of a topic that a declaration would have to list. */
  public Map<String, String> overridesOf(String topic) {
    Topics topics = context.kafka().topics();
    Map<String, String> settings = new TreeMap<>(topics.configs().getOrDefault(topic, Map.of()));
    settings.keySet().removeIf(name -> name.endsWith(".replication.throttled.replicas"));
    if (topics.scope() == Topics.ConfigScope.NON_DEFAULT) {
      settings
          .entrySet()
          .removeIf(each -> inheritedValues(each.getKey()).stream()
              .anyMatch(value -> areEqual(value, each.getValue())));
    }
    return settings;
  }

  /** Returns a topic's own value of a setting, or else the brokers' default. */
  public Optional<String> effectiveValue(String topic, String setting) {
    Map<String, String> own = context.kafka().topics().configs().getOrDefault(topic, Map.of());
    return Optional.ofNullable(own.get(setting))
        .or(() -> inheritedValues(setting).stream().findFirst());
  }

  /** Returns the brokers' defaults for a topic setting, dynamic defaults first. */
  public List<String> inheritedValues(String setting) {
    List<String> values = new ArrayList<>();
    for (KafkaNode broker : context.committed().brokers()) {
      broker
          .declaredConfig()
          .catalogue()
          .findProperty(OptionScope.TOPIC, setting)
          .flatMap(KafkaOption::brokerPropertyName)
          .ifPresent(property -> dynamicValue(property)
              .or(() -> staticValue(broker, property))
              .ifPresent(values::add));
    }
    return values;
  }

  private Optional<String> dynamicValue(String property) {
    return context.kafka().brokers().dynamicSettings().stream()
        .filter(each -> each.name().equals(property))
        .map(DynamicBrokerSetting::value)
        .findFirst();
  }

  /** Kafka falls back from {@code log.retention.ms} and {@code log.roll.ms} to larger units. */
  private static Optional<String> staticValue(KafkaNode broker, String property) {
    return broker
        .effectiveConfig()
        .value(property)
        .filter(value -> !value.isEmpty())
        .or(() -> toMillis(broker, property.replace(".ms", ".minutes"), TimeUnit.MINUTES))
        .or(() -> toMillis(broker, property.replace(".ms", ".hours"), TimeUnit.HOURS));
  }

  private static Optional<String> toMillis(KafkaNode broker, String property, TimeUnit unit) {
    return broker
        .effectiveConfig()
        .value(property)
        .filter(value -> value.matches("-?[0-9]{1,10}"))
        .map(value -> Long.toString(Math.max(-1, unit.toMillis(Long.parseLong(value)))));
  }

  /**
   * Returns whether a declared config value equals a live value. Kafka normalizes values, so
   * {@code 0.50} equals {@code 0.5}.
   */
  public static boolean areEqual(String declared, String live) {
    try {
      return new BigDecimal(declared).compareTo(new BigDecimal(live)) == 0;
    } catch (NumberFormatException e) {
      return declared.equalsIgnoreCase(live);
    }
  }
}
