package io.github.kafkak3s.compiler.secrets;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.core.certificates.TlsIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a CA and Secrets written by an earlier release keep working. */
class ReleasedSecretsTest {
  private static final Path RELEASED = Path.of("src/test/resources/released-secrets");
  private static final String CA_CERTIFICATE = "orders-ca.crt";
  private static final List<String> FILES =
      List.of(CA_CERTIFICATE, "orders-ca.yaml", "orders-tls.yaml", "orders-user-shop.yaml");
  private static final String AUTHORITY_KEY_IDENTIFIER = "2.5.29.35";

  @TempDir
  private Path directory;

  @BeforeEach
  void copyReleasedFiles() throws IOException {
    for (String file : FILES) {
      Files.copy(RELEASED.resolve(file), directory.resolve(file));
    }
  }

  @Test
  void addingUserKeepsExistingSecretsAndSignsWithExistingCa() throws Exception {
    SecretDirectory.Result result = generateSecrets("{shop: {}, billing: {}}");

    assertEquals(List.of("orders-user-billing"), result.createdSecrets());
    assertEquals(Optional.empty(), result.createdCaSecret());
    assertEquals(List.of(), result.secretsWithOtherCa());
    for (String file : FILES) {
      assertEquals(-1, Files.mismatch(RELEASED.resolve(file), directory.resolve(file)), file);
    }
    X509Certificate added = readCertificate(directory, "orders-user-billing");
    assertEquals("CN=billing", added.getSubjectX500Principal().getName());
    assertSameCaAndKeyUsage(readCertificate(RELEASED, "orders-user-shop"), added);
  }

  @Test
  void renewedBrokerCertificateMatchesReleasedCertificate() throws Exception {
    Files.delete(directory.resolve("orders-tls.yaml"));

    assertEquals(List.of("orders-tls"), generateSecrets("{shop: {}}").createdSecrets());

    X509Certificate released = readCertificate(RELEASED, "orders-tls");
    X509Certificate renewed = readCertificate(directory, "orders-tls");
    assertEquals(released.getSubjectX500Principal(), renewed.getSubjectX500Principal());
    assertTrue(
        renewed.getSubjectAlternativeNames().containsAll(released.getSubjectAlternativeNames()));
    assertSameCaAndKeyUsage(released, renewed);
  }

  @Test
  void reissuedUserSecretHasTheFileForQuarkus() throws Exception {
    Path secret = directory.resolve("orders-user-shop.yaml");
    Files.delete(secret);

    assertEquals(List.of("orders-user-shop"), generateSecrets("{shop: {}}").createdSecrets());

    String quarkus =
        SecretManifest.readValue(Files.readString(secret), "quarkus.properties").orElseThrow();
    assertTrue(quarkus.contains("kafka.security.protocol=SSL"), quarkus);
    assertTrue(quarkus.contains("kafka.acks=all"), quarkus);
  }

  private SecretDirectory.Result generateSecrets(String users) throws Exception {
    Cluster cluster = SecuredCluster.withSpecFields(
        "tls: {secret: orders-tls}", "authentication: mutual-tls", "users: " + users);
    CommittedCaState committed =
        new CommittedCaState(directory.resolve(CA_CERTIFICATE), true, false);
    return new SecretDirectory(directory, cluster, committed).generateMissingSecrets();
  }

  private static X509Certificate readCertificate(Path directory, String secret) throws Exception {
    String manifest = Files.readString(directory.resolve(secret + ".yaml"));
    return TlsIdentity.parseCertificates(
            SecretManifest.readValue(manifest, "tls.crt").orElseThrow())
        .get(0);
  }

  /**
   * Asserts that a new certificate is valid under the CA from the earlier plugin release, and has
   * the same key usage as the certificate from that release.
   */
  private static void assertSameCaAndKeyUsage(X509Certificate released, X509Certificate issued)
      throws IOException, GeneralSecurityException {
    X509Certificate ca = TlsIdentity.parseCertificates(
            Files.readString(RELEASED.resolve(CA_CERTIFICATE)))
        .get(0);
    PKIXParameters parameters = new PKIXParameters(Set.of(new TrustAnchor(ca, null)));
    parameters.setRevocationEnabled(false);
    CertPathValidator.getInstance("PKIX")
        .validate(
            CertificateFactory.getInstance("X.509").generateCertPath(List.of(issued)), parameters);

    assertArrayEquals(
        released.getExtensionValue(AUTHORITY_KEY_IDENTIFIER),
        issued.getExtensionValue(AUTHORITY_KEY_IDENTIFIER));
    assertArrayEquals(released.getKeyUsage(), issued.getKeyUsage());
    assertEquals(released.getExtendedKeyUsage(), issued.getExtendedKeyUsage());
    assertEquals(released.getCriticalExtensionOIDs(), issued.getCriticalExtensionOIDs());
    assertEquals(released.getNonCriticalExtensionOIDs(), issued.getNonCriticalExtensionOIDs());
  }
}
