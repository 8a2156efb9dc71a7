package io.github.kafkak3s.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.certificates.CertificateAuthority;
import io.github.kafkak3s.core.certificates.TlsIdentity;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Renews short-lived certificates under load, in a cluster without the agent. The test only
 * replaces Secrets, as cert-manager does, and the restarter does the rest.
 */
@OnCluster
class RenewalRestartsE2E {
  private static final String HOST = "kafka.example.org";
  private static final String WRONG_HOST = "shop.example.org";
  private static final int EXTERNAL_PORT = 9097;
  private static final int INTERNAL_PORT = 9095;
  private static final String[] PODS = {"kafka-0", "kafka-1", "kafka-2"};

  /** Long enough for the first start and one rolling restart. */
  private static final Duration FIRST_LIFETIME =
      Duration.ofMinutes(Long.getLong("kafka-k3s.e2e.lifetime", 9));

  private static final Duration LIFETIME = Duration.ofHours(1);

  @RegisterExtension
  static final TestCluster testCluster = TestCluster.named("renewal");

  private static final RestarterPod restarter = new RestarterPod(testCluster);

  private static CertificateAuthority authority;
  private static SimulatedIssuer issuer;
  private static X509Certificate first;

  @Test
  @Order(10)
  void restarterGetsNoPrivateKey() {
    testCluster.runScenario("renewal: first apply", ExpectedRestarts.none(), () -> {
      deployCluster();
      assertEquals(
          List.of("kafka-tls/ca.crt", "kafka-tls/tls.crt", "public/tls.crt"),
          testCluster
              .namespace()
              .exec(
                  "deployment/kafka-restarter",
                  "restarter",
                  "cd /etc/kafka-k3s-certificates && ls */*")
              .lines()
              .toList());
    });
  }

  @Test
  @Order(20)
  void renewsExpiringCertificateAlthoughListenerSecretIsWrong() {
    testCluster.runScenario(
        "renewal: the cluster's certificate, beside a wrong Secret",
        ExpectedRestarts.onceEach(PODS),
        () -> {
          issueListenerCertificate(WRONG_HOST);
          restarter.awaitLastLogLine("is not valid for " + HOST);
          X509Certificate renewed = issueClusterCertificate(LIFETIME);
          awaitRestarts(3);
          assertServed(renewed, INTERNAL_PORT);
        });
  }

  @Test
  @Order(30)
  void loadsBothCertificatesWithOneRestart() {
    testCluster.runScenario(
        "renewal: the cluster's and a listener's certificate",
        ExpectedRestarts.onceEach(PODS),
        () -> {
          X509Certificate external = issueListenerCertificate(HOST);
          X509Certificate renewed = issueClusterCertificate(LIFETIME);
          awaitRestarts(6);
          assertServed(external, EXTERNAL_PORT);
          assertServed(renewed, INTERNAL_PORT);
        });
  }

  @Test
  @Order(40)
  void worksAfterTheFirstCertificateHasExpired() {
    testCluster.runScenario(
        "renewal: the first certificate expires", ExpectedRestarts.none(), () -> {
          Wait.until(
              "the first certificate has expired",
              () -> Instant.now().isAfter(first.getNotAfter().toInstant()));
          String status = testCluster.awaitHealthyStatus();
          System.out.print(status);
          assertTrue(status.contains("clients can write") && !status.contains("KK5020"), status);
        });
  }

  private static void deployCluster() throws GeneralSecurityException {
    testCluster.writeKafkaYaml("""
        version: %s
        agent: false
        restarter: true
        nodePools:
          kafka: {replicas: 3, %s}
        tls: {secret: kafka-tls}
        authentication: scram-sha-512
        listeners:
          EXTERNAL:
            port: %s
            for: clients
            tls: {secret: public}
            expose: {type: NodePort, host: %s, port: 31960}
        users:
          shop: {writes: [drill], reads: [drill]}
        """.formatted(
            TestCluster.KAFKA_VERSION, TestCluster.SMALL_POOL_FIELDS, EXTERNAL_PORT, HOST));
    testCluster.project().mvn("generate");
    testCluster
        .project()
        .sh("kubectl apply -f deploy/kafka/kafka-namespace.yaml")
        .outputOrFail();
    testCluster.applySecrets();
    authority =
        CertificateAuthority.fromPem(readSecret("kafka-ca", "crt"), readSecret("kafka-ca", "key"));
    issuer = new SimulatedIssuer(
        testCluster,
        TlsIdentity.parseCertificates(readSecret("kafka-tls", "crt")).get(0));
    first = issueClusterCertificate(FIRST_LIFETIME);
    issueListenerCertificate(HOST);
    testCluster.applyManifests();
    testCluster.startClient(testCluster.namespace(), "kafka-user-shop");
    testCluster.awaitRollout();
  }

  private static X509Certificate issueClusterCertificate(Duration lifetime)
      throws GeneralSecurityException {
    return issuer.issue(authority, lifetime, TlsIdentity.toPem(authority.certificate()));
  }

  /** Writes the Secret without {@code ca.crt}, as a public issuer does. */
  private static X509Certificate issueListenerCertificate(String host)
      throws GeneralSecurityException {
    TlsIdentity identity = CertificateAuthority.createForCluster("public")
        .withLifetime(LIFETIME)
        .issue(new X500Principal("CN=" + host), List.of(host), List.of());
    testCluster.project().write("public/tls.crt", identity.chainPem());
    testCluster.project().write("public/tls.key", identity.keyPem(Optional.empty()));
    SimulatedIssuer.applySecret(testCluster, "public", "public");
    return identity.chain().get(0);
  }

  private static void awaitRestarts(int total) {
    Wait.until(
        "the restarter has evicted " + total + " pods",
        () -> restarter.evictedPods().size() >= total);
    restarter.awaitLastLogLine("All pods are up to date.");
  }

  private static void assertServed(X509Certificate expected, int port)
      throws GeneralSecurityException {
    for (String pod : PODS) {
      String pem = testCluster
          .namespace()
          .exec(pod, "kafka", "keytool -J-Xmx32m -printcert -rfc -sslserver localhost:" + port);
      assertEquals(expected, TlsIdentity.parseCertificates(pem).get(0), pod);
    }
  }

  private static String readSecret(String name, String extension) {
    String data = testCluster
        .namespace()
        .kubectl("get", "secret", name, "-o", "jsonpath={.data.tls\\." + extension + "}");
    return new String(Base64.getDecoder().decode(data.strip()), UTF_8);
  }
}
