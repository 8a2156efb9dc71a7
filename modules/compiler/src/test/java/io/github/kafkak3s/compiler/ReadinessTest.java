package io.github.kafkak3s.compiler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.core.diagnostics.Findings;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which pods use the in-sync readiness check and which use a TCP probe. */
class ReadinessTest {
  @TempDir
  private Path project;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{replicas: 3, storage: {size: 9Gi}} | true",
        "{replicas: 1, storage: {size: 9Gi}} | false",
        "{replicas: 3, storage: {size: 9Gi}, resources: {limits: {memory: 512Mi}, requests: {memory: 512Mi}}} | true",
        "{replicas: 3, storage: {size: 9Gi}, heap: 800m} | true",
      })
  void usesInSyncReadinessOnlyWithMultipleBrokers(String pool, boolean isByReplicas)
      throws Exception {
    Path file = Files.writeString(project.resolve("kafka.yaml"), """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka}
        spec:
          version: 4.3.1
          nodePools: {kafka: %s}
        """.formatted(pool));
    Findings findings = new Findings();
    Compilation compilation = KafkaCompiler.compile(project, file, findings)
        .orElseThrow(() -> new AssertionError(findings.sorted()));
    String set = GoldenBundles.outputFiles(compilation).get("kafka/kafka-statefulset.yaml");
    assertEquals(isByReplicas, set.contains("/tmp/readiness; echo"));
    assertEquals(isByReplicas, set.contains("-javaagent:/etc/kafka-k3s/node.jar="));
    assertEquals(isByReplicas, set.contains("minReadySeconds: 10\n"), set);
  }
}
