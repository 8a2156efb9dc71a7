package io.github.kafkak3s.compiler.cluster;

import static io.github.kafkak3s.core.diagnostics.TopicRules.STATE_TOPIC_NOT_COMPACTED;

import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.Option;
import io.github.kafkak3s.compiler.spec.TopicSpec;
import io.github.kafkak3s.compiler.spec.UserSpec;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.BrokerConfig;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reports topic settings that would make Kafka Connect or a schema registry lose its state.
 *
 * @param defaults the broker config, which supplies topic defaults
 */
record StateTopicCheck(
    Map<String, Located<TopicSpec>> topics, BrokerConfig defaults, Findings findings) {
  private static final String CLEANUP_POLICY = "cleanup.policy";
  private static final String SCHEMAS_TOPIC = "_schemas";
  private static final String CONFIGS_SUFFIX = "configs";

  /**
   * The suffixes of Connect's internal topics in Kafka's sample config and in common Helm charts.
   */
  private static final String CONNECT_SUFFIX = "(configs|offsets|status)$";

  void check(KafkaSpec spec) {
    Set<String> ofUsers = spec.value(KafkaSpec.USERS).values().stream()
        .flatMap(user -> user.value().find(UserSpec.CONNECT).stream())
        .flatMap(groupId -> StreamsAndConnectAcls.connectTopics(groupId.value()).stream())
        .collect(Collectors.toSet());
    topics.forEach((name, topic) -> {
      boolean isConnect = ofUsers.contains(name) || isNamedLikeConnectTopic(name);
      if (topic.value().find(TopicSpec.STATE).isEmpty()
          && (isConnect || name.equals(SCHEMAS_TOPIC))) {
        String program = isConnect ? "Kafka Connect" : "the schema registry";
        checkCleanupPolicy(name, topic, program);
        if (!isConnect || name.endsWith(CONFIGS_SUFFIX)) {
          checkPartitions(name, topic, program);
        }
      }
    });
  }

  /**
   * Returns whether a topic is named like an internal topic of Kafka Connect. A matching
   * {@code configs} topic must also be declared, which rules out application topics such as
   * {@code door-connect-status}.
   */
  private boolean isNamedLikeConnectTopic(String name) {
    String start = name.replaceFirst(CONNECT_SUFFIX, "");
    return !start.equals(name)
        && start.contains("connect")
        && topics.containsKey(start + CONFIGS_SUFFIX);
  }

  private void checkCleanupPolicy(String name, Located<TopicSpec> topic, String program) {
    Optional<Option> option =
        Optional.ofNullable(topic.value().value(TopicSpec.CONFIG).get(CLEANUP_POLICY));
    String policy = option
        .map(Option::text)
        .orElse(defaults.stringValue("log." + CLEANUP_POLICY))
        .strip();
    if (!policy.equals("compact")) {
      findings.add(
          STATE_TOPIC_NOT_COMPACTED,
          option.map(Option::location).orElse(topic.location()),
          "topic \"%s\" has cleanup.policy=%s, so Kafka deletes the state that %s stores there"
              .formatted(name, policy, program),
          "set \"cleanup.policy: compact\" in the topic's config. Kafka then keeps only the last record of each key");
    }
  }

  private void checkPartitions(String name, Located<TopicSpec> topic, String program) {
    Optional<Located<Integer>> written = topic.value().find(TopicSpec.PARTITIONS);
    String partitions = written
        .map(count -> count.value().toString())
        .orElse(defaults.stringValue("num.partitions"));
    if (!partitions.equals("1")) {
      SourceLocation location = written.map(Located::location).orElse(topic.location());
      findings.add(
          STATE_TOPIC_NOT_COMPACTED,
          location,
          "topic \"%s\" has %s partitions, but %s needs exactly one to read the records in order"
              .formatted(name, partitions, program),
          "set \"partitions: 1\". If the topic already exists, declare a new topic with another name, because Kafka cannot remove partitions");
    }
  }
}
