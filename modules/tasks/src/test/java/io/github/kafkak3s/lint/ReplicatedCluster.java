package io.github.kafkak3s.lint;

import io.github.kafkak3s.compiler.cluster.Replication;
import io.github.kafkak3s.core.kafka.KafkaReleases;
import io.github.kafkak3s.core.kafka.ReplicaSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * A cluster with one topic, which can be written in each form that lint reads. Its five controllers
 * are separate, so that only topics limit the failures that it survives.
 *
 * @param config the broker properties that are set
 * @param topic the topic's own {@link #FACTOR} and {@link #MIN_ISR}, as far as they are set
 */
record ReplicatedCluster(int brokers, Map<String, Integer> config, Map<String, Integer> topic) {
  static final String FACTOR = "replicationFactor";
  static final String MIN_ISR = "min.insync.replicas";
  private static final String VERSION = "4.3.1";

  /** Returns the settings of the default and internal topics, as the compiler derives them. */
  List<Replication.Setting> defaults() {
    Map<String, String> texts = new TreeMap<>();
    config.forEach((name, value) -> texts.put(name, value.toString()));
    return Replication.of(KafkaReleases.find(VERSION).orElseThrow(), brokers, texts)
        .settings();
  }

  /** Returns the effective settings of every kind of topic. */
  List<ReplicaSettings> allSettings() {
    List<ReplicaSettings> all = new ArrayList<>();
    defaults().forEach(each -> all.add(new ReplicaSettings(each.factor(), each.minIsr())));
    Replication.Setting inherited = defaults().get(0);
    all.add(new ReplicaSettings(
        topic.getOrDefault(FACTOR, inherited.factor()),
        topic.getOrDefault(MIN_ISR, inherited.minIsr())));
    return all;
  }

  ReplicatedCluster withExplicitConfig() {
    Map<String, Integer> all = new TreeMap<>();
    for (Replication.Setting each : defaults()) {
      all.put(each.factorOption(), each.factor());
      all.put(each.minIsrOption(), each.minIsr());
    }
    return new ReplicatedCluster(brokers, all, topic);
  }

  String kafkaYaml(String budget) {
    return """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka}
        spec:
          version: %s
          podDisruptionBudget: %s
          nodePools:
            controller: {roles: [controller], firstNodeId: 100, replicas: 5, storage: {size: 10Gi}}
            broker: {roles: [broker], firstNodeId: 0, replicas: %s, storage: {size: 10Gi}}
          config: %s
          topics: {orders: {partitions: 1%s}}
        """.formatted(
            VERSION,
            budget,
            brokers,
            configAsYaml(),
            formatTopic(", replicationFactor: %s", ", config: {min.insync.replicas: %s}"));
  }

  String strimziResources() {
    return """
        apiVersion: kafka.strimzi.io/v1
        kind: Kafka
        metadata: {name: kafka}
        spec: {kafka: {version: %s, config: %s}}
        ---
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaNodePool
        metadata: {name: broker, labels: {strimzi.io/cluster: kafka}}
        spec: {roles: [broker], replicas: %s}
        ---
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaTopic
        metadata: {name: orders, labels: {strimzi.io/cluster: kafka}}
        spec: {partitions: 1%s}
        """.formatted(
            VERSION,
            configAsYaml(),
            brokers,
            formatTopic(", replicas: %s", ", config: {min.insync.replicas: %s}"));
  }

  String handWrittenManifests() {
    StringBuilder variables = new StringBuilder();
    config.forEach((name, value) -> variables.append("        - {name: KAFKA_%s, value: \"%s\"}\n"
        .formatted(name.toUpperCase(Locale.ROOT).replace('.', '_'), value)));
    return """
        apiVersion: batch/v1
        kind: Job
        metadata: {name: topics}
        spec:
          template:
            spec:
              containers:
              - name: topics
                image: apache/kafka:%1$s
                command: [sh, -ec, "/opt/kafka/bin/kafka-topics.sh --bootstrap-server bus:9092 --create --topic orders%2$s"]
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: bus}
        spec: {selector: {app: bus}, ports: [{port: 9092}]}
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: bus}
        spec:
          replicas: %3$s
          template:
            metadata: {labels: {app: bus}}
            spec:
              containers:
              - name: kafka
                image: apache/kafka:%1$s
                env:
                - {name: KAFKA_NODE_ID, valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}}
                - {name: KAFKA_PROCESS_ROLES, value: broker}
                - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "9@controller:9093"}
        %4$s
        """.formatted(
            VERSION,
            formatTopic(" --replication-factor %s", " --config min.insync.replicas=%s"),
            brokers,
            variables);
  }

  private String configAsYaml() {
    return new TreeMap<>(config).toString().replace("=", ": ");
  }

  private String formatTopic(String factorFormat, String minIsrFormat) {
    return (topic.containsKey(FACTOR) ? factorFormat.formatted(topic.get(FACTOR)) : "")
        + (topic.containsKey(MIN_ISR) ? minIsrFormat.formatted(topic.get(MIN_ISR)) : "");
  }
}
