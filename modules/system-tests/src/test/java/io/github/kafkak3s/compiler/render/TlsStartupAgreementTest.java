package io.github.kafkak3s.compiler.render;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.core.certificates.CertificateAuthority;
import io.github.kafkak3s.core.certificates.CertificateAuthority.KeyType;
import io.github.kafkak3s.core.certificates.TlsIdentity;
import io.github.kafkak3s.core.diagnostics.Findings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.security.auth.x500.X500Principal;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.network.ConnectionMode;
import org.apache.kafka.common.security.ssl.SslFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the compiler's TLS checks with the handshake that a broker tries at startup. */
@Tag("slow")
class TlsStartupAgreementTest {
  private static final String RSA = "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384";
  private static final List<String> SUITES = List.of(
      "",
      RSA,
      RSA + ",TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
      RSA + ",TLS_AES_128_GCM_SHA256",
      "TLS_ECDHE_ECDSA_WITH_RC4_128_SHA",
      "TLS_AES_256_GCM_SHA_384,TLS_AES_128_GCM_SHA256");

  @TempDir
  Path directory;

  @Test
  void compilerAcceptsExactlyTheSettingsWithWhichKafkaStarts() throws Exception {
    CertificateAuthority ca = CertificateAuthority.createForTests(KeyType.EC);
    Map<String, String> stores = new HashMap<>(TlsIdentity.truststoreProperties(ca.certificate()));
    stores.putAll(
        ca.issue(new X500Principal("CN=kafka"), List.of("kafka"), List.of()).keystoreProperties());
    List<Map<String, String>> disagreements = new ArrayList<>();
    for (String context : List.of("", "TLS", "SSL", "TLSv1.2", "TLS1.3")) {
      for (String versions : List.of("", "TLSv1.2", "TLSv1.3")) {
        for (String suites : SUITES) {
          Map<String, String> config = new TreeMap<>(Map.of(
              "ssl.protocol",
              context,
              "ssl.enabled.protocols",
              versions,
              "ssl.cipher.suites",
              suites));
          config.values().removeIf(String::isEmpty);
          if (compiles(config) != starts(stores, config)) {
            disagreements.add(config);
          }
        }
      }
    }
    assertEquals(List.of(), disagreements);
  }

  private boolean compiles(Map<String, String> config) throws IOException {
    String entries = config.entrySet().stream()
        .map(entry -> "%s: '%s'".formatted(entry.getKey(), entry.getValue()))
        .collect(Collectors.joining(", "));
    Path file = Files.writeString(directory.resolve("kafka.yaml"), """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka}
        spec:
          version: 4.3.1
          agent: false
          tls: {secret: kafka-tls}
          authentication: none
          nodePools: {kafka: {replicas: 1, storage: {size: 10Gi}}}
          config: {%s}
        """.formatted(entries));
    return KafkaCompiler.compile(directory, file, new Findings()).isPresent();
  }

  private static boolean starts(Map<String, String> stores, Map<String, String> config) {
    Map<String, String> all = new HashMap<>(stores);
    all.putAll(config);
    try (SslFactory factory = new SslFactory(ConnectionMode.SERVER, "none", true)) {
      factory.configure(new ConfigDef().withClientSslSupport().parse(all));
      return true;
    } catch (KafkaException | IllegalArgumentException rejected) {
      return false;
    }
  }
}
