package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests KK5014 on generated clusters with the egress policies of docs/network-policies.md. */
class EgressPoliciesTest {
  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka, namespace: kafka}
      spec:
        version: 4.3.1
        nodePools:
          kafka: {replicas: 3, storage: {size: 20Gi}}
        topics: {orders: {}}
        extraManifests: [policies.yaml]
      """;

  private static final String DEFAULT_DENY = """
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: default-deny, namespace: kafka}
      spec: {podSelector: {}, policyTypes: [Egress]}
      ---
      """;

  @TempDir
  private Path directory;

  @Test
  void documentedPoliciesAllowEveryGeneratedPod() throws IOException {
    String fields =
        backupTo("s3:https://s3.example.net/kafka") + "  restarter: true\n  metrics: {}\n";
    assertEquals(List.of(), blockedConnections(fields, documentedPolicies()));
  }

  @ParameterizedTest
  @CsvSource({
    "s3:https://s3.example.net/kafka, at s3.example.net:443, 443",
    "s3:s3.example.net/kafka, at s3.example.net:443, 443",
    "s3:http://192.0.2.7:9000/kafka, at 192.0.2.7:9000, 9000",
    "rest:http://nas.example.net/kafka, at nas.example.net:80, 80",
    "b2:bucket:kafka, on port 443, 443",
    "s3:http://minio.storage.svc:9000/kafka, at minio.storage.svc:9000, 9000"
  })
  void reportsBlockedRepositoryUntilItsPortIsAllowed(String repository, String address, int port)
      throws IOException {
    String fields = backupTo(repository);
    assertBlocked("the backup repository " + address, blockedConnections(fields, clusterPolicy()));
    String allowed = documentedPolicies().replace("{port: 443}", "{port: " + port + "}");
    assertEquals(List.of(), blockedConnections(fields, allowed));
  }

  @Test
  void reportsRepositoryOnAnotherPort() throws IOException {
    assertBlocked(
        "the backup repository at s3.example.net:9000",
        blockedConnections(backupTo("s3:https://s3.example.net:9000/kafka"), documentedPolicies()));
  }

  @Test
  void reportsRestarterThatMayReachOnlyTheServicePort() throws IOException {
    assertBlocked(
        "the Kubernetes API server on port 6443",
        blockedConnections("  restarter: true\n", documentedPolicies().replace("6443", "443")));
  }

  @Test
  void reportsBlockedOauthProviderAndTieredStorage() throws IOException {
    String oauth = """
          tls: {secret: kafka-tls}
          authentication: oauth
          oauth:
            issuer: https://sso.example.net
            audience: kafka
            jwksEndpointUrl: https://sso.example.net/keys
        """;
    assertBlocked(
        "the OAuth provider at sso.example.net:443",
        blockedConnections(oauth, documentedPolicies()));
    String storage = "  config: {rsm.config.storage.s3.endpoint.url: http://s3.example.net}\n";
    assertBlocked(
        "the tiered storage at s3.example.net:80",
        blockedConnections(storage, documentedPolicies()));
  }

  private static void assertBlocked(String destination, List<String> messages) {
    assertEquals(1, messages.size(), messages.toString());
    assertTrue(messages.get(0).endsWith(" from reaching " + destination), messages.get(0));
  }

  private static String backupTo(String repository) {
    return "  backup: {repository: \"%s\", secret: storage}\n".formatted(repository);
  }

  private static String documentedPolicies() throws IOException {
    String page = Files.readString(CaseFiles.repositoryRoot().resolve("docs/network-policies.md"));
    int start = page.indexOf("# All pods of the cluster");
    return page.substring(start, page.indexOf("```", start));
  }

  /** Returns the first documented policy, which allows only DNS and the cluster's own pods. */
  private static String clusterPolicy() throws IOException {
    String policies = documentedPolicies();
    return policies.substring(0, policies.indexOf("---"));
  }

  private List<String> blockedConnections(String fields, String policies) throws IOException {
    Files.writeString(directory.resolve("policies.yaml"), DEFAULT_DENY + policies);
    Path file = Files.writeString(directory.resolve("kafka.yaml"), KAFKA_YAML + fields);
    Findings findings = new Findings();
    Compilation compilation = KafkaCompiler.compile(directory, file, findings)
        .orElseThrow(() -> new AssertionError(findings.sorted()));
    return CompiledBundles.lint(compilation, findings).findings().stream()
        .filter(finding -> finding.rule().id().equals("KK5014"))
        .map(Finding::message)
        .toList();
  }
}
