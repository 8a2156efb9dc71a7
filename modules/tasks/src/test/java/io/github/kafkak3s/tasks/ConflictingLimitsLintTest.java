package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests limits in kafka.yaml that are valid alone, but block a drain, a broker or a record. */
class ConflictingLimitsLintTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      5 | , path: /mnt/kafka, nodes: [a, b, c, a, b] | '' | KK7013 warning /spec
      5 | '' | target: {nodes: {servers: 1, agents: 2}} | KK7013 warning /spec
      3 | '' | target: {nodes: {servers: 1, agents: 2}} | ''
      3 | '' | topics: {scans: {partitions: 1, config: {max.message.bytes: 101Mi}}} | KK3017 warning /spec/topics/scans/config/max.message.bytes
      3 | '' | topics: {scans: {partitions: 1, config: {max.message.bytes: 64Mi}}} | ''
      3 | '' | config: {max.connections.per.ip: 0, max.connections.per.ip.overrides: "192.0.2.1:9"} | KK3020 error /spec/config/max.connections.per.ip
      3 | '' | config: {max.connections.per.ip.overrides: "192.0.2.1:0"} | ''
      """)
  void reportsConflictAtItsField(
      int replicas, String storage, String field, String expected, @TempDir Path project)
      throws IOException {
    Path file =
        Files.writeString(project.resolve("kafka.yaml"), """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: bus}
        spec:
          version: 4.3.1
          nodePools: {bus: {replicas: %s, spread: preferred, storage: {size: 100Gi%s}}}
          %s
        """.formatted(replicas, storage, field));
    Compilation compilation =
        KafkaCompiler.compile(project, file, new Findings()).orElseThrow();

    assertEquals(
        expected,
        CompiledBundles.lint(compilation, new Findings()).findings().stream()
            .filter(each -> each.severity() != Severity.INFO
                && each.rule().id().matches("KK3017|KK3020|KK7013"))
            .map(each -> String.join(
                " ", each.rule().id(), each.severity().label(), each.location().pointer()))
            .collect(Collectors.joining(", ")));
  }
}
