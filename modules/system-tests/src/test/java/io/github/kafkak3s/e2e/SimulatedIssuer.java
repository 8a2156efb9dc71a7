package io.github.kafkak3s.e2e;

import io.github.kafkak3s.core.certificates.CertificateAuthority;
import io.github.kafkak3s.core.certificates.TlsIdentity;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;

/**
 * Simulates a certificate issuer that writes short-lived certificates to the Secret
 * {@code kafka-tls}.
 */
final class SimulatedIssuer {
  static final Duration LIFETIME = Duration.ofMinutes(Long.getLong("kafka-k3s.e2e.lifetime", 3));

  private final TestCluster testCluster;
  private final List<String> names = new ArrayList<>();
  private final List<String> serialNumbers = new ArrayList<>();
  private Instant renewal;

  /** Creates an issuer that uses the same host names as the given certificate. */
  SimulatedIssuer(TestCluster testCluster, X509Certificate template)
      throws GeneralSecurityException {
    this.testCluster = testCluster;
    template.getSubjectAlternativeNames().forEach(name -> names.add(name.get(1).toString()));
  }

  /** Starts a client with the given settings that trusts the CAs in a PEM text. */
  static void startClient(TestCluster testCluster, String options, String trustedCasPem) {
    String trust = "\nssl.truststore.type=PEM\nssl.truststore.certificates="
        + trustedCasPem.replace("\n", "\\n");
    testCluster.project().write("client.properties", options + trust);
    testCluster
        .namespace()
        .kubectl("create", "secret", "generic", "tls-client", "--from-file=client.properties");
    testCluster.startClient(testCluster.namespace(), "tls-client");
  }

  /** Writes a new certificate to the Secret, with the given CAs in {@code ca.crt}. */
  synchronized X509Certificate issue(
      CertificateAuthority authority, Duration lifetime, String trustedCasPem)
      throws GeneralSecurityException {
    TlsIdentity current =
        authority.withLifetime(lifetime).issue(new X500Principal("CN=kafka"), names, List.of());
    renewal = Instant.now().plus(lifetime.dividedBy(3));
    serialNumbers.add(current.chain().get(0).getSerialNumber().toString(16));
    testCluster.project().write("tls/ca.crt", trustedCasPem);
    testCluster.project().write("tls/tls.crt", current.chainPem());
    replaceKey(current);
    return current.chain().get(0);
  }

  /**
   * Replaces the key in the Secret with the given identity's key, leaving the certificate
   * unchanged.
   */
  synchronized void replaceKey(TlsIdentity identity) throws GeneralSecurityException {
    testCluster.project().write("tls/tls.key", identity.keyPem(Optional.empty()));
    applySecret(testCluster, "kafka-tls", "tls");
  }

  /** Creates or replaces a Secret from the files in a project directory. */
  static void applySecret(TestCluster testCluster, String name, String directory) {
    String kubectl = "kubectl -n " + testCluster.namespace().name();
    testCluster
        .project()
        .sh(kubectl + " create secret generic " + name + " --type=kubernetes.io/tls"
            + " --from-file=" + directory + " --dry-run=client -o yaml | " + kubectl
            + " apply --server-side --force-conflicts -f -")
        .outputOrFail();
    // Annotating the pods makes the kubelet refresh the volume immediately, not after a minute or
    // two.
    testCluster
        .namespace()
        .tryKubectl("annotate", "pods", "--all", "--overwrite", "drill=" + System.nanoTime());
  }

  synchronized boolean isRenewalDue() {
    return Instant.now().isAfter(renewal);
  }

  /** Returns the serial numbers issued so far, in the format that Kafka logs. */
  synchronized List<String> serialNumbers() {
    return List.copyOf(serialNumbers);
  }
}
