package io.github.kafkak3s.compiler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.core.diagnostics.Findings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how the replica move instructions in the provisioner's state file change over a series of
 * commits to kafka.yaml.
 */
class ReplicaMovesTest {
  private static final String STATE_CONFIG_MAP_FILE = "kafka-provision-configmap.yaml";
  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka}
      spec:
        version: 4.3.1
        nodePools:
          kafka: {replicas: 3, firstNodeId: 0, storage: {size: 10Gi}}
      """;

  @TempDir
  private Path project;

  private Map<String, String> files;

  @Test
  void brokerIsAddedDrainedRemovedAndAddedAgain() throws IOException {
    commitAndGetMoveLines("");
    assertFalse(files.containsKey(STATE_CONFIG_MAP_FILE));
    String kafkaPods = files.get("kafka-statefulset.yaml");
    assertEquals(List.of("added 100", "added 101"), commitAndGetMoveLines(brokerPoolYaml(2)));
    assertEquals(
        List.of("added 100", "drain 101"), commitAndGetMoveLines(brokerPoolYaml(2) + drainYaml(1)));
    assertEquals(List.of("added 100", "removed 101"), commitAndGetMoveLines(brokerPoolYaml(1)));
    assertEquals(List.of("added 100", "added 101"), commitAndGetMoveLines(brokerPoolYaml(2)));
    assertEquals(List.of("removed 100", "removed 101"), commitAndGetMoveLines(""));
    assertEquals(kafkaPods, files.get("kafka-statefulset.yaml"));
  }

  @Test
  void unrelatedCommitKeepsPendingReplicaMove() throws IOException {
    commitAndGetMoveLines(brokerPoolYaml(1));
    commitAndGetMoveLines(brokerPoolYaml(2));
    assertEquals(
        List.of("added 101"),
        commitAndGetMoveLines(brokerPoolYaml(2) + "  topics: {orders: {}}\n"));
  }

  @Test
  void brokerRemovedFromDrainListCountsAsAdded() throws IOException {
    assertEquals(
        List.of("drain 100", "throttle 20971520"),
        commitAndGetMoveLines(
            brokerPoolYaml(1) + drainYaml(0) + "  rebalance: {throttle: 20Mi}\n"));
    assertEquals(List.of("added 100"), commitAndGetMoveLines(brokerPoolYaml(1)));
  }

  @Test
  void replicasAreRemovedOnlyAfterACommitLowersTheFactor() throws IOException {
    assertEquals(List.of(), commitAndGetMoveLines(topicYamlWithReplicas(1)));
    assertEquals(List.of(), commitAndGetMoveLines(topicYamlWithReplicas(3)));
    assertEquals(List.of("shrink orders from=3"), commitAndGetMoveLines(topicYamlWithReplicas(1)));
    assertEquals(List.of("shrink orders from=3"), commitAndGetMoveLines(topicYamlWithReplicas(2)));
    assertEquals(List.of(), commitAndGetMoveLines(topicYamlWithReplicas(3)));
    assertEquals(List.of(), commitAndGetMoveLines("  topics: {orders: {partitions: 2}}\n"));
    assertEquals(List.of("shrink orders from=3"), commitAndGetMoveLines(topicYamlWithReplicas(2)));
  }

  @Test
  void addsInternalTopicReplicasWhenFactorIsRaised() throws IOException {
    commitAndGetMoveLines("  config: {offsets.topic.replication.factor: 1}\n");
    assertTrue(commitAndGetMoveLines("").contains("replicate __consumer_offsets replicas=3"));
    assertFalse(files.get(STATE_CONFIG_MAP_FILE).contains("replicate *"));
  }

  private static String brokerPoolYaml(int count) {
    return "    more: {roles: [broker], replicas: %s, firstNodeId: 100, storage: {size: 10Gi}}\n"
        .formatted(count);
  }

  private static String drainYaml(int ordinal) {
    return "  drain: [kafka-more-" + ordinal + "]\n";
  }

  private static String topicYamlWithReplicas(int replicas) {
    return "  topics: {orders: {replicationFactor: %s, config: {min.insync.replicas: 1}}}\n"
        .formatted(replicas);
  }

  /**
   * Generates the bundle twice and asserts that the second run changes nothing, as the
   * {@code check} goal would. Returns the replica move lines of the provisioner's state file.
   */
  private List<String> commitAndGetMoveLines(String ending) throws IOException {
    Files.writeString(project.resolve("kafka.yaml"), KAFKA_YAML + ending);
    files = generate();
    assertEquals(files, generate());
    return files
        .getOrDefault(STATE_CONFIG_MAP_FILE, "")
        .lines()
        .map(String::strip)
        .filter(line -> line.matches("(added|drain|removed|shrink|throttle|replicate) .*"))
        .toList();
  }

  private Map<String, String> generate() throws IOException {
    Path output = project.resolve("deploy");
    Findings findings = new Findings();
    Map<String, String> generated = KafkaCompiler.compile(
            new SourceFiles(project, project.resolve("kafka.yaml")),
            CommittedBundles.of(output, "deploy"),
            CompileOptions.NONE,
            findings)
        .orElseThrow(() -> new AssertionError(findings.sorted()))
        .bundles()
        .get(0)
        .files();
    CaseFiles.replaceContents(output.resolve("kafka"), generated);
    return generated;
  }
}
