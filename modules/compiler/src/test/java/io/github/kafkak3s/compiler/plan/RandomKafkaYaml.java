package io.github.kafkak3s.compiler.plan;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A valid kafka.yaml that changes by seeded random edits. */
public final class RandomKafkaYaml {
  private static final String ABSENT = "state: absent";
  private static final List<String> TOPICS = List.of("audit", "orders", "refunds");
  public static final List<String> USERS = List.of("billing", "reports", "shop");

  private static final List<List<String>> TOPIC_SETTINGS = List.of(
      List.of("retention.ms: 3600000", "retention.ms: 604800000", "retention.ms: -1"),
      List.of("retention.bytes: 1073741824", "retention.bytes: -1"),
      List.of("cleanup.policy: compact", "cleanup.policy: delete"),
      List.of("max.message.bytes: 500000", "max.message.bytes: 900000"));
  private static final List<List<String>> USER_FIELDS = List.of(
      List.of("reads: [orders]", "reads: [audit, refunds]", "reads: [o*], groups: [team]"),
      List.of("writes: [orders]", "writes: [refunds], transactions: [tx-*]", "streams: totals"),
      List.of(
          "acls: [{type: deny, operations: [read], resource: topic, name: audit}]",
          "acls: [{operations: [describe], resource: group, host: 192.0.2.7}]"),
      List.of("quotas: {producer_byte_rate: 1048576}", "quotas: {producer_byte_rate: 2097152}"));
  private static final List<List<String>> CLUSTER_FIELDS = List.of(
      List.of("config: {log.retention.hours: 24}", "config: {num.io.threads: 4}"),
      List.of("restart: first", "restart: second"),
      List.of("bootstrap: false"),
      List.of("restarter: true"),
      List.of("stopped: true"),
      List.of("validatingAdmissionPolicy: true"),
      List.of("metrics: {}"),
      List.of(
          "defaultQuotas: {producer_byte_rate: 1Mi}", "defaultQuotas: {request_percentage: 50}"),
      List.of(
          "groups: {team: {config: {share.auto.offset.reset: earliest}}}",
          "groups: {team: {config: {}}}"),
      List.of("rebalance: {throttle: 10Mi}"),
      List.of("provisioner: {undeclaredUsers: revoke}", "provisioner: {paused: true}"),
      List.of(
          "backup: {repository: 's3:https://s3.example.com/a'}",
          "backup: {repository: 's3:https://s3.example.com/a', keep: 3d, exclude: [audit]}"));

  private final Random random;
  private final int nodes;
  private final Map<String, Integer> partitions = new HashMap<>();
  private final Map<String, String> topics = new TreeMap<>();
  private final Map<String, String> users = new TreeMap<>();
  private final Map<Integer, String> clusterFields = new TreeMap<>();

  public RandomKafkaYaml(long seed, int nodes) {
    this.random = new Random(seed);
    this.nodes = nodes;
  }

  /** Declares, changes or deletes a topic or a user. */
  public void editTopicOrUser() {
    boolean deletes = random.nextInt(5) == 0;
    if (random.nextBoolean()) {
      users.put(pick(USERS), deletes ? ABSENT : pickSome(USER_FIELDS));
      return;
    }
    String topic = pick(TOPICS);
    int count = 1 + partitions.merge(topic, random.nextInt(2), Integer::sum);
    String fields = "partitions: %s, config: {%s}".formatted(count, pickSome(TOPIC_SETTINGS));
    topics.put(topic, deletes ? ABSENT : fields);
  }

  /** Declares every topic and user absent. */
  public void deleteTopicsAndUsers() {
    topics.replaceAll((name, fields) -> ABSENT);
    users.replaceAll((name, fields) -> ABSENT);
  }

  /** Makes an edit of any kind, which may leave the file as it is. */
  void editAnything() {
    int field = random.nextInt(CLUSTER_FIELDS.size());
    switch (random.nextInt(10)) {
      case 0 -> topics.remove(pick(TOPICS));
      case 1 -> users.remove(pick(USERS));
      case 2, 3 -> clusterFields.remove(field);
      case 4, 5, 6 -> clusterFields.put(field, pick(CLUSTER_FIELDS.get(field)));
      default -> editTopicOrUser();
    }
  }

  public String text() {
    return """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka}
        spec:
          version: 4.3.1
          nodePools: {kafka: {replicas: %s, storage: {size: 500Gi}}}
          tls: {secret: kafka-tls}
          authentication: scram-sha-512
          topics: {%s}
          users: {%s}
          %s
        """.formatted(
            nodes, entries(topics), entries(users), String.join("\n  ", clusterFields.values()));
  }

  private static String entries(Map<String, String> fieldsByName) {
    return fieldsByName.entrySet().stream()
        .map(entry -> "%s: {%s}".formatted(entry.getKey(), entry.getValue()))
        .collect(Collectors.joining(", "));
  }

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private String pickSome(List<List<String>> fields) {
    return fields.stream()
        .filter(any -> random.nextBoolean())
        .map(this::pick)
        .collect(Collectors.joining(", "));
  }
}
