package io.github.kafkak3s.sequences;

import io.github.kafkak3s.compiler.SampleBundles;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The parts of kafka.yaml that the events edit.
 *
 * @param orders the retention of the topic orders. The topic payments is always kept forever
 * @param clusterKeepsForever whether the brokers' default is unlimited instead of seven days
 * @param access the permissions of the user intern
 */
record Declaration(
    Retention orders, boolean clusterKeepsForever, Access access, Optional<Restore> restore) {
  static final String ORDERS = "orders";
  static final String PAYMENTS = "payments";
  static final String USER = "intern";
  static final int PARTITIONS = 2;
  static final Declaration INITIAL =
      new Declaration(Retention.FOREVER, false, Access.WRITE, Optional.empty());

  enum Retention {
    FOREVER("{partitions: 2, config: {retention.ms: -1}}"),
    COMPACTED("{partitions: 2, config: {cleanup.policy: compact}}"),
    EVERYTHING(
        "{partitions: 2, config: {cleanup.policy: delete, retention.ms: -1, retention.bytes: -1}}"),
    INHERITED("{partitions: 2}"),
    ONE_DAY("{partitions: 2, config: {retention.ms: 86400000}}"),
    ABSENT("{state: absent}");

    private final String yaml;

    Retention(String yaml) {
      this.yaml = yaml;
    }
  }

  /** In ascending order of permissions. */
  enum Access {
    NONE("{state: absent}"),
    READ("{reads: [payments]}"),
    WRITE("{reads: [payments], writes: [payments]}");

    private final String yaml;

    Access(String yaml) {
      this.yaml = yaml;
    }
  }

  /**
   * The field {@code restore}.
   *
   * @param topics the new name of each topic, or an empty map for all topics
   */
  record Restore(Instant before, Map<String, String> topics) {
    String toYaml() {
      String names = new TreeMap<>(topics)
          .entrySet().stream()
              .map(each -> each.getKey()
                  + (each.getKey().equals(each.getValue())
                      ? ": {}"
                      : ": {as: " + each.getValue() + "}"))
              .collect(Collectors.joining(", ", ", topics: {", "}"));
      return "  restore: {before: \"" + before + "\"" + (topics.isEmpty() ? "" : names) + "}\n";
    }
  }

  Declaration with(Retention retention) {
    return new Declaration(retention, clusterKeepsForever, access, restore);
  }

  Declaration with(Access newAccess) {
    return new Declaration(orders, clusterKeepsForever, newAccess, restore);
  }

  Declaration with(Optional<Restore> newRestore) {
    return new Declaration(orders, clusterKeepsForever, access, newRestore);
  }

  Declaration withRetentionMovedToCluster() {
    return new Declaration(Retention.INHERITED, true, access, restore);
  }

  Set<String> presentTopics() {
    return orders == Retention.ABSENT ? Set.of(PAYMENTS) : Set.of(ORDERS, PAYMENTS);
  }

  boolean asksToDeleteRecordsOf(String topic) {
    return topic.equals(ORDERS) && (orders == Retention.ONE_DAY || orders == Retention.ABSENT);
  }

  String toYaml() {
    return """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka, namespace: kafka}
        spec:
          version: %s
          nodePools:
            kafka: {replicas: 1, storage: {size: 20Gi, volumes: 2}}
          config: {%s}
          tls: {secret: kafka-tls}
          authentication: scram-sha-512
          topics:
            orders: %s
            payments: %s
          users:
            shop: {reads: [payments]}
            intern: %s
          backup: {repository: "nfs:nas.example.net:/kafka", keep: 1d, whenLost: restore}
        """.formatted(
                SampleBundles.RELEASE,
                clusterKeepsForever ? "log.retention.ms: -1" : "",
                orders.yaml,
                Retention.FOREVER.yaml,
                access.yaml)
        + restore.map(Restore::toYaml).orElse("");
  }
}
