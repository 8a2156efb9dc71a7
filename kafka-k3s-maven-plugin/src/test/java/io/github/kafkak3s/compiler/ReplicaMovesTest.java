package io.github.kafkak3s.compiler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.transition.CommittedBundles;
import io.github.kafkak3s.core.diagnostics.Findings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how the replica move instructions in the provisioner's state file change over a series of
 * commits to kafka.yaml.
 */
class ReplicaMovesTest {
  private static final String STATE = "kafka-provision-configmap.yaml";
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
    commit("");
    assertFalse(files.containsKey(STATE));
    String kafkaPods = files.get("kafka-statefulset.yaml");
    assertEquals(List.of("added 100", "added 101"), commit(brokers(2)));
    assertEquals(List.of("added 100", "drain 101"), commit(brokers(2) + drain(1)));
    assertEquals(List.of("added 100", "removed 101"), commit(brokers(1)));
    assertEquals(List.of("added 100", "added 101"), commit(brokers(2)));
    assertEquals(List.of("removed 100", "removed 101"), commit(""));
    assertEquals(kafkaPods, files.get("kafka-statefulset.yaml"));
  }

  @Test
  void unrelatedCommitDoesNotEndAMove() throws IOException {
    commit(brokers(1));
    commit(brokers(2));
    assertEquals(List.of("added 101"), commit(brokers(2) + "  topics: {orders: {}}\n"));
  }

  @Test
  void brokerThatIsNoLongerDrainedIsFilled() throws IOException {
    assertEquals(
        List.of("drain 100", "throttle 20971520"),
        commit(brokers(1) + drain(0) + "  rebalance: {throttle: 20Mi}\n"));
    assertEquals(List.of("added 100"), commit(brokers(1)));
  }

  @Test
  void replicasAreRemovedOnlyAfterACommitLowersTheFactor() throws IOException {
    assertEquals(List.of(), commit(factor(1)));
    assertEquals(List.of(), commit(factor(3)));
    assertEquals(List.of("shrink orders from=3"), commit(factor(1)));
    assertEquals(List.of("shrink orders from=3"), commit(factor(2)));
    assertEquals(List.of(), commit(factor(3)));
    assertEquals(List.of(), commit("  topics: {orders: {partitions: 2}}\n"));
    assertEquals(List.of("shrink orders from=3"), commit(factor(2)));
  }

  @Test
  void internalTopicsFollowAHigherFactor() throws IOException {
    commit("  config: {offsets.topic.replication.factor: 1}\n");
    assertTrue(commit("").contains("replicate __consumer_offsets replicas=3"));
    assertFalse(files.get(STATE).contains("replicate *"));
  }

  private static String brokers(int count) {
    return "    more: {roles: [broker], replicas: %s, firstNodeId: 100, storage: {size: 10Gi}}\n"
        .formatted(count);
  }

  private static String drain(int ordinal) {
    return "  drain: [kafka-more-" + ordinal + "]\n";
  }

  private static String factor(int replicas) {
    return "  topics: {orders: {replicationFactor: %s, config: {min.insync.replicas: 1}}}\n"
        .formatted(replicas);
  }

  /**
   * Generates the bundle twice and asserts that the second run changes nothing, as the
   * {@code check} goal would. Returns the replica move lines of the provisioner's state file.
   */
  private List<String> commit(String ending) throws IOException {
    Files.writeString(project.resolve("kafka.yaml"), KAFKA_YAML + ending);
    files = generate();
    assertEquals(files, generate());
    return files
        .getOrDefault(STATE, "")
        .lines()
        .map(String::strip)
        .filter(line -> line.matches("(added|drain|removed|shrink|throttle|replicate) .*"))
        .toList();
  }

  private Map<String, String> generate() throws IOException {
    Path output = project.resolve("deploy");
    Findings findings = new Findings();
    Map<String, String> generated = KafkaCompiler.compile(
            project,
            project.resolve("kafka.yaml"),
            Optional.of(CommittedBundles.of(output, "deploy")),
            findings)
        .orElseThrow(() -> new AssertionError(findings.sorted()))
        .bundles()
        .get(0)
        .files();
    CaseFiles.replace(output.resolve("kafka"), generated);
    return generated;
  }
}
