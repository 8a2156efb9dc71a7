package io.github.kafkak3s.tasks;

import static io.github.kafkak3s.tasks.ImportedTree.field;
import static io.github.kafkak3s.tasks.ImportedTree.resource;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.operations.importer.ImportResult;
import io.github.kafkak3s.tasks.init.ImportTask;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the fields {@code agent} and {@code guarantees} of an imported kafka.yaml. */
class ImportModeTest {
  private static final String BOTH = "{durability: {nodeFailures: 1}, writes: {nodeFailures: 1}}";
  private static final String LITTLE_NATIVE_MEMORY =
      "resources: {limits: {memory: 1224Mi}}, jvmOptions: {-Xmx: 1g}";

  @TempDir
  private Path root;

  @Test
  void importsWithoutAgentUnlessRequested() throws IOException {
    ImportedTree tree = cluster(3, "");
    ImportResult requested = importWithAgent(tree, true);

    assertEquals("false", field(tree.run(), "agent"));
    assertEquals("true", field(requested, "agent"));
  }

  @Test
  void turnsAgentOnIfAValueNeedsItAndNamesTheReason() throws IOException {
    ImportResult result = cluster(3, LITTLE_NATIVE_MEMORY).run();

    assertEquals("true", field(result, "agent"));
    assertTrue(ImportedTree.summaryOf(result).contains("agent: true, because node pool nodes"));
  }

  @Test
  void keepsAgentOffOnRequestEvenIfAValueNeedsIt() throws IOException {
    ImportResult result = importWithAgent(cluster(3, LITTLE_NATIVE_MEMORY), false);

    assertEquals("false", field(result, "agent"));
    assertFalse(result.isCompared());
    assertEquals("unset", field(result, "guarantees"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      3 | replicas: 3                                   | {durability: {nodeFailures: 1}, writes: {nodeFailures: 1}}
      3 | replicas: 3, config: {min.insync.replicas: 1} | {writes: {nodeFailures: 1}}
      3 | replicas: 1                                   | unset
      1 | replicas: 1                                   | unset
      """)
  void statesOnlyProvedGuarantees(int nodes, String topic, String expected) throws IOException {
    ImportedTree tree =
        cluster(nodes, "").write("topic.yaml", resource("KafkaTopic", "orders", topic));
    ImportResult result = tree.run();

    assertEquals(expected, field(result, "guarantees"));
    assertEquals(
        List.of(),
        tree.task().linter().apply(result.kafkaYaml()).stream()
            .filter(finding -> finding.rule().id().equals("KK3508"))
            .toList());
  }

  @Test
  void statesNoGuaranteeIfReusedDisksHaveTopicsWithOtherReplication() throws IOException {
    ImportResult result = withReusedDisks("").run();

    assertEquals("false", field(result, "bootstrap"));
    assertEquals("unset", field(result, "guarantees"));
    assertTrue(result.kafkaYaml().contains("The file states no guarantees"), result.kafkaYaml());
  }

  @Test
  void statesGuaranteesIfReusedDisksHaveTheSameReplication() throws IOException {
    ImportResult result =
        withReusedDisks("default.replication.factor: 3, min.insync.replicas: 2").run();

    assertEquals("false", field(result, "bootstrap"));
    assertEquals(BOTH, field(result, "guarantees"));
  }

  private ImportedTree withReusedDisks(String config) throws IOException {
    return write(3, config, "", "status: {clusterId: 8nTq4mJZQ1yS5G1kxwH0aA}\n");
  }

  private ImportedTree cluster(int nodes, String poolFields) throws IOException {
    return write(nodes, "", poolFields, "");
  }

  private ImportedTree write(int nodes, String config, String poolFields, String status)
      throws IOException {
    String kafka =
        "kafka: {version: 4.1.1, listeners: [{name: apps, port: 9092, type: internal, tls: false}], config: {%s}}"
            .formatted(config);
    String pool =
        "replicas: %s, roles: [broker, controller], storage: {type: persistent-claim, size: 20Gi}, %s"
            .formatted(nodes, poolFields);
    return new ImportedTree(root)
        .write(
            "old.yaml",
            resource("Kafka", "loom", kafka) + status + resource("KafkaNodePool", "nodes", pool));
  }

  private ImportResult importWithAgent(ImportedTree tree, boolean hasAgent) {
    return new ImportTask(
            new SilentLog(),
            new ProjectPaths(root, root),
            root.resolve("new.yaml"),
            Optional.of(hasAgent))
        .importCluster(tree.read(), root);
  }
}
