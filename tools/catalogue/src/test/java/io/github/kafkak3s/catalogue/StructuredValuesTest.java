package io.github.kafkak3s.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.kafka.KafkaOption;
import io.github.kafkak3s.core.kafka.KafkaReleases;
import io.github.kafkak3s.core.kafka.OptionCatalogue;
import io.github.kafkak3s.core.kafka.OptionScope;
import io.github.kafkak3s.core.kafka.StructuredValues;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Varies each string and list property of a valid config, and tests that the plugin rejects exactly
 * the values that {@code KafkaConfig} rejects. It fails if a release parses a new property.
 */
class StructuredValuesTest {

  private static final String LOG_DIRECTORY = KafkaConfigs.VALID_CONFIG.get("log.dirs");

  private static final List<String> TEST_VALUES = List.of(
      "", "many", "*", "a,a", "a,b", "a:1", "a:1,", ",a:1", "a : 1 , b:2", "a:", ":1", "a:-1", "a:1k",
      "a:2147483648", "a/16:1", "a*:1", "a b:1", "a:1;b:2", "a=1", "fd00::1:5", "[fd00::1]:5", "classic",
      "consumer", "consumer,classic", "range", "Range", "uniform,range", "simple", "sticky", "debug", "WARN",
      LOG_DIRECTORY, LOG_DIRECTORY + ",*", LOG_DIRECTORY + "/");

  /** The properties about listeners and the quorum, which kafka.yaml cannot set. */
  private static final Set<String> EXCLUDED_PROPERTIES = Set.of(
      "advertised.listeners",
      "control.plane.listener.name",
      "controller.listener.names",
      "controller.quorum.bootstrap.servers",
      "controller.quorum.voters",
      "early.start.listeners",
      "inter.broker.listener.name",
      "listener.security.protocol.map",
      "listeners",
      "log.dirs",
      "process.roles");

  @Test
  void rejectsSameValuesAsKafka() {
    OptionCatalogue catalogue =
        OptionCatalogue.of(KafkaReleases.find(System.getProperty("kafka")).orElseThrow());
    List<String> wrong = new ArrayList<>();
    int rejected = 0;
    for (KafkaOption option : catalogue.options(OptionScope.BROKER)) {
      boolean isText = option.type() == KafkaOption.Type.STRING || option.type() == KafkaOption.Type.LIST;
      if (!isText || EXCLUDED_PROPERTIES.contains(option.name())) {
        continue;
      }
      for (String text : TEST_VALUES) {
        if (option.findProblem(text).isEmpty()) {
          Map<String, String> config = new HashMap<>(KafkaConfigs.VALID_CONFIG);
          config.put(option.name(), text);
          boolean accepts = KafkaConfigs.kafkaAccepts(config);
          rejected += accepts ? 0 : 1;
          if (accepts != StructuredValues.findProblem(option, text, Optional.of(List.of(LOG_DIRECTORY))).isEmpty()) {
            wrong.add(option.name() + "=" + text + (accepts ? " is accepted" : " is rejected"));
          }
        }
      }
    }
    assertEquals(List.of(), wrong);
    assertTrue(rejected > 50, rejected + " rejected");
  }
}
