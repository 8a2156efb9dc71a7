package io.github.kafkak3s.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.certificates.Authority;
import io.github.kafkak3s.core.certificates.Identity;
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
final class Renewals {
  private static final String KEY_MISMATCH_MESSAGE = "tls.key is not the key of tls.crt";

  private final TestCluster testCluster;
  private final Timer timer = new Timer("renewal", true);
  private Issuer issuer;
  private Authority authority;
  private Authority second;
  private String trusted;
  private X509Certificate first;

  Renewals(TestCluster testCluster) {
    this.testCluster = testCluster;
  }

  /**
   * Runs all scenarios on a new cluster. {@code controller} maps a controller's node id to its pod
   * name.
   */
  void runScenarios(String description, String pools, IntFunction<String> controller) {
    try {
      testCluster.runScenario(
          description + ": first apply with a certificate of minutes", Restarts.none(), () -> {
            start(pools);
          });
      testCluster.runScenario(
          description + ": another authority in three steps", Restarts.none(), this::rotateCa);
      testCluster.runScenario(
          description + ": renewals until the first certificate has expired",
          Restarts.none(),
          () -> {
            Wait.until(
                "the first certificate has expired",
                () -> Instant.now().isAfter(first.getNotAfter().toInstant()));
            awaitCertificateInUse();
            System.out.println(
                issuer.serialNumbers().size() + " certificates of " + Issuer.LIFETIME + " so far");
          });
      testCluster.runScenario(
          description + ": a key of another certificate",
          Restarts.none(),
          this::rejectMismatchedKey);
      String leader = controller.apply(testCluster.activeController(controller.apply(0)));
      testCluster.runScenario(
          description + ": the active controller loses its disk after that",
          Restarts.of(leader),
          () -> testCluster.loseDisks(leader));
    } finally {
      timer.cancel();
    }
  }

  private void start(String pools) throws GeneralSecurityException {
    testCluster.writeKafkaYaml("""
        version: %s
        nodePools: %s
        tls: {secret: kafka-tls}
        authentication: scram-sha-512
        users:
          shop: {writes: [drill], reads: [drill]}
        """.formatted(TestCluster.KAFKA, pools));
    testCluster.project().mvn("generate");
    testCluster
        .project()
        .sh("kubectl apply -f deploy/kafka/kafka-namespace.yaml")
        .outputOrFail();
    testCluster.applySecrets();
    authority = Authority.read(
        readSecretValue("kafka-ca", "tls\\.crt"), readSecretValue("kafka-ca", "tls\\.key"));
    second = Authority.createForCluster("second");
    trusted = Identity.toPem(authority.certificate());
    issuer = new Issuer(
        testCluster,
        Identity.parseCertificates(readSecretValue("kafka-tls", "tls\\.crt")).get(0));
    first = issuer.issue(authority, Issuer.LIFETIME, trusted);
    timer.schedule(new Renewal(), 0, 2000);
    testCluster.apply();
    Issuer.startClient(
        testCluster, readSecretValue("kafka-user-shop", "client\\.properties"), bothCasPem());
    testCluster.awaitRollout();
    // Issue another certificate now, so that it is at least as new as every certificate that the
    // pods started with.
    first = issueAndAwaitCertificate(authority, trusted);
  }

  private final class Renewal extends TimerTask {
    @Override
    public void run() {
      synchronized (Renewals.this) {
        try {
          if (issuer.isDue()) {
            issuer.issue(authority, Issuer.LIFETIME, trusted);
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
    issueAndAwaitCertificate(second, Identity.toPem(second.certificate()));
  }

  private String bothCasPem() throws GeneralSecurityException {
    return Identity.toPem(authority.certificate()) + Identity.toPem(second.certificate());
  }

  private X509Certificate issueAndAwaitCertificate(Authority next, String nextTrusted)
      throws GeneralSecurityException {
    X509Certificate issued;
    synchronized (this) {
      authority = next;
      trusted = nextTrusted;
      issued = issuer.issue(authority, Issuer.LIFETIME, trusted);
    }
    awaitCertificateInUse();
    return issued;
  }

  private void rejectMismatchedKey() throws GeneralSecurityException {
    synchronized (this) {
      issuer.issue(authority, Duration.ofDays(1), trusted);
    }
    awaitCertificateInUse();
    issuer.replaceKey(authority.identity());
    awaitLog(
        log -> log.contains(KEY_MISMATCH_MESSAGE + ". New connections still use serial number"));
    Command.Result status = testCluster.project().startMvn("status").finish();
    System.out.println(status.output());
    assertTrue(
        status.output().contains("Secret kafka-tls: " + KEY_MISMATCH_MESSAGE), status::toString);
    for (String pod : pods()) {
      assertEquals(
          1,
          log(pod).lines().filter(line -> line.contains(KEY_MISMATCH_MESSAGE)).count(),
          pod);
    }
    issuer.issue(authority, Duration.ofDays(1), trusted);
    awaitCertificateInUse();
    String healed = testCluster.awaitStatus();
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
    for (String pod : pods()) {
      Wait.until(pod + " logs the change of the Secret", () -> condition.test(log(pod)));
    }
  }

  private String log(String pod) {
    return testCluster.namespace().kubectl("logs", pod, "-c", "kafka");
  }

  private List<String> pods() {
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
