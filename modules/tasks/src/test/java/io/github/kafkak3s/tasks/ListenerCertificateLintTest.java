package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.core.diagnostics.Findings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the findings for the Certificate of an external listener under {@code extraManifests}. */
class ListenerCertificateLintTest {
  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka}
      spec:
        version: 4.3.1
        agent: %s
        restarter: %s
        nodePools:
          kafka: {replicas: 3, storage: {size: 20Gi}}
        tls: %s
        authentication: scram-sha-512
        listeners:
          EXTERNAL: {port: 9097, for: clients, tls: {secret: public}, expose: {type: NodePort, host: kafka.example.org, port: 31000}}
        extraManifests: [certificate.yaml]
      """;
  private static final String CERTIFICATE = """
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: {name: public, namespace: kafka}
      spec:
        secretName: public
        dnsNames: [%s]
        privateKey: {encoding: PKCS8}
        issuerRef: {name: letsencrypt, kind: ClusterIssuer}
      """;

  @TempDir
  private Path directory;

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      true  | false | {secret: kafka-tls}                        | kafka.example.org | ''
      true  | false | {certManager: {issuer: ca}}                | kafka.example.org | ''
      false | true  | {secret: kafka-tls}                        | kafka.example.org | ''
      false | true  | {certManager: {issuer: ca, duration: 24h}} | "*.example.org"   | ''
      false | false | {secret: kafka-tls}                        | kafka.example.org | KK5020
      false | false | {certManager: {issuer: ca, duration: 24h}} | kafka.example.org | KK5020 KK5020
      true  | false | {secret: kafka-tls}                        | shop.example.org  | KK5013
      """)
  void judgesEachCertificateByItsListener(
      boolean agent, boolean restarter, String tls, String name, String rules) throws IOException {
    Files.writeString(directory.resolve("certificate.yaml"), CERTIFICATE.formatted(name));
    Path file = Files.writeString(
        directory.resolve("kafka.yaml"), KAFKA_YAML.formatted(agent, restarter, tls));
    Findings findings = new Findings();
    Compilation compilation = KafkaCompiler.compile(directory, file, findings)
        .orElseThrow(() -> new AssertionError(findings.sorted()));

    var found = CompiledBundles.lint(compilation, findings).findings();

    assertEquals(
        rules,
        found.stream()
            .map(finding -> finding.rule().id())
            .filter(id -> !id.equals("KK9016"))
            .collect(Collectors.joining(" ")),
        found::toString);
  }
}
