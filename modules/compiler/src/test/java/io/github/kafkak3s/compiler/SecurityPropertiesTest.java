package io.github.kafkak3s.compiler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which TLS and SASL properties kafka.yaml may set. */
class SecurityPropertiesTest {
  @TempDir
  Path directory;

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      ssl.enabled.protocols: [TLSv1.2, TLSv1.3]
      ssl.enabled.protocols: TLSv1.3, ssl.cipher.suites: TLS_AES_256_GCM_SHA384
      ssl.cipher.suites: TLS_AES_256_GCM_SHA384
      ssl.cipher.suites: [TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384, TLS_AES_128_GCM_SHA256]
      ssl.enabled.protocols: TLSv1.2, ssl.cipher.suites: [TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384, TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384]
      ssl.protocol: TLSv1.2
      ssl.protocol: TLSv1.3, ssl.secure.random.implementation: DRBG
      sasl.server.max.receive.size: 65536, sasl.login.read.timeout.ms: 5000
      listener.name.apps.ssl.enabled.protocols: TLSv1.3
      """)
  void acceptsPropertiesThatThePluginDoesNotDependOn(String config) throws IOException {
    assertEquals(List.of(), compile(config));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      ssl.enabled.protocols: TLS1.3 | KK3009 | TLS version
      ssl.enabled.protocols: TLSv1.1 | KK3009 | TLS version
      ssl.cipher.suites: ECDHE-RSA-AES256-GCM-SHA384 | KK3009 | cipher suite
      ssl.enabled.protocols: TLSv1.2, listener.name.apps.ssl.cipher.suites: TLS_AES_256_GCM_SHA384 | KK3009 | enabled TLS versions
      ssl.enabled.protocols: TLSv1.2, ssl.cipher.suites: [TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384, TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256] | KK3009 | ECDSA key
      listener.name.apps.ssl.cipher.suites: TLS_DHE_RSA_WITH_AES_256_GCM_SHA384 | KK3009 | ECDSA key
      ssl.enabled.protocols: TLSv1.2, ssl.cipher.suites: [TLS_RSA_WITH_AES_256_GCM_SHA384, TLS_AES_256_GCM_SHA384] | KK3009 | ECDSA key
      ssl.cipher.suites: TLS_AES_256_GCM_SHA_384 | KK3009 | "TLS_AES_256_GCM_SHA_384", which Java does not know
      ssl.cipher.suites: [TLS_AES_256_GCM_SHA384, TLS_AES_128_GCM_SHA384] | KK3009 | "TLS_AES_128_GCM_SHA384"
      ssl.protocol: TLSv1.2, ssl.enabled.protocols: TLSv1.3 | KK3009 | allows only TLSv1.3
      ssl.protocol: TLSv1.2, listener.name.apps.ssl.enabled.protocols: TLSv1.3 | KK3009 | allows only TLSv1.3
      ssl.protocol: TLS1.3 | KK3009 | TLS version
      ssl.enabled.protocol: TLSv1.3 | KK3008 | ssl.enabled.protocol
      listener.name.other.ssl.enabled.protocols: TLSv1.3 | KK3008 | no listener
      ssl.principal.mapping.rules: DEFAULT | KK0007 | ACLs
      ssl.endpoint.identification.algorithm: "" | KK0007 | host names
      sasl.server.callback.handler.class: a.B | KK0007 | replace the authentication
      ssl.truststore.type: JKS | KK0007 | generates it
      """)
  void statesWhyAPropertyIsRejected(String config, String rule, String reason) throws IOException {
    List<Finding> findings = compile(config);
    assertEquals(List.of(rule), findings.stream().map(each -> each.rule().id()).toList());
    assertTrue(findings.get(0).message().contains(reason), findings::toString);
  }

  @Test
  void checksPoolTogetherWithTheConfigThatItInherits() throws IOException {
    String versions = "ssl.enabled.protocols: TLSv1.3";
    assertEquals(1, compile(versions, "ssl.protocol: TLSv1.2").size());
    assertEquals(
        1,
        compile("ssl.cipher.suites: TLS_AES_256_GCM_SHA384", "ssl.enabled.protocols: TLSv1.2")
            .size());
    assertEquals(List.of(), compile(versions, "ssl.cipher.suites: TLS_AES_256_GCM_SHA384"));
  }

  /** Such a cluster runs only if its Secret has the user's own RSA key. */
  @Test
  void acceptsRsaSuitesThatTheCommittedBundleAlreadyHas() throws IOException {
    String rsa = "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384";
    String ecdsa = rsa.replace("RSA", "ECDSA");
    assertEquals(List.of(), compile("ssl.cipher.suites: " + ecdsa));
    Path file = directory.resolve("kafka.yaml");
    Map<String, String> files = new HashMap<>(KafkaCompiler.compile(directory, file, new Findings())
        .orElseThrow()
        .bundles()
        .get(0)
        .files());
    files.replaceAll((name, text) -> text.replace(ecdsa, rsa));
    CaseFiles.replaceContents(directory.resolve("deploy/kafka"), files);
    Files.writeString(file, Files.readString(file).replace(ecdsa, rsa));

    Findings findings = new Findings();
    KafkaCompiler.compile(
        new SourceFiles(directory, file),
        CommittedBundles.of(directory.resolve("deploy"), "deploy"),
        CompileOptions.GENERATE,
        findings);

    assertEquals(List.of(), findings.sorted());
  }

  /** The listener has its own certificate, whose key may be RSA. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      apache/kafka          | 4.3.1 | TLS_RSA_WITH_AES_256_GCM_SHA384     | 0
      confluentinc/cp-kafka | 8.3.0 | TLS_RSA_WITH_AES_256_GCM_SHA384     | 25
      confluentinc/cp-kafka | 8.3.0 | TLS_DHE_RSA_WITH_AES_256_GCM_SHA384 | 0
      apache/kafka          | 4.3.1 | TLS_ECDHE_RSA_WITH_RC4_128_SHA      | 21
      apache/kafka          | 4.3.1 | SSL_RSA_WITH_3DES_EDE_CBC_SHA       | 21
      """)
  void warnsAboutSuitesThatTheJavaOfTheImageDisables(
      String repository, String tag, String suite, int disablingJava) throws IOException {
    Path file =
        Files.writeString(directory.resolve("kafka.yaml"), """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka}
        spec:
          version: 4.3.1
          image: {repository: %s, tag: %s}
          tls: {secret: kafka-tls}
          authentication: scram-sha-512
          nodePools: {kafka: {replicas: 3, storage: {size: 10Gi}}}
          listeners:
            APPS: {port: 9192, for: clients, tls: {secret: own}, expose: {type: Traefik, host: kafka.example.com}}
          config: {listener.name.apps.ssl.cipher.suites: %s}
        """.formatted(repository, tag, suite));
    Findings findings = new Findings();

    assertTrue(KafkaCompiler.compile(directory, file, findings).isPresent());

    List<String> messages = findings.sorted().stream()
        .filter(finding -> finding.rule().id().equals("KK3009"))
        .map(Finding::message)
        .toList();
    assertEquals(disablingJava == 0 ? 0 : 1, messages.size(), messages::toString);
    messages.forEach(message -> assertTrue(message.contains("Java " + disablingJava), message));
  }

  private List<Finding> compile(String config) throws IOException {
    return compile(config, "");
  }

  private List<Finding> compile(String config, String poolConfig) throws IOException {
    Path file =
        Files.writeString(directory.resolve("kafka.yaml"), """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka}
        spec:
          version: 4.3.1
          tls: {secret: kafka-tls}
          authentication: scram-sha-512
          nodePools: {kafka: {replicas: 3, storage: {size: 10Gi}, config: {%s}}}
          listeners: {APPS: {port: 9192, for: clients}}
          config: {%s}
        """.formatted(poolConfig, config));
    Findings findings = new Findings();
    KafkaCompiler.compile(directory, file, findings);
    return findings.sorted();
  }
}
