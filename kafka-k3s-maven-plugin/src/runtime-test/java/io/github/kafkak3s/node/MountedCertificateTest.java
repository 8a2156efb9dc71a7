package io.github.kafkak3s.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.certificates.Authority;
import io.github.kafkak3s.core.certificates.Identity;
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
  private static final String PODS = "*.kafka.kafka.svc";

  private final MountedCertificate factory = new MountedCertificate();
  private Authority authority;
  private Identity first;

  @TempDir
  private Path directory;

  @BeforeEach
  void mountInitialCertificate() throws GeneralSecurityException, IOException {
    authority = Authority.createForCluster("kafka");
    first = mount(authority, "CN=kafka", PODS);
    trust(authority);
  }

  @Test
  void usesRenewedCertificateEvenWithDifferentKeyType() throws Exception {
    start();
    assertUsed(mount(authority, "CN=kafka", PODS, "further.example.org"));
    Authority rsa = Authority.createForTests(Authority.KeyKind.RSA);
    trust(authority, rsa);
    assertEquals(2, factory.truststore().size());
    assertUsed(mount(rsa, "CN=kafka", "kafka-0.kafka.kafka.svc"));
    trust(rsa);
    assertEquals(1, factory.truststore().size());
    assertFalse(state().contains("The CA in"), state());
  }

  @Test
  void recordsCaChangeWithoutOverlapAndKeepsItAfterRenewal() throws Exception {
    start();
    Authority other = authority.createUnrelatedCaWithSameName();
    trust(other);
    assertUsed(mount(other, "CN=kafka", PODS));
    String change = state().lines().toList().get(1);
    assertTrue(change.contains("Z The CA in " + directory + " changed: clients"), change);
    assertUsed(mount(other, "CN=kafka", PODS));
    assertEquals(change, state().lines().toList().get(1));
  }

  @Test
  void rejectsPartlyUpdatedSecretUntilComplete() throws Exception {
    start();
    Identity next = mount(authority, "CN=kafka", PODS);
    write("tls.key", first.keyPem(Optional.empty()));
    assertRefused("tls.key is not the key of tls.crt");
    write("tls.key", "");
    assertRefused("tls.key is empty");
    write(
        "tls.key",
        next.keyPem(Optional.empty())
            .replace("PRIVATE KEY", "EC PRIVATE KEY")
            .replace("\nM", "\nN"));
    assertRefused("tls.key is not a PKCS#8 key");
    Files.delete(directory.resolve("tls.key"));
    assertRefused("tls.key is missing");
    write("tls.key", next.keyPem(Optional.empty()));
    assertUsed(next);
  }

  @Test
  void rejectsCertificateThatOtherNodesWouldNotTrust() throws Exception {
    start();
    mount(authority.withLifetime(Duration.ofSeconds(-1)), "CN=kafka", PODS);
    assertRefused("tls.crt expired on 20");
    mount(authority.createUnrelatedCaWithSameName(), "CN=kafka", PODS);
    assertRefused("other nodes would reject tls.crt with this ca.crt");
    mount(authority, "CN=other", PODS);
    assertRefused("its principal is User:CN=other, but super.users has User:CN=kafka");
    mount(authority, "CN=kafka", "*.orders.kafka.svc");
    assertRefused("tls.crt lacks the host name kafka-0.kafka.kafka.svc");
    write("tls.crt", "no certificate");
    assertRefused("CERTIFICATE");
  }

  @Test
  void externalListenerMayChangeCaAndSubject() throws Exception {
    mount(authority.createUnrelatedCaWithSameName(), "CN=example.org", PODS);
    start();
    assertUsed(mount(authority.createUnrelatedCaWithSameName(), "", PODS));
    assertFalse(state().contains("The CA in"), state());
  }

  @Test
  void failsAtStartupIfFirstCertificateIsInvalid() throws Exception {
    write("ca.crt", "\n");
    assertEquals(
        "The certificate in " + directory + " is refused: ca.crt is empty",
        assertThrows(KafkaException.class, this::start).getMessage());
  }

  private void start() {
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

  private void assertUsed(Identity identity) throws GeneralSecurityException, IOException {
    assertPresented(identity);
    assertTrue(state().contains("Z New connections use the certificate in "), state());
  }

  private void assertRefused(String reason) throws GeneralSecurityException, IOException {
    assertPresented(first);
    assertTrue(state().contains(reason), state());
    assertEquals(1, state().lines().count());
    assertFalse(state().contains(first.keyPem(Optional.empty()).lines().toList().get(1)));
  }

  private void assertPresented(Identity identity) throws GeneralSecurityException {
    assertTrue(factory.createServerSslEngine("client", 1).getNeedClientAuth());
    KeyStore store = factory.keystore();
    assertEquals(identity.chain().get(0), store.getCertificate(store.aliases().nextElement()));
  }

  private String state() throws IOException {
    Path file = Path.of(System.getProperty("java.io.tmpdir"), directory.getFileName() + ".state");
    file.toFile().deleteOnExit();
    return Files.readString(file);
  }

  private Identity mount(Authority issuer, String subject, String... names)
      throws GeneralSecurityException, IOException {
    Identity identity = issuer.issue(new X500Principal(subject), List.of(names), List.of());
    write("tls.crt", identity.chainPem());
    write("tls.key", identity.keyPem(Optional.empty()));
    return identity;
  }

  private void trust(Authority... authorities) throws GeneralSecurityException, IOException {
    StringBuilder text = new StringBuilder();
    for (Authority each : authorities) {
      text.append(Identity.toPem(each.certificate()));
    }
    write("ca.crt", text.toString());
  }

  private void write(String file, String text) throws IOException {
    Files.writeString(directory.resolve(file), text);
  }
}
