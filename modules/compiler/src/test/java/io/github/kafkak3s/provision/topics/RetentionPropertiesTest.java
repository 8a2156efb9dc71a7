package io.github.kafkak3s.provision.topics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.transition.GeneratedCommit;
import io.github.kafkak3s.core.kafka.RetentionLimit;
import io.github.kafkak3s.core.kafka.TopicRetention;
import io.github.kafkak3s.program.retention.BrokerDefaults;
import io.github.kafkak3s.program.retention.Decision;
import io.github.kafkak3s.program.retention.Decision.Outcome;
import io.github.kafkak3s.program.retention.Limit;
import io.github.kafkak3s.program.retention.RetentionRules;
import io.github.kafkak3s.program.retention.TopicFacts;
import io.github.kafkak3s.program.state.DesiredState;
import io.github.kafkak3s.program.state.DesiredState.Item;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Ties the build's view of retention to the provisioner's decisions, on seeded random configs. */
class RetentionPropertiesTest {
  private static final Map<String, List<String>> VALUES = new TreeMap<>(Map.of(
      "cleanup.policy", List.of("delete", "compact", "compact,delete"),
      "retention.ms", List.of("86400000", "604800000", "31536000000", "-1"),
      "retention.bytes", List.of("1000000", "2000000", "-1"),
      "min.compaction.lag.ms", List.of("0", "3600000"),
      "delete.retention.ms", List.of("3600000", "86400000")));

  private final Random random = new Random(1);

  private Map<String, String> randomConfig() {
    Map<String, String> config = new TreeMap<>();
    VALUES.forEach((name, values) -> {
      if (random.nextBoolean()) {
        config.put(name, values.get(random.nextInt(values.size())));
      }
    });
    return config;
  }

  private static BrokerDefaults brokers(TopicRetention declared, TopicRetention running) {
    StringBuilder line = new StringBuilder("inherited brokers=0");
    declared.values().forEach((name, value) -> line.append(" " + name + "=" + value));
    return new BrokerDefaults(
        new DesiredState(List.of(line.toString())), Map.of("0", running.values()));
  }

  @Test
  void holdsExactlyTheLossesThatTheBuildComputes() {
    for (int i = 0; i < 5_000; i++) {
      TopicRetention defaults = TopicRetention.KAFKA_DEFAULTS.with(randomConfig());
      Map<String, String> actual = randomConfig();
      Map<String, String> desired = randomConfig();
      actual.put("remote.storage.enable", Boolean.toString(i % 10 == 0));
      desired.put("segment.ms", "1000");
      String context = defaults + " " + actual + " -> " + desired;
      TopicRetention live = defaults.with(actual);
      TopicRetention declared = defaults.with(desired);
      Decision decision =
          RetentionRules.decide(new TopicFacts(desired, actual), brokers(defaults, defaults));
      assertEquals(live.lossesTo(declared).isEmpty(), decision.keptAmounts().isEmpty(), context);
      assertEquals(List.of(), live.lossesTo(defaults.with(decision.config())), context);
      assertEquals("1000", decision.config().get("segment.ms"), context);
    }
  }

  @Test
  void deletesNothingUnrequestedOnBrokerWithOtherDefaults() {
    for (int i = 0; i < 5_000; i++) {
      TopicRetention declared = TopicRetention.KAFKA_DEFAULTS.with(randomConfig());
      TopicRetention running = TopicRetention.KAFKA_DEFAULTS.with(randomConfig());
      Map<String, String> actual = randomConfig();
      Map<String, String> desired = randomConfig();
      Map<String, String> applied = RetentionRules.decide(
              new TopicFacts(desired, actual), brokers(declared, running))
          .config();
      for (RetentionLimit limit : RetentionLimit.values()) {
        assertTrue(
            running.with(applied).amount(limit) >= running.with(actual).amount(limit),
            () -> limit + " " + running + " " + declared + " " + actual + " -> " + desired);
      }
    }
  }

  @Test
  void appliesEveryGeneratedChangeWhicheverCommitsAreSkipped() {
    for (int sequence = 0; sequence < 4; sequence++) {
      List<DesiredState> earlier = new ArrayList<>();
      GeneratedCommit commit = GeneratedCommit.first();
      Map<String, String> defaults = randomConfig();
      for (int step = 0; step < 5; step++) {
        String spec = randomSpec(defaults);
        commit = commit.next(spec);
        assertEquals(commit, commit.next(spec), "check reproduces the bundle");
        DesiredState state = new DesiredState(commit.stateLines());
        earlier.forEach(deployed -> assertApplies(deployed, state));
        earlier.add(state);
      }
    }
  }

  @Test
  void appliesGeneratedChangeIfBrokersRestartWithNewDefaultsFirst() {
    GeneratedCommit deployed = GeneratedCommit.first(randomSpec(randomConfig()));
    for (int step = 0; step < 15; step++) {
      GeneratedCommit next = deployed.next(randomSpec(randomConfig()));
      assertApplies(new DesiredState(deployed.stateLines()), new DesiredState(next.stateLines()));
      deployed = next;
    }
  }

  private String randomSpec(Map<String, String> defaults) {
    StringBuilder spec = new StringBuilder("config: {");
    defaults.forEach((name, value) ->
        spec.append(TopicRetention.BROKER_PROPERTIES.get(name) + ": '" + value + "', "));
    spec.append("}\n  topics:");
    for (int topic = 0; topic < 60; topic++) {
      spec.append("\n    t" + topic + ": {config: {");
      randomConfig().forEach((name, value) -> spec.append(name + ": '" + value + "', "));
      spec.append("}}");
    }
    return spec.toString();
  }

  /** Asserts that all topics converge once the brokers have restarted with the new defaults. */
  private static void assertApplies(DesiredState deployed, DesiredState next) {
    TopicRetention defaults =
        TopicRetention.KAFKA_DEFAULTS.with(next.mergedOptionsOfKind("inherited"));
    List<String> completed =
        deployed.itemsOfKind("replaces").stream().map(Item::toString).toList();
    List<Item> topics = next.itemsOfKind("topic");
    for (int i = 0; i < topics.size(); i++) {
      Item topic = topics.get(i);
      Item live = deployed.itemsOfKind("topic").get(i);
      List<Item> open = next.itemsOfKind("replaces").stream()
          .filter(request ->
              request.name().equals(topic.name()) && !completed.contains(request.toString()))
          .toList();
      TopicFacts facts =
          new TopicFacts(topic.options(), live.options()).lastDeclared(live.options());
      for (Limit limit : Limit.values()) {
        open.stream()
            .map(request -> request.options().get(limit.token()))
            .filter(Objects::nonNull)
            .forEach(amount -> facts.request(limit, Limit.parseAmount(amount)));
      }
      Decision decision = RetentionRules.decide(facts, brokers(defaults, defaults));
      assertEquals(
          Outcome.APPLY,
          decision.outcome(),
          () -> deployed.itemsOfKind("inherited") + " " + live + " -> " + defaults + " " + topic
              + " " + open);
    }
  }
}
