package io.github.kafkak3s.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.certificates.CertificateAuthority;
import io.github.kafkak3s.core.certificates.TlsIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the certificate that new connections get after the mounted files change. */
class MountedCertificateTest {
  private static final String POD_WILDCARD_HOST = "*.kafka.kafka.svc";

  private final MountedCertificate factory = new MountedCertificate();
  private CertificateAuthority authority;
  private TlsIdentity first;

  @TempDir
  private Path directory;

  @BeforeEach
  void mountInitialCertificate() throws GeneralSecurityException, IOException {
    authority = CertificateAuthority.createForCluster("kafka");
    first = issueAndMountCertificate(authority, "CN=kafka", POD_WILDCARD_HOST);
    writeTrustedCas(authority);
  }

  @Test
  void usesRenewedCertificateEvenWithDifferentKeyType() throws Exception {
    configureEngineFactory();
    assertCertificateInUse(
        issueAndMountCertificate(authority, "CN=kafka", POD_WILDCARD_HOST, "further.example.org"));
    CertificateAuthority rsa =
        CertificateAuthority.createForTests(CertificateAuthority.KeyType.RSA);
    writeTrustedCas(authority, rsa);
    assertEquals(2, factory.truststore().size());
    assertCertificateInUse(issueAndMountCertificate(rsa, "CN=kafka", "kafka-0.kafka.kafka.svc"));
    writeTrustedCas(rsa);
    assertEquals(1, factory.truststore().size());
    assertFalse(readStateFile().contains("The CA in"), readStateFile());
  }

  @Test
  void recordsCaChangeWithoutOverlapAndKeepsItAfterRenewal() throws Exception {
    configureEngineFactory();
    CertificateAuthority other = authority.createUnrelatedCaWithSameName();
    writeTrustedCas(other);
    assertCertificateInUse(issueAndMountCertificate(other, "CN=kafka", POD_WILDCARD_HOST));
    String change = readStateFile().lines().toList().get(1);
    assertTrue(change.contains("Z The CA in " + directory + " changed: clients"), change);
    assertCertificateInUse(issueAndMountCertificate(other, "CN=kafka", POD_WILDCARD_HOST));
    assertEquals(change, readStateFile().lines().toList().get(1));
  }

  @Test
  void rejectsPartlyUpdatedSecretUntilComplete() throws Exception {
    configureEngineFactory();
    TlsIdentity next = issueAndMountCertificate(authority, "CN=kafka", POD_WILDCARD_HOST);
    write("tls.key", first.keyPem(Optional.empty()));
    assertCertificateRejected("tls.key is not the key of tls.crt");
    write("tls.key", "");
    assertCertificateRejected("tls.key is empty");
    write(
        "tls.key",
        next.keyPem(Optional.empty())
            .replace("PRIVATE KEY", "EC PRIVATE KEY")
            .replace("\nM", "\nN"));
    assertCertificateRejected("tls.key is not a PKCS#8 key");
    Files.delete(directory.resolve("tls.key"));
    assertCertificateRejected("tls.key is missing");
    write("tls.key", next.keyPem(Optional.empty()));
    assertCertificateInUse(next);
  }

  @Test
  void rejectsCertificateThatOtherNodesWouldNotTrust() throws Exception {
    configureEngineFactory();
    issueAndMountCertificate(
        authority.withLifetime(Duration.ofSeconds(-1)), "CN=kafka", POD_WILDCARD_HOST);
    assertCertificateRejected("tls.crt expired on 20");
    issueAndMountCertificate(
        authority.createUnrelatedCaWithSameName(), "CN=kafka", POD_WILDCARD_HOST);
    assertCertificateRejected("other nodes would reject tls.crt with this ca.crt");
    issueAndMountCertificate(authority, "CN=other", POD_WILDCARD_HOST);
    assertCertificateRejected("its principal is User:CN=other, but super.users has User:CN=kafka");
    issueAndMountCertificate(authority, "CN=kafka", "*.orders.kafka.svc");
    assertCertificateRejected("tls.crt lacks the host name kafka-0.kafka.kafka.svc");
    write("tls.crt", "no certificate");
    assertCertificateRejected("CERTIFICATE");
  }

  @Test
  void externalListenerMayChangeCaAndSubject() throws Exception {
    issueAndMountCertificate(
        authority.createUnrelatedCaWithSameName(), "CN=example.org", POD_WILDCARD_HOST);
    configureEngineFactory();
    assertCertificateInUse(
        issueAndMountCertificate(authority.createUnrelatedCaWithSameName(), "", POD_WILDCARD_HOST));
    assertFalse(readStateFile().contains("The CA in"), readStateFile());
  }

  @Test
  void failsAtStartupIfFirstCertificateIsInvalid() throws Exception {
    write("ca.crt", "\n");
    assertEquals(
        "The certificate in " + directory + " is refused: ca.crt is empty",
        assertThrows(KafkaException.class, this::configureEngineFactory).getMessage());
  }

  private void configureEngineFactory() {
    Map<String, Object> options =
        new HashMap<>(new ConfigDef().withClientSslSupport().parse(Map.of()));
    options.putAll(Map.of(
        "ssl.keystore.location", directory.toString(),
        "ssl.truststore.location", directory.resolve("ca.crt").toString(),
        "ssl.client.auth", "required",
        "super.users", "User:CN=kafka;User:ANONYMOUS",
        "advertised.listeners", "REPLICATION://kafka-0.kafka.kafka.svc:9094"));
    factory.configure(options);
  }

  private void assertCertificateInUse(TlsIdentity identity)
      throws GeneralSecurityException, IOException {
    assertPresented(identity);
    assertTrue(
        readStateFile().contains("Z New connections use the certificate in "), readStateFile());
  }

  private void assertCertificateRejected(String reason)
      throws GeneralSecurityException, IOException {
    assertPresented(first);
    assertTrue(readStateFile().contains(reason), readStateFile());
    assertEquals(1, readStateFile().lines().count());
    assertFalse(
        readStateFile().contains(first.keyPem(Optional.empty()).lines().toList().get(1)));
  }

  private void assertPresented(TlsIdentity identity) throws GeneralSecurityException {
    assertTrue(factory.createServerSslEngine("client", 1).getNeedClientAuth());
    KeyStore store = factory.keystore();
    assertEquals(identity.chain().get(0), store.getCertificate(store.aliases().nextElement()));
  }

  private String readStateFile() throws IOException {
    Path file = Path.of(System.getProperty("java.io.tmpdir"), directory.getFileName() + ".state");
    file.toFile().deleteOnExit();
    return Files.readString(file);
  }

  private TlsIdentity issueAndMountCertificate(
      CertificateAuthority issuer, String subject, String... names)
      throws GeneralSecurityException, IOException {
    TlsIdentity identity = issuer.issue(new X500Principal(subject), List.of(names), List.of());
    write("tls.crt", identity.chainPem());
    write("tls.key", identity.keyPem(Optional.empty()));
    return identity;
  }

  private void writeTrustedCas(CertificateAuthority... authorities)
      throws GeneralSecurityException, IOException {
    StringBuilder text = new StringBuilder();
    for (CertificateAuthority each : authorities) {
      text.append(TlsIdentity.toPem(each.certificate()));
    }
    write("ca.crt", text.toString());
  }

  private void write(String file, String text) throws IOException {
    Files.writeString(directory.resolve(file), text);
  }
}
