package io.github.kafkak3s.compiler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.manifests.bundle.Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which settings environments inherit and which resources conflict between them. */
class EnvironmentsTest {
  private static final String CLUSTER_ID = "sgIrFLhlCPAWqn13JGoncA";
  private static final String PORTS =
      "listeners: {LAN: {port: 9097, for: clients, expose: {type: NodePort, host: k3s.lan, port: %s}}}";

  @TempDir
  private Path base;

  private Compilation compile(String spec, String environments) throws IOException {
    Path file = base.resolve("kafka.yaml");
    Files.writeString(file, """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka}
        spec:
          version: 4.3.1
          nodePools: {kafka: {replicas: 1, storage: {size: 10Gi}}}
          %s
        environments: {%s}
        """.formatted(spec, environments));
    Findings findings = new Findings();
    return KafkaCompiler.compile(base, file, findings)
        .orElseThrow(() -> new AssertionError(findings.sorted()));
  }

  @Test
  void inheritsClusterIdOnlyWithSameNameAndNamespace() throws IOException {
    Map<String, String> configs = compile(
            "clusterId: " + CLUSTER_ID, "prod: {}, dev: {metadata: {namespace: dev}}")
        .bundles()
        .stream()
        .collect(Collectors.toMap(
            Bundle::directory, bundle -> bundle.files().get("kafka-configmap.yaml")));
    assertTrue(configs.get("prod").contains(CLUSTER_ID));
    assertFalse(configs.get("dev").contains(CLUSTER_ID));
  }

  @Test
  void reportsOverlapForSameNameAndNamespace() throws IOException {
    Map<List<String>, String> overlaps =
        compile("lint: {}", "prod: {}, dev: {}").environmentConflicts();
    assertEquals(List.of(List.of("prod", "dev")), List.copyOf(overlaps.keySet()));
    String line = overlaps.values().iterator().next();
    assertTrue(
        line.startsWith("the environments prod and dev have the same namespace and cluster name, "),
        line);
  }

  @Test
  void selectingEnvironmentDropsOtherBundles() throws IOException {
    Compilation dev = compile("lint: {}", "prod: {}, dev: {metadata: {namespace: dev}}")
        .withOnlyEnvironment("dev");
    assertEquals(List.of("dev"), dev.bundles().stream().map(Bundle::directory).toList());
    assertEquals(
        List.of("dev"),
        dev.files().values().stream()
            .map(file -> file.metadata().effectiveNamespace())
            .toList());
  }

  @Test
  void reportsOverlapForSharedNodePort() throws IOException {
    String others = "prod: {}, dev: {metadata: {namespace: dev}";
    String line = compile(PORTS.formatted(31092), others + "}")
        .environmentConflicts()
        .get(List.of("prod", "dev"));
    assertTrue(
        line.startsWith(
            "the environments prod and dev both use node port 31092, node port 31093, "),
        line);
    assertEquals(
        Map.of(),
        compile(PORTS.formatted(31092), others + ", spec: {" + PORTS.formatted(31192) + "}}")
            .environmentConflicts());
  }
}
