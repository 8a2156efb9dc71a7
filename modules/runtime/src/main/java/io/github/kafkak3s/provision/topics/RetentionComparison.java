package io.github.kafkak3s.provision.topics;

import static org.apache.kafka.common.config.TopicConfig.CLEANUP_POLICY_CONFIG;

import io.github.kafkak3s.program.retention.Limit;
import io.github.kafkak3s.program.state.DesiredState.Item;
import io.github.kafkak3s.provision.topics.RetentionGuard.Decision;
import io.github.kafkak3s.provision.topics.RetentionGuard.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which of one topic's declared retention settings can be applied now. */
final class RetentionComparison {
  private final Map<String, String> desired;
  private final Map<String, String> actual;
  private final BrokerDefaults defaults;
  private final List<Item> openRequests;

  RetentionComparison(
      Map<String, String> desired,
      Map<String, String> actual,
      BrokerDefaults defaults,
      List<Item> openRequests) {
    this.desired = desired;
    this.actual = actual;
    this.defaults = defaults;
    this.openRequests = openRequests;
  }

  /** Returns the retention properties that differ, with the cleanup policy last. */
  static List<String> changedProperties(Map<String, String> desired, Map<String, String> actual) {
    return Stream.concat(
            Stream.of(Limit.values()).map(Limit::property), Stream.of(CLEANUP_POLICY_CONFIG))
        .filter(name -> !Objects.equals(desired.get(name), actual.get(name)))
        .collect(Collectors.toList());
  }

  Decision decide(String topic) {
    if (isSafe(desired)) {
      return Decision.apply(desired);
    }
    Map<String, String> configs = safePartOfDesired();
    List<String> blocked = changedProperties(desired, configs);
    Optional<Limit> lowered = findUnrequestedLoss(desired);
    if (lowered.isPresent()) {
      return new Decision(Outcome.HOLD, configs, holdMessage(topic, blocked, lowered.get()));
    }
    String broker = findBrokerWithStricterDefault(desired).orElseThrow();
    String reason = defaults.byBroker().get(broker).equals(BrokerDefaults.UNKNOWN)
        ? " is down, and may come back with a default that would delete records."
        : " still has a default that would delete records. If its rolling update has finished, remove the default that was set with kafka-configs.";
    return new Decision(
        Outcome.WAIT,
        configs,
        "The change of " + String.join(" and ", blocked) + " of topic " + topic
            + " waits, because broker " + broker + reason);
  }

  /**
   * Returns the desired overrides, with the live value of each setting that is unsafe to change.
   */
  private Map<String, String> safePartOfDesired() {
    Map<String, String> configs = new TreeMap<>(desired);
    List<String> changed = changedProperties(desired, actual);
    changed.forEach(name -> copy(name, actual, configs));
    for (String name : changed) {
      copy(name, desired, configs);
      if (!isSafe(configs)) {
        copy(name, actual, configs);
      }
    }
    if (Limit.REMOTE.amount(configs, Map.of()) > Limit.REMOTE.amount(desired, Map.of())) {
      // A topic that stays tiered keeps its local limits, or it would fill the disks.
      List.of("local.retention.ms", "local.retention.bytes", "remote.log.copy.disable")
          .forEach(name -> copy(name, actual, configs));
    }
    return configs;
  }

  private static void copy(String name, Map<String, String> source, Map<String, String> target) {
    target.compute(name, (key, old) -> source.get(key));
  }

  private boolean isSafe(Map<String, String> configs) {
    return findUnrequestedLoss(configs).isEmpty()
        && !keepsTooLittle(configs, defaults.declared())
        && findBrokerWithStricterDefault(configs).isEmpty();
  }

  private Optional<Limit> findUnrequestedLoss(Map<String, String> configs) {
    return Stream.of(Limit.values())
        .filter(limit -> lowersWithoutRequest(limit, configs))
        .findFirst();
  }

  private boolean lowersWithoutRequest(Limit limit, Map<String, String> configs) {
    Map<String, String> running = defaults.strictestRunning(limit, actual);
    Map<String, String> declared = defaults.declared();
    long live = limit.amount(actual, running);
    if (limit.amount(desired, declared) >= live || isRequested(limit, live)) {
      return false;
    }
    // Compare on equal defaults, because a lowered default is not the provisioner's change.
    return limit.amount(configs, running) < live
        || limit.amount(configs, declared) < Math.min(live, limit.amount(actual, declared));
  }

  private boolean isRequested(Limit limit, long live) {
    return openRequests.stream()
        .map(request -> request.options().get(limit.token()))
        .anyMatch(replaced -> replaced != null && live <= Limit.parseAmount(replaced));
  }

  private Optional<String> findBrokerWithStricterDefault(Map<String, String> configs) {
    for (Map.Entry<String, Map<String, String>> broker : defaults.byBroker().entrySet()) {
      if (keepsTooLittle(configs, broker.getValue())) {
        return Optional.of(broker.getKey());
      }
    }
    return Optional.empty();
  }

  /** Returns whether the topic would keep less than it does now, and also less than declared. */
  private boolean keepsTooLittle(Map<String, String> configs, Map<String, String> inherited) {
    return Stream.of(Limit.values())
        .anyMatch(limit -> limit.amount(configs, inherited)
            < Math.min(
                limit.amount(actual, inherited), limit.amount(desired, defaults.declared())));
  }

  private String holdMessage(String topic, List<String> blocked, Limit lowered) {
    Map<String, String> inherited = defaults.strictestRunning(lowered, actual);
    String settings = blocked.stream()
        .map(name ->
            "\"" + name + ": " + toYaml(actual.getOrDefault(name, inherited.get(name))) + "\"")
        .collect(Collectors.joining(" and "));
    return "Topic " + topic + " keeps its current " + String.join(" and ", blocked)
        + ", because the declared config would delete records and no commit has requested that."
        + " To keep the records, set " + settings + " in the topic's config in kafka.yaml."
        + " To delete them, make the same edit and run generate, then undo the edit in kafka.yaml,"
        + " run generate again and commit.";
  }

  private static String toYaml(String value) {
    return value.isEmpty() || value.contains(",") ? "[" + value + "]" : value;
  }
}
