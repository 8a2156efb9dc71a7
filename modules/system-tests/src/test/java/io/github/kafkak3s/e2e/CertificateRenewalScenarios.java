package io.github.kafkak3s.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.certificates.CertificateAuthority;
import io.github.kafkak3s.core.certificates.TlsIdentity;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Timer;
import java.util.TimerTask;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/**
 * Certificate renewal and CA rotation scenarios for any node pool layout. Certificate changes must
 * not restart pods.
 */
final class CertificateRenewalScenarios {
  private static final String KEY_MISMATCH_MESSAGE = "tls.key is not the key of tls.crt";

  private final TestCluster testCluster;
  private final Timer timer = new Timer("renewal", true);
  private SimulatedIssuer issuer;
  private CertificateAuthority authority;
  private CertificateAuthority second;
  private String trusted;
  private X509Certificate first;

  CertificateRenewalScenarios(TestCluster testCluster) {
    this.testCluster = testCluster;
  }

  /**
   * Runs all scenarios on a new cluster. {@code controller} maps a controller's node id to its pod
   * name.
   */
  void runScenarios(String description, String pools, IntFunction<String> controller) {
    try {
      testCluster.runScenario(
          description + ": first apply with a certificate of minutes",
          ExpectedRestarts.none(),
          () -> {
            deployCluster(pools);
          });
      testCluster.runScenario(
          description + ": another authority in three steps",
          ExpectedRestarts.none(),
          this::rotateCa);
      testCluster.runScenario(
          description + ": renewals until the first certificate has expired",
          ExpectedRestarts.none(),
          () -> {
            Wait.until(
                "the first certificate has expired",
                () -> Instant.now().isAfter(first.getNotAfter().toInstant()));
            awaitCertificateInUse();
            System.out.println(issuer.serialNumbers().size() + " certificates of "
                + SimulatedIssuer.LIFETIME + " so far");
          });
      testCluster.runScenario(
          description + ": a key of another certificate",
          ExpectedRestarts.none(),
          this::assertMismatchedKeyIsRejected);
      String leader = controller.apply(testCluster.activeControllerId(controller.apply(0)));
      testCluster.runScenario(
          description + ": the active controller loses its disk after that",
          ExpectedRestarts.onceEach(leader),
          () -> testCluster.loseDisks(leader));
    } finally {
      timer.cancel();
    }
  }

  private void deployCluster(String pools) throws GeneralSecurityException {
    testCluster.writeKafkaYaml("""
        version: %s
        nodePools: %s
        tls: {secret: kafka-tls}
        authentication: scram-sha-512
        users:
          shop: {writes: [drill], reads: [drill]}
        """.formatted(TestCluster.KAFKA_VERSION, pools));
    testCluster.project().mvn("generate");
    testCluster
        .project()
        .sh("kubectl apply -f deploy/kafka/kafka-namespace.yaml")
        .outputOrFail();
    testCluster.applySecrets();
    authority = CertificateAuthority.fromPem(
        readSecretValue("kafka-ca", "tls\\.crt"), readSecretValue("kafka-ca", "tls\\.key"));
    second = CertificateAuthority.createForCluster("second");
    trusted = TlsIdentity.toPem(authority.certificate());
    issuer = new SimulatedIssuer(
        testCluster,
        TlsIdentity.parseCertificates(readSecretValue("kafka-tls", "tls\\.crt")).get(0));
    first = issuer.issue(authority, SimulatedIssuer.LIFETIME, trusted);
    timer.schedule(new Renewal(), 0, 2000);
    testCluster.applyManifests();
    SimulatedIssuer.startClient(
        testCluster, readSecretValue("kafka-user-shop", "client\\.properties"), bothCasPem());
    testCluster.awaitRollout();
    // Issue another certificate now, so that it is at least as new as every certificate that the
    // pods started with.
    first = issueAndAwaitCertificate(authority, trusted);
  }

  private final class Renewal extends TimerTask {
    @Override
    public void run() {
      synchronized (CertificateRenewalScenarios.this) {
        try {
          if (issuer.isRenewalDue()) {
            issuer.issue(authority, SimulatedIssuer.LIFETIME, trusted);
          }
        } catch (GeneralSecurityException | AssertionError e) {
          System.out.println("The certificate is not renewed: " + e);
        }
      }
    }
  }

  private void rotateCa() throws GeneralSecurityException {
    String both = bothCasPem();
    issueAndAwaitCertificate(authority, both);
    issueAndAwaitCertificate(second, both);
    issueAndAwaitCertificate(second, TlsIdentity.toPem(second.certificate()));
  }

  private String bothCasPem() throws GeneralSecurityException {
    return TlsIdentity.toPem(authority.certificate()) + TlsIdentity.toPem(second.certificate());
  }

  private X509Certificate issueAndAwaitCertificate(CertificateAuthority next, String nextTrusted)
      throws GeneralSecurityException {
    X509Certificate issued;
    synchronized (this) {
      authority = next;
      trusted = nextTrusted;
      issued = issuer.issue(authority, SimulatedIssuer.LIFETIME, trusted);
    }
    awaitCertificateInUse();
    return issued;
  }

  private void assertMismatchedKeyIsRejected() throws GeneralSecurityException {
    synchronized (this) {
      issuer.issue(authority, Duration.ofDays(1), trusted);
    }
    awaitCertificateInUse();
    issuer.replaceKey(authority.identity());
    awaitLog(
        log -> log.contains(KEY_MISMATCH_MESSAGE + ". New connections still use serial number"));
    Command.Result status = testCluster.project().startMvn("status").awaitExit();
    System.out.println(status.output());
    assertTrue(
        status.output().contains("Secret kafka-tls: " + KEY_MISMATCH_MESSAGE), status::toString);
    for (String pod : listKafkaPods()) {
      assertEquals(
          1,
          podLog(pod)
              .lines()
              .filter(line -> line.contains(KEY_MISMATCH_MESSAGE))
              .count(),
          pod);
    }
    issuer.issue(authority, Duration.ofDays(1), trusted);
    awaitCertificateInUse();
    String healed = testCluster.awaitHealthyStatus();
    assertFalse(healed.contains("KK5020"), healed);
  }

  /** Waits until every Kafka node uses the Secret's current certificate or a newer certificate. */
  private void awaitCertificateInUse() {
    int earlier = issuer.serialNumbers().size() - 1;
    awaitLog(log -> issuer.serialNumbers().stream()
        .skip(earlier)
        .anyMatch(number -> log.contains(": serial number " + number)));
  }

  private void awaitLog(Predicate<String> condition) {
    for (String pod : listKafkaPods()) {
      Wait.until(pod + " logs the change of the Secret", () -> condition.test(podLog(pod)));
    }
  }

  private String podLog(String pod) {
    return testCluster.namespace().kubectl("logs", pod, "-c", "kafka");
  }

  private List<String> listKafkaPods() {
    return testCluster
        .namespace()
        .kubectl("get", "pods", "-l", "kafka-k3s/node=true", "-o", "name")
        .lines()
        .toList();
  }

  private String readSecretValue(String name, String key) {
    String data = testCluster
        .namespace()
        .kubectl("get", "secret", name, "-o", "jsonpath={.data." + key + "}");
    return new String(Base64.getDecoder().decode(data.strip()), UTF_8);
  }
}
