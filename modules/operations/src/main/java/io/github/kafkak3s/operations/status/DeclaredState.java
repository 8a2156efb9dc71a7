package io.github.kafkak3s.operations.status;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The desired state that the committed manifests pass to the provisioner. It is empty for
 * third-party manifests.
 *
 * @param topics the declared topics, keyed by name
 * @param replicationFactors the declared replication factors, keyed by topic; the key {@code *}
 *     applies to all other topics
 * @param shrinkingTopics the topics whose replication factor was lowered in kafka.yaml
 * @param addedBrokers the ids of the brokers that were added to the running cluster
 * @param drainingBrokers the ids of the brokers listed in the {@code drain} field
 * @param removedBrokers the ids of the brokers that were removed from kafka.yaml
 */
record DeclaredState(
    Map<String, Topic> topics,
    Map<String, Integer> replicationFactors,
    Set<String> shrinkingTopics,
    Set<Integer> addedBrokers,
    Set<Integer> drainingBrokers,
    Set<Integer> removedBrokers) {
  private static final String PARTITIONS = "partitions";
  private static final String REPLICAS = "replicas";

  /**
   * A declared topic.
   *
   * @param partitions the partition count, or -1 to use Kafka's default
   * @param factor the replication factor, or -1 to use Kafka's default
   */
  record Topic(
      String name, boolean isAbsent, int partitions, int factor, Map<String, String> config) {}

  static DeclaredState of(CommittedManifests committed) {
    Map<String, List<List<String>>> lines = committed.bundle().set().ofKind("ConfigMap").stream()
        .filter(map -> map.labels().containsKey(KafkaCluster.CLUSTER_NAME_LABEL))
        .flatMap(map -> map.node().entriesAt("data").stream())
        .filter(file -> file.name().endsWith(".state"))
        .flatMap(file -> file.value().textAt().lines())
        .map(line -> List.of(line.strip().split("\\s+")))
        .filter(tokens -> tokens.size() > 1)
        .collect(Collectors.groupingBy(tokens -> tokens.get(0)));
    Map<String, Topic> topics = new TreeMap<>();
    Map<String, Integer> factors = new HashMap<>();
    lines
        .getOrDefault("topic", List.of())
        .forEach(line -> topics.put(line.get(1), parseTopic(line)));
    Stream.concat(
            lines.getOrDefault("replicate", List.of()).stream().map(DeclaredState::parseTopic),
            topics.values().stream())
        .filter(topic -> topic.factor() > 0)
        .forEach(topic -> factors.put(topic.name(), topic.factor()));
    return new DeclaredState(
        topics,
        factors,
        parseNames(lines, "shrink").collect(Collectors.toSet()),
        parseBrokerIds(lines, "added"),
        parseBrokerIds(lines, "drain"),
        parseBrokerIds(lines, "removed"));
  }

  private static Topic parseTopic(List<String> tokens) {
    List<String> rest = tokens.subList(2, tokens.size());
    Map<String, String> config = parseSettings(rest);
    int partitions = Digits.parseOrMinusOne(config.getOrDefault(PARTITIONS, ""), 9);
    int factor = Digits.parseOrMinusOne(config.getOrDefault(REPLICAS, ""), 4);
    config.keySet().removeAll(Set.of(PARTITIONS, REPLICAS));
    return new Topic(tokens.get(1), rest.contains("absent"), partitions, factor, config);
  }

  /** Returns a new sorted map of the tokens that have the form {@code name=value}. */
  static Map<String, String> parseSettings(List<String> tokens) {
    Map<String, String> settings = new TreeMap<>();
    for (String token : tokens) {
      int equals = token.indexOf('=');
      if (equals > 0) {
        settings.put(token.substring(0, equals), token.substring(equals + 1));
      }
    }
    return settings;
  }

  private static Stream<String> parseNames(Map<String, List<List<String>>> lines, String kind) {
    return lines.getOrDefault(kind, List.of()).stream().map(tokens -> tokens.get(1));
  }

  private static Set<Integer> parseBrokerIds(Map<String, List<List<String>>> lines, String kind) {
    return parseNames(lines, kind)
        .map(id -> Digits.parseOrMinusOne(id, 9))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the replication factor that the provisioner gives a partition. */
  int replicationFactor(Partition partition) {
    int declared =
        replicationFactors.getOrDefault(partition.topic(), replicationFactors.getOrDefault("*", 0));
    return declared > 0 && shrinkingTopics.contains(partition.topic())
        ? declared
        : Math.max(declared, partition.targetReplicas().size());
  }

  /** Returns whether the provisioner moves all replicas off a broker. */
  boolean isLeaving(int broker) {
    return drainingBrokers.contains(broker) || removedBrokers.contains(broker);
  }
}
