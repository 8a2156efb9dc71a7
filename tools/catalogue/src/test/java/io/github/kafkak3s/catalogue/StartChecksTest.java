package io.github.kafkak3s.catalogue;

import static io.github.kafkak3s.catalogue.KafkaConfigs.VALID_CONFIG;
import static io.github.kafkak3s.catalogue.KafkaConfigs.kafkaAccepts;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.kafka.KafkaOption;
import io.github.kafkak3s.core.kafka.KafkaReleases;
import io.github.kafkak3s.core.kafka.OptionCatalogue;
import io.github.kafkak3s.core.kafka.OptionScope;
import io.github.kafkak3s.core.kafka.StartupConfigChecks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Varies one numeric property of a valid config at a time, and tests that the plugin's
 * cross-property checks reject exactly the values that {@code KafkaConfig} rejects.
 */
class StartChecksTest {
  private static final List<Long> TEST_VALUES = List.of(
      -2L,
      -1L,
      0L,
      1L,
      2L,
      5L,
      100L,
      1_000L,
      10_000L,
      100_000L,
      1_000_000L,
      100_000_000L,
      2_147_483_647L,
      Long.MAX_VALUE);

  /**
   * The properties that this test skips. The two ID properties have their own rules, rule KK3018
   * checks {@code replica.lag.time.max.ms}, and Kafka 4.0 removed {@code
   * offsets.commit.required.acks}.
   */
  private static final Set<String> EXCLUDED_PROPERTIES = Set.of(
      "node.id", "broker.id", "replica.lag.time.max.ms", "offsets.commit.required.acks");

  private final OptionCatalogue catalogue =
      OptionCatalogue.of(KafkaReleases.find(System.getProperty("kafka")).orElseThrow());

  @Test
  void rejectsSameValuesAsKafka() {
    assertTrue(kafkaAccepts(VALID_CONFIG));
    List<String> wrong = new ArrayList<>();
    int refused = 0;
    for (KafkaOption option : catalogue.options(OptionScope.BROKER)) {
      for (Long number : TEST_VALUES) {
        String text = number.toString();
        if (!option.isNumber() || EXCLUDED_PROPERTIES.contains(option.name()) || option.findProblem(text).isPresent()) {
          continue;
        }
        Map<String, String> options = new HashMap<>(VALID_CONFIG);
        options.put(option.name(), text);
        boolean accepts = kafkaAccepts(options);
        refused += accepts ? 0 : 1;
        if (accepts != StartupConfigChecks.findFailures(
                catalogue.release(), name -> numericValueOf(options, name), options::containsKey)
            .isEmpty()) {
          wrong.add(option.name() + "=" + text + (accepts ? " is accepted" : " is refused"));
        }
      }
    }
    assertEquals(List.of(), wrong);
    assertTrue(refused > 50, refused + " refused");
  }

  /** A group's timeouts can conflict with each other only after their bounds were widened. */
  @Test
  void rejectsSameGroupTimeoutsAsKafka() {
    List<String> wrong = new ArrayList<>();
    for (String group : List.of("group.consumer.", "group.share.", "group.streams.")) {
      for (String name : List.of("session.timeout.ms", "heartbeat.interval.ms")) {
        for (String value : List.of("1000", "5000", "5001", "44999", "45000", "100000")) {
          Map<String, String> options = new HashMap<>(VALID_CONFIG);
          for (String bound : List.of("", "min.", "max.")) {
            options.put(group + bound + name, value);
          }
          boolean passes = StartupConfigChecks.findFailures(
                  catalogue.release(), each -> numericValueOf(options, each), options::containsKey)
              .isEmpty();
          if (passes != kafkaAccepts(options)) {
            wrong.add(group + name + "=" + value);
          }
        }
      }
    }
    assertEquals(List.of(), wrong);
  }

  private Optional<Long> numericValueOf(Map<String, String> options, String name) {
    String text = options.getOrDefault(
        name, catalogue.findBrokerProperty(name).flatMap(KafkaOption::defaultValue).orElse(""));
    return text.matches("-?[0-9]+") ? Optional.of(Long.parseLong(text)) : Optional.empty();
  }
}
