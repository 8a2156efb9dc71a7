package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.core.diagnostics.Findings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that an external listener on localhost, as used with k3d or kind, produces exactly one
 * finding.
 */
class ExposedLocalhostTest {
  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka, namespace: kafka}
      spec:
        version: 4.3.1
        nodePools:
          kafka: {replicas: %s, storage: {size: 2Gi}}
        listeners:
          CLIENT: {port: 9092, for: clients}
          LAPTOP: {port: 9097, for: clients, expose: {type: %s, host: "%s", port: %s}}
      """;

  private static final String HELP =
      "set expose.host of the listener LAPTOP in kafka.yaml to a name or address that external"
          + " clients can connect to";

  @ParameterizedTest
  @CsvSource({
    "1, NodePort, localhost, 30000, 30000 and 30001",
    "3, NodePort, localhost, 30000, 30000 to 30003",
    "1, NodePort, 127.0.0.1, 31000, 31000 and 31001",
    "1, LoadBalancer, localhost, 9097, 9097 and 9098"
  })
  void reportsPortsToForwardWhenHostIsLocalhost(
      int replicas, String type, String host, int port, String forwarded, @TempDir Path directory)
      throws IOException {
    assertEquals(
        List.of(
            "info KK5017 the listener LAPTOP is advertised as localhost, so clients can connect only from a computer that forwards these ports: "
                + forwarded + "; to let other computers connect, " + HELP),
        externalAccessFindings(directory, KAFKA_YAML.formatted(replicas, type, host, port)));
  }

  @ParameterizedTest
  @CsvSource({"kafka-0-laptop", "kafka-bootstrap-laptop.kafka", "kafka-0.kafka.kafka.svc"})
  void rejectsClusterInternalNameAsExternalHost(String host, @TempDir Path directory)
      throws IOException {
    assertEquals(
        List.of(
            "error KK5017 Service \"kafka-0-laptop\" exposes the listener LAPTOP of kafka-0 to external clients, but that listener is advertised as "
                + host + ":30001; " + HELP),
        externalAccessFindings(directory, KAFKA_YAML.formatted(1, "NodePort", host, 30000)));
  }

  /** Returns the findings about host names and external access. */
  private static List<String> externalAccessFindings(Path directory, String text)
      throws IOException {
    Path file = Files.writeString(directory.resolve("kafka.yaml"), text);
    Findings findings = new Findings();
    Compilation compilation = KafkaCompiler.compile(directory, file, findings).orElseThrow();
    return CompiledBundles.lint(compilation, findings).findings().stream()
        .filter(finding -> List.of("KK5002", "KK5011", "KK5017", "KK5018")
            .contains(finding.rule().id()))
        .map(finding -> "%s %s %s; %s"
            .formatted(
                finding.severity().toString().toLowerCase(java.util.Locale.ROOT),
                finding.rule().id(),
                finding.message(),
                finding.help()))
        .toList();
  }
}
