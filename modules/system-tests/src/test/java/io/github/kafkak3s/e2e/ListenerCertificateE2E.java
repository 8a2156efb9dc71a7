package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.github.kafkak3s.core.certificates.CertificateAuthority;
import io.github.kafkak3s.core.certificates.TlsIdentity;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * End-to-end tests of an external listener with a certificate from a separate CA, such as Let's
 * Encrypt.
 */
@OnCluster
class ListenerCertificateE2E {
  private static final String HOST = "kafka.example.org";
  private static final int EXTERNAL_PORT = 9097;
  private static final int INTERNAL_PORT = 9095;

  @RegisterExtension
  static final TestCluster testCluster = TestCluster.named("listener");

  @Test
  @Order(10)
  void externalListenerServesItsOwnCertificate() {
    testCluster.runScenario(
        "first apply with a certificate for an external listener", ExpectedRestarts.none(), () -> {
          testCluster.writeKafkaYaml("""
          version: %s
          nodePools:
            kafka: {replicas: 1, %s}
          tls: {secret: kafka-tls}
          authentication: scram-sha-512
          listeners:
            EXTERNAL:
              port: %s
              for: clients
              tls: {secret: public}
              expose: {type: NodePort, host: %s, port: 31970}
          users:
            shop: {writes: [drill], reads: [drill]}
          """.formatted(
                  TestCluster.KAFKA_VERSION, TestCluster.SMALL_POOL_FIELDS, EXTERNAL_PORT, HOST));
          testCluster.deploy();
          testCluster.applySecrets();
          String issued = issueCertificate();
          testCluster.startClient(testCluster.namespace(), "kafka-user-shop");
          testCluster.awaitRollout();
          assertEquals(issued, servedCertificate(EXTERNAL_PORT));
          assertNotEquals(issued, servedCertificate(INTERNAL_PORT));
        });
  }

  @Test
  @Order(20)
  void reloadsRenewedListenerCertificateWithoutRestart() {
    testCluster.runScenario(
        "the external listener's certificate is renewed", ExpectedRestarts.none(), () -> {
          String internal = servedCertificate(INTERNAL_PORT);
          String issued = issueCertificate();
          Wait.until(
              "the listener has the new certificate",
              () -> issued.equals(servedCertificate(EXTERNAL_PORT)));
          assertEquals(internal, servedCertificate(INTERNAL_PORT));
        });
  }

  /**
   * Writes the Secret without {@code ca.crt}, as a public issuer does, and returns the certificate.
   */
  private static String issueCertificate() throws GeneralSecurityException {
    TlsIdentity identity = CertificateAuthority.createForCluster("public")
        .issue(new X500Principal("CN=" + HOST), List.of(HOST), List.of());
    testCluster.project().write("public/tls.crt", identity.chainPem());
    testCluster.project().write("public/tls.key", identity.keyPem(Optional.empty()));
    SimulatedIssuer.applySecret(testCluster, "public", "public");
    return firstCertificate(identity.chainPem());
  }

  /** Returns the certificate that the broker presents to a new connection on a port. */
  private static String servedCertificate(int port) {
    String command = "keytool -J-Xmx32m -printcert -rfc -sslserver localhost:" + port;
    return firstCertificate(testCluster.namespace().exec("kafka-0", "kafka", command));
  }

  private static String firstCertificate(String pem) {
    return pem.substring(0, pem.indexOf("-----END")).replaceAll("\\s", "");
  }
}
