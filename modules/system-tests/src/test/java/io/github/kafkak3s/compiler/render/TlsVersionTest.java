package io.github.kafkak3s.compiler.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.brokers.local.LocalBundles;
import io.github.kafkak3s.brokers.local.LocalCluster;
import io.github.kafkak3s.brokers.local.LocalSettings;
import io.github.kafkak3s.brokers.local.LocalSettings.Addressing;
import io.github.kafkak3s.brokers.local.TestKafkaJars;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.compiler.plan.PlannedProject;
import io.github.kafkak3s.core.kafka.CertificateReload;
import io.github.kafkak3s.manifests.ManifestModel;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.Optional;
import java.util.Properties;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a real broker accepts only the TLS versions and cipher suites of kafka.yaml. */
@Tag("slow")
class TlsVersionTest {
  private static final String SUITE = "TLS_CHACHA20_POLY1305_SHA256";

  @TempDir
  Path directory;

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void brokerLimitedToTls13RefusesTls12(boolean hasAgent) throws Exception {
    ManifestModel bundle = compile(hasAgent);
    try (LocalCluster cluster = LocalCluster.prepare(
        bundle,
        bundle.clusters().get(0),
        TestKafkaJars.of(SampleBundles.RELEASE),
        new LocalSettings(
            directory.resolve("run"), Addressing.OWN_PORTS, Optional.empty(), true))) {
      LocalBundles.startAndAwaitReady(cluster);
      assertEquals(
          hasAgent,
          Files.readString(cluster.pods().get(0).log())
              .contains(CertificateReload.ENGINE_FACTORY_CLASS));
      String limited = cluster.bootstrapServers().get("MODERN");
      SSLContext client = clientContext(cluster.writeClientProperties("MODERN"));

      assertEquals(SUITE, handshake(client, limited, "TLSv1.3").getCipherSuite());
      SSLHandshakeException refusal =
          assertThrows(SSLHandshakeException.class, () -> handshake(client, limited, "TLSv1.2"));
      assertTrue(refusal.getMessage().contains("protocol_version"), refusal::toString);
      assertEquals(
          "TLSv1.2",
          handshake(client, cluster.bootstrapServers().get("LEGACY"), "TLSv1.2").getProtocol());
    }
  }

  private ManifestModel compile(boolean hasAgent) throws IOException {
    PlannedProject project =
        new PlannedProject("""
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka}
        spec:
          version: %s
          agent: %s
          tls: {secret: kafka-tls}
          authentication: none
          nodePools: {kafka: {replicas: 1, storage: {size: 10Gi}}}
          listeners:
            MODERN: {port: 9192, for: clients}
            LEGACY: {port: 9193, for: clients}
          config:
            ssl.enabled.protocols: TLSv1.3
            ssl.cipher.suites: %s
            listener.name.legacy.ssl.enabled.protocols: TLSv1.2
            listener.name.legacy.ssl.cipher.suites: [TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384, TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384]
        """.formatted(SampleBundles.RELEASE, hasAgent, SUITE));
    Path bundle = Files.createDirectory(directory.resolve("bundle"));
    CaseFiles.replaceContents(bundle, project.bundle().files());
    return LocalBundles.loadModel(bundle);
  }

  private static SSLContext clientContext(Path clientConfig)
      throws IOException, GeneralSecurityException {
    Properties config = new Properties();
    config.load(new StringReader(Files.readString(clientConfig)));
    String pem = config.getProperty("ssl.truststore.certificates");
    byte[] ca = Base64.getMimeDecoder().decode(pem.replaceAll("-----[A-Z ]+-----", ""));
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    trusted.setCertificateEntry(
        "ca",
        CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(ca)));
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(trusted);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }

  private static SSLSession handshake(SSLContext client, String address, String protocol)
      throws IOException {
    URI server = URI.create("//" + address);
    try (SSLSocket socket =
        (SSLSocket) client.getSocketFactory().createSocket(server.getHost(), server.getPort())) {
      socket.setEnabledProtocols(new String[] {protocol});
      socket.startHandshake();
      return socket.getSession();
    }
  }
}
