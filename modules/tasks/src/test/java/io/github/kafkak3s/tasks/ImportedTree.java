package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.CommentedYamlWriter;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.core.yaml.YamlTrees;
import io.github.kafkak3s.operations.importer.ImportResult;
import io.github.kafkak3s.operations.importer.ImportedCluster;
import io.github.kafkak3s.operations.importer.comparison.DifferenceSummary;
import io.github.kafkak3s.tasks.init.ImportTask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A directory of manifests to import, with builders for the resources of a small Strimzi cluster.
 */
record ImportedTree(Path root) {
  static final String SCRAM = "type: internal, tls: true, authentication: {type: scram-sha-512}";
  static final String SIMPLE = "authorization: {type: simple}";

  static String resource(String kind, String metadata, String spec) {
    return """
        ---
        apiVersion: kafka.strimzi.io/v1
        kind: %s
        metadata: {name: %s, labels: {strimzi.io/cluster: loom}}
        spec: {%s}
        """.formatted(kind, metadata, spec);
  }

  static String cluster(String listener, String fields) {
    return resource(
            "Kafka",
            "loom",
            "kafka: {version: 4.1.1, listeners: [{name: apps, port: 9092, %s}], %s}"
                .formatted(listener, fields))
        + resource(
            "KafkaNodePool",
            "nodes",
            "replicas: 1, roles: [broker, controller], storage: {type: persistent-claim, size: 8Gi}");
  }

  static String user(String metadata, String acls) {
    return resource(
        "KafkaUser",
        metadata,
        "authentication: {type: scram-sha-512}, authorization: {type: simple, acls: [%s]}"
            .formatted(acls));
  }

  ImportedTree write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), text);
    return this;
  }

  ImportTask task() {
    return new ImportTask(new SilentLog(), new ProjectPaths(root, root), root.resolve("new.yaml"));
  }

  ImportedCluster read() {
    return task().readClusters(root).clusters().get(0);
  }

  /** Imports the first cluster, and checks that it compiles and grants no new access. */
  ImportResult run() {
    ImportResult result = task().importCluster(read(), root);
    assertTrue(result.isCompared(), result.kafkaYaml());
    assertEquals(List.of(), result.addedAccess());
    return result;
  }

  static String summaryOf(ImportResult result) {
    return String.join("\n", DifferenceSummary.format(result.differences()));
  }

  /** Returns a value under {@code spec} in flow style, with sorted keys and without quotes. */
  static String field(ImportResult result, String name) {
    YamlNode value = YamlReader.readSingleDocument(
            "kafka.yaml", result.kafkaYaml(), YamlLimits.KAFKA_YAML, new Findings())
        .orElseThrow()
        .at("spec", name);
    return value == null
        ? "unset"
        : CommentedYamlWriter.toFlowStyle(YamlTrees.toSortedTree(value)).replace("\"", "");
  }
}
