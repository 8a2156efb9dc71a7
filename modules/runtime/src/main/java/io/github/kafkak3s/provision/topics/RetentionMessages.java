package io.github.kafkak3s.provision.topics;

import io.github.kafkak3s.program.retention.BrokerDefaults;
import io.github.kafkak3s.program.retention.Decision;
import io.github.kafkak3s.program.retention.Decision.Outcome;
import io.github.kafkak3s.program.retention.Limit;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains why a topic does not have its declared retention, and how to decide. */
final class RetentionMessages {
  private RetentionMessages() {}

  /** Explains a hold. The confirming command comes last, so that it can be copied. */
  static String held(
      String topic, Map<String, String> declared, Decision decision, BrokerDefaults defaults) {
    Map<String, String> config = decision.config();
    boolean keepsCompaction = decision.outcome() == Outcome.KEEP_COMPACTION;
    StringBuilder text = new StringBuilder("Topic " + topic);
    text.append(
        keepsCompaction
            ? " stays compacted, because kafka.yaml has no cleanup.policy and its application may need compaction."
            : " keeps more than declared, because the declared config would delete records and no commit has requested that.");
    if (Limit.keepsEverything(config, defaults.declared())) {
      text.append(" Nothing expires or is compacted, so the topic grows until you decide.");
    }
    text.append(
        Limit.VERSIONS.isEnforced(config, defaults.declared())
            ? " To keep the topic as it is, which removes older values of each key, set "
            : " To keep the records, set ");
    text.append(differences(declared, config)
        .map(name -> quote(name, config.getOrDefault(name, defaults.declared().get(name))))
        .collect(Collectors.joining(" and ")));
    text.append(" in the topic's config in kafka.yaml.");
    Map<Limit, Long> kept = decision.keptAmounts();
    if (kept.isEmpty()) {
      return text + " To stop compaction, set cleanup.policy to delete instead.";
    }
    return text + " To delete "
        + kept.keySet().stream().map(Limit::deletedRecords).collect(Collectors.joining(" and "))
        + (decision.staysSuspended() ? ", remove restore from kafka.yaml" : "")
        + ", run this command and commit the result: mvn kafka-k3s:generate -Dkafka-k3s.deleteRecords="
        + kept.keySet().stream()
            .map(limit -> topic + ":" + limit.token() + "=" + Limit.formatAmount(kept.get(limit)))
            .collect(Collectors.joining(","));
  }

  static String waiting(
      String topic, Map<String, String> declared, Decision decision, BrokerDefaults defaults) {
    String broker = decision.awaitedBroker().orElseThrow();
    String reason = defaults.isDown(broker)
        ? " is down, and may come back with a default that would delete records."
        : " still has a default that would delete records. If its rolling update has finished, remove the default that was set with kafka-configs.";
    return "The change of "
        + differences(declared, decision.config()).collect(Collectors.joining(" and "))
        + " of topic " + topic + " waits, because broker " + broker + reason;
  }

  static String abandoned(String topic) {
    return "Topic " + topic + " was removed from kafka.yaml while its retention was held."
        + " Nothing expires or is compacted, so the topic grows without a limit."
        + " Declare it again with the retention that it should have, or set a limit with kafka-configs.";
  }

  static String suspended(String topic) {
    return "The lower retention of topic " + topic
        + " is not applied, because a restore has suspended"
        + " its retention. To apply it and delete the older records, remove restore from kafka.yaml.";
  }

  private static Stream<String> differences(
      Map<String, String> declared, Map<String, String> config) {
    return Limit.PROPERTIES.stream()
        .filter(name -> !Objects.equals(declared.get(name), config.get(name)));
  }

  private static String quote(String name, String value) {
    boolean isList = value.isEmpty() || value.contains(",");
    return "\"" + name + ": " + (isList ? "[" + value + "]" : value) + "\"";
  }
}
