package io.github.kafkak3s.provision.topics;

import static io.github.kafkak3s.provision.topics.RetentionConfigs.DEFAULTS;
import static io.github.kafkak3s.provision.topics.RetentionConfigs.config;
import static io.github.kafkak3s.provision.topics.RetentionConfigs.keepsAsMuch;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.program.retention.BrokerDefaults;
import io.github.kafkak3s.program.retention.Decision;
import io.github.kafkak3s.program.retention.Decision.Outcome;
import io.github.kafkak3s.program.retention.Limit;
import io.github.kafkak3s.program.retention.RetentionRules;
import io.github.kafkak3s.program.retention.TopicFacts;
import io.github.kafkak3s.program.state.DesiredState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks single decisions for every pair of configs that a few values of each property allow. */
class RetentionDecisionsTest {

  private static final List<Map<String, String>> CONFIGS = combinations(Map.of(
      "cleanup.policy", List.of("delete", "compact", "compact,delete"),
      "retention.ms", List.of("1", "30", "-1"),
      "retention.bytes", List.of("5", "-1"),
      "min.compaction.lag.ms", List.of("3"),
      "delete.retention.ms", List.of("3")));

  /** Each property is also left out. */
  private static List<Map<String, String>> combinations(Map<String, List<String>> values) {
    List<Map<String, String>> configs = new ArrayList<>(List.of(Map.of()));
    new TreeMap<>(values).forEach((name, choices) -> {
      for (Map<String, String> base : List.copyOf(configs)) {
        choices.forEach(value -> configs.add(with(base, name + "=" + value)));
      }
    });
    return configs;
  }

  private static Map<String, String> with(Map<String, String> base, String settings) {
    Map<String, String> result = new TreeMap<>(base);
    result.putAll(config(settings));
    return result;
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      # live                 | declared               | empty | result
      ''                     | cleanup.policy=compact | true  | cleanup.policy=compact
      retention.ms=-1        | retention.ms=1         | true  | retention.ms=1
      cleanup.policy=compact | cleanup.policy=delete  | true  | cleanup.policy=delete
      cleanup.policy=compact | ''                     | true  | cleanup.policy=compact
      cleanup.policy=compact | retention.ms=-1        | false | cleanup.policy=compact retention.ms=-1
      cleanup.policy=compact | cleanup.policy=compact,delete | false | cleanup.policy=compact
      ''                     | cleanup.policy=compact,delete | false | cleanup.policy=delete
      ''                     | retention.ms=1         | false | retention.ms=7
      ''                     | cleanup.policy=compact | false | cleanup.policy=delete retention.ms=-1 retention.bytes=-1
      cleanup.policy=compact | cleanup.policy=delete  | false | cleanup.policy=delete retention.ms=-1
      remote.storage.enable=true local.retention.ms=1 | '' | false | remote.storage.enable=true local.retention.ms=1
      """)
  void decidesWithoutRequest(String live, String declared, boolean isEmpty, String result) {
    TopicFacts facts = new TopicFacts(config(declared), config(live)).empty(isEmpty);
    assertEquals(
        config(result),
        RetentionRules.decide(facts, BrokerDefaults.uniform(DEFAULTS)).config());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "cleanup.policy=compact retention.bytes=9"})
  @Tag("slow")
  @Tag("long")
  void keepsWhatEitherSideKeepsAndEndsEachHoldInOneStep(String changedDefaults) {
    BrokerDefaults defaults = BrokerDefaults.uniform(with(DEFAULTS, changedDefaults));
    for (Map<String, String> live : CONFIGS) {
      CONFIGS.forEach(declared -> checkHold(declared, live, defaults));
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      # last declared               | declared               | live                              | result
      retention.ms=30               | retention.ms=1         | retention.ms=30 retention.bytes=5 | retention.ms=30 retention.bytes=5
      retention.ms=30               | retention.ms=90        | retention.ms=30 retention.bytes=5 | retention.ms=90 retention.bytes=5
      retention.bytes=5             | retention.bytes=9      | retention.ms=1 retention.bytes=5  | retention.ms=1 retention.bytes=9
      cleanup.policy=compact,delete | cleanup.policy=delete  | cleanup.policy=compact,delete retention.bytes=5 | cleanup.policy=delete retention.bytes=5
      """)
  void pauseWritesOnlyTheLimitsThatACommitRaised(
      String last, String declared, String live, String result) {
    TopicFacts facts = new TopicFacts(config(declared), config(live))
        .lastDeclared(config(last))
        .paused(true);
    assertEquals(
        config(result),
        RetentionRules.decide(facts, BrokerDefaults.uniform(DEFAULTS)).config());
  }

  private static void checkHold(
      Map<String, String> declared, Map<String, String> live, BrokerDefaults defaults) {
    Decision decision = RetentionRules.decide(new TopicFacts(declared, live), defaults);
    Map<String, String> result = decision.config();
    Supplier<String> context = () -> "live " + live + ", declared " + declared + ", got " + result;
    assertTrue(keepsAsMuch(result, live, defaults.declared()), context);
    if (decision.outcome() != Outcome.KEEP_COMPACTION) {
      assertTrue(keepsAsMuch(result, declared, defaults.declared()), context);
    }
    assertEquals(
        result,
        RetentionRules.decide(new TopicFacts(declared, result), defaults).config(),
        context);
    Optional<PrintedAdvice> advice = PrintedAdvice.of(declared, decision, defaults);
    if (advice.isEmpty()) {
      assertEquals(declared, result, context);
      return;
    }
    Decision kept =
        RetentionRules.decide(new TopicFacts(advice.get().keep(declared), result), defaults);
    assertEquals(Outcome.APPLY, kept.outcome(), context);
    assertTrue(keepsAsMuch(kept.config(), result, defaults.declared()), context);
    Map<Limit, Long> confirmation = advice.get().confirmation();
    Map<String, String> wanted =
        confirmation.isEmpty() ? with(declared, "cleanup.policy=delete") : declared;
    TopicFacts confirmed = new TopicFacts(wanted, result);
    confirmation.forEach(confirmed::request);
    assertEquals(wanted, RetentionRules.decide(confirmed, defaults).config(), context);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"retention.ms=2 retention.bytes=9", "retention.ms=-1", "cleanup.policy=compact"})
  @Tag("slow")
  @Tag("long")
  void deletesNothingOnBrokerThatStillHasOtherDefaults(String oldDefaults) {
    Map<String, String> running = with(DEFAULTS, oldDefaults);
    BrokerDefaults defaults = new BrokerDefaults(
        new DesiredState(
            List.of("inherited cleanup.policy=delete retention.ms=7 retention.bytes=-1")),
        Map.of("0", running));
    for (Map<String, String> live : CONFIGS) {
      for (Map<String, String> declared : CONFIGS) {
        Map<String, String> result =
            RetentionRules.decide(new TopicFacts(declared, live), defaults).config();
        assertTrue(
            keepsAsMuch(result, live, running),
            () -> "live " + live + ", declared " + declared + ", got " + result);
      }
    }
  }
}
